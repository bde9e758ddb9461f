package dev.troupe.core.monitoring;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.pekko.Done;
import org.apiguardian.api.API;

/** The current values of the metrics in {@code metrics.txt}, for any exporter. Thread-safe. */
@API(status = API.Status.INTERNAL)
public final class Meters {

  static final int MAX_SERIES = 1000;

  /** Events whose counters start at 0, so that an alert sees the first one after a restart. */
  public static final List<String> ALERTING_EVENTS =
      List.of(
          "saga-parked",
          "saga-version-refused",
          "replica-damaged",
          "replica-diverged",
          "state-unreadable",
          "state-unstorable",
          "outbox-cut-off",
          "volumes-rolled-back",
          "clock-refused",
          "two-leaders-in-one-term",
          "two-values-chosen",
          "member-downed");

  /** A counter or a gauge. Its name has dots, as in Micrometer. */
  public record Metric(String name, boolean isCounter, List<String> tags, String help) {}

  /** A metric with values for its tags. */
  public static final class Series {
    public final Metric metric;
    public final List<String> tagValues;
    private double value;

    private Series(Metric metric, List<String> tagValues) {
      this.metric = metric;
      this.tagValues = tagValues;
    }

    /** Returns the value, which is NaN while a gauge does not apply to this node. */
    public synchronized double value() {
      return value;
    }

    private synchronized void update(double amount) {
      value = metric.isCounter() ? value + amount : amount;
    }
  }

  /** How an event updates a metric: {@code value} is a digit, {@code unset} or a detail's name. */
  private record Source(Metric metric, String value) {}

  private static final List<Metric> METRICS = new ArrayList<>();
  private static final Map<String, List<Source>> SOURCES = new LinkedHashMap<>();

  static {
    for (String[] row : Table.rows("metrics.txt")) {
      var metric = new Metric(row[0], row[1].equals("counter"), Table.words(row[2]), row[4]);
      METRICS.add(metric);
      for (String source : Table.words(row[3])) {
        String[] parts = source.split("=");
        SOURCES
            .computeIfAbsent(parts[0], event -> new ArrayList<>())
            .add(new Source(metric, parts[1]));
      }
    }
  }

  /** By metric name, and then by tag values. Only the inner maps change. */
  private final Map<String, Map<String, Series>> series = new LinkedHashMap<>();

  private final List<Consumer<Series>> subscribers = new ArrayList<>();
  private final CompletableFuture<Done> exported = new CompletableFuture<>();
  private final BiConsumer<String, Details> log;

  Meters(BiConsumer<String, Details> log) {
    this(log, METRICS.stream().map(Metric::name).toList());
  }

  /** Has only the named metrics, which keeps the interleavings of a model checker short. */
  Meters(BiConsumer<String, Details> log, List<String> metrics) {
    this.log = log;
    metrics.forEach(name -> series.put(name, new ConcurrentSkipListMap<>()));
    Metric events = SOURCES.get("event").getFirst().metric();
    ALERTING_EVENTS.forEach(event -> add(events, List.of(event), 0));
  }

  /** Returns the series that exist now, ordered by metric. */
  public List<Series> all() {
    exported.complete(Done.done());
    return series.values().stream().flatMap(some -> some.values().stream()).toList();
  }

  /** Returns the series of one metric that are above zero. That does not count as an export. */
  public List<Series> positive(String metric) {
    return series.get(metric).values().stream().filter(it -> it.value() > 0).toList();
  }

  /** Completes when an exporter first reads the series, for gauges that cost requests. */
  public CompletionStage<Done> whenExported() {
    return exported;
  }

  /** Passes each series to the subscriber once: the existing ones now, others when they appear. */
  synchronized void subscribe(Consumer<Series> subscriber) {
    all().forEach(subscriber);
    subscribers.add(subscriber);
  }

  void update(String event, Details details) {
    for (Source source : SOURCES.getOrDefault(event, List.of())) {
      Metric metric = source.metric();
      var known = series.get(metric.name());
      if (source.value().equals("unset")) {
        String first = details.text(metric.tags().getFirst());
        known.values().stream()
            .filter(one -> one.tagValues.getFirst().equals(first))
            .forEach(one -> one.update(Double.NaN));
        continue;
      }
      char digit = source.value().charAt(0);
      double amount = Character.isDigit(digit) ? digit - '0' : details.number(source.value());
      var tags = new ArrayList<>(metric.tags());
      tags.replaceAll(details::text);
      Series one = known.get(key(tags));
      if (one == null && !Double.isNaN(amount)) {
        add(metric, List.copyOf(tags), amount);
      } else if (one != null && (amount >= 0 || !metric.isCounter())) {
        one.update(amount);
      }
    }
  }

  /** Beyond the limit, a counter's new tag values share one series and a gauge's are dropped. */
  private synchronized void add(Metric metric, List<String> wanted, double amount) {
    var known = series.get(metric.name());
    boolean isFull = known.size() >= MAX_SERIES && !known.containsKey(key(wanted));
    if (isFull) {
      log.accept("too-many-series", new Details("metric", metric.name(), "limit", MAX_SERIES));
      if (!metric.isCounter()) {
        return;
      }
    }
    var tags = isFull ? Collections.nCopies(wanted.size(), "other") : wanted;
    var added = new Series(metric, tags);
    added.update(amount);
    Series earlier = known.putIfAbsent(key(tags), added);
    if (earlier == null) {
      subscribers.forEach(subscriber -> announce(added, subscriber));
    } else {
      earlier.update(amount);
    }
  }

  /** This runs in the actor that emitted the event, which an exporter's failure must not stop. */
  private void announce(Series added, Consumer<Series> subscriber) {
    try {
      subscriber.accept(added);
    } catch (RuntimeException e) {
      log.accept("metric-rejected", new Details("metric", added.metric.name(), "reason", e));
    }
  }

  /** No tag value contains a line break. */
  private static String key(List<String> tagValues) {
    return tagValues.size() == 1 ? tagValues.getFirst() : String.join("\n", tagValues);
  }
}
