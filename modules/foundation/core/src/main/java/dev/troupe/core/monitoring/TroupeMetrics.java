package dev.troupe.core.monitoring;

import dev.troupe.core.monitoring.Meters.Series;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/**
 * Publishes the metrics of Troupe's patterns and journals through Micrometer: {@code new
 * TroupeMetrics(system).bindTo(registry)}. This is the only class that needs {@code
 * micrometer-core}, which is an optional dependency.
 *
 * <p>Counters include what happened before the binding. The meters are removed when the actor
 * system terminates. Actor systems that run at the same time need separate registries.
 *
 * <p><b>Series.</b> A series appears with its first value. The journal's status is measured only
 * once the metrics have been read, so the first scrape lacks its gauges. A gauge that no longer
 * applies, such as a former leader's, is NaN. Groups are sampled about twice a second. Durations
 * are totals, so they give means but no percentiles. No tag holds a key, lock, job, saga or message
 * id. A metric has at most 1,000 series: beyond that, a counter uses the tag value {@code other},
 * and a gauge is omitted. Load balancing and scatter-gather have no metrics of their own, so call
 * them through a {@code Dependency}.
 *
 * <p><b>Large backlogs.</b> {@code troupe.queue.lag.seconds} covers the jobs that would run next,
 * so among thousands it can miss an older job of low priority. Beyond 200 queues, a queue has a
 * series only while it has dead letters or a lag above a minute. {@code troupe.consumer.backlog}
 * counts at most 2,000 more events every 10 s, and starts again whenever the consumer stores its
 * offset. So it can be too low, and it includes events that were handled since that offset: alert
 * on the lag instead. The consumer gauges cover the outboxes and built views that read a tag of the
 * cluster journal.
 *
 * <p>An application that depends only on {@code troupe-journal} also needs {@code troupe-core} for
 * the journal's metrics. In a simulation, the registry needs Micrometer's {@code MockClock}.
 */
@API(status = API.Status.STABLE)
public final class TroupeMetrics implements MeterBinder {

  private final ActorSystem<?> system;

  /** Creates the binder for this actor system. */
  public TroupeMetrics(ActorSystem<?> system) {
    this.system = system;
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    var counted = new LinkedHashMap<Meter.Id, List<Series>>();
    Monitoring.get(system)
        .meters()
        .subscribe(
            series -> {
              // A filter that drops a tag maps several series to the meter of the first.
              List<Series> parts = new CopyOnWriteArrayList<>(List.of(series));
              Meter meter = register(parts, registry);
              List<Series> earlier = counted.putIfAbsent(meter.getId(), parts);
              if (earlier != null) {
                earlier.add(series);
              }
              system.getWhenTerminated().thenRun(() -> registry.remove(meter));
            });
  }

  private static Meter register(List<Series> parts, MeterRegistry registry) {
    Series series = parts.getFirst();
    var metric = series.metric;
    Tags tags = Tags.empty();
    for (int i = 0; i < metric.tags().size(); i++) {
      tags = tags.and(metric.tags().get(i), series.tagValues.get(i));
    }
    return metric.isCounter()
        ? FunctionCounter.builder(
                metric.name(), parts, all -> all.stream().mapToDouble(Series::value).sum())
            .description(metric.help())
            .tags(tags)
            .register(registry)
        : Gauge.builder(metric.name(), series, Series::value)
            .description(metric.help())
            .tags(tags)
            .register(registry);
  }
}
