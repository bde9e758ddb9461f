package dev.troupe.transactions.typedsaga;

import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.extension.FailureReporter;
import dev.troupe.core.extension.Handles;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.core.monitoring.Monitoring;
import dev.troupe.transactions.placement.OtherMembers;
import dev.troupe.transactions.placement.Placement;
import dev.troupe.transactions.saga.ShardReader;
import dev.troupe.transactions.saga.ShardSurvey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apiguardian.api.API;

/**
 * Counts the unfinished sagas of every name in the journal. The shards answer for a name that some
 * node runs. Those of any other name are read from the journal, and are logged and measured,
 * because nothing else would show them. Thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class SagaInventory {
  private static final Duration CHECK_INTERVAL = Duration.ofMinutes(1);
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final String NOT_COUNTED = "Sagas that this node does not run were not counted: ";

  /** The unfinished sagas of one version of one name. */
  public record Row(String name, ShardSurvey.Version counted) {}

  /**
   * The rows, in the order of names and versions.
   *
   * @param omission says why they have only the names that this node runs
   */
  public record Report(List<Row> rows, Optional<String> omission) {}

  /** The names that this node does not run. */
  private record Others(List<String> elsewhere, List<Row> withoutNode) {
    static final Others NONE = new Others(List.of(), List.of());
  }

  /**
   * The names in the journal, as they were listed while the cluster had these members.
   *
   * @param expiry the number of the check that lists them again
   */
  private record Listing(List<Long> members, SortedSet<String> names, long expiry) {}

  private enum Tick {
    INSTANCE
  }

  private final Placement placement;
  private final SortedMap<String, Sagas<?>> started;
  private final OtherMembers members;

  // One search runs at a time, and only it uses these.
  private volatile Optional<ShardReader> reader = Optional.empty();
  private volatile Optional<Listing> listing = Optional.empty();

  private CompletableFuture<Others> search = CompletableFuture.completedFuture(Others.NONE);
  private List<Row> measured = List.of();
  private List<Row> logged = List.of();
  private long checks;
  private int failedChecks;

  /** Starts to check every minute. That rarely reads anything while this node runs every name. */
  public SagaInventory(Placement placement) {
    this.placement = placement;
    this.started = Handles.all(placement.system(), Sagas.class);
    this.members = new OtherMembers(placement.system());
    Actors.start(
        placement.system(),
        "troupe-inventory-of-sagas",
        Behaviors.<Tick>withTimers(
            timers -> {
              timers.startTimerWithFixedDelay(Tick.INSTANCE, CHECK_INTERVAL);
              return Behaviors.receiveMessage(
                  tick -> {
                    var _ = search(CHECK_INTERVAL).whenComplete(this::measure);
                    return Behaviors.same();
                  });
            }));
  }

  /** Fails as unavailable if the shards of a running name do not reply. */
  public CompletionStage<Report> report() {
    return search(TIMEOUT)
        .handle(
            (others, failure) ->
                withRunning(failure == null ? others : Others.NONE)
                    .thenApply(
                        rows ->
                            new Report(
                                rows,
                                Optional.ofNullable(failure)
                                    .map(it -> NOT_COUNTED + FailureReporter.reason(it)))))
        .thenCompose(it -> it);
  }

  /** The search continues after the timeout, for the next caller. */
  private CompletionStage<Others> search(Duration timeout) {
    var found = search().thenApply(it -> it).toCompletableFuture();
    var timer =
        Actors.schedule(
            placement.system(),
            timeout,
            () -> found.completeExceptionally(new UnavailableException("the journal is slow")));
    return found.whenComplete((others, failure) -> timer.cancel());
  }

  private synchronized CompletionStage<Others> search() {
    if (search.isDone()) {
      search = Callbacks.stage(() -> names().thenCompose(this::classify)).toCompletableFuture();
    }
    return search;
  }

  private CompletionStage<List<Row>> withRunning(Others others) {
    var running = new TreeSet<>(others.elsewhere());
    running.addAll(started.keySet());
    var byName = new TreeMap<String, CompletionStage<List<Row>>>();
    for (Row row : others.withoutNode()) {
      byName.merge(row.name(), completedStage(List.of(row)), SagaInventory::concat);
    }
    running.forEach(name -> byName.put(name, askShards(name)));
    return byName.values().stream().reduce(completedStage(List.of()), SagaInventory::concat);
  }

  private static CompletionStage<List<Row>> concat(
      CompletionStage<List<Row>> first, CompletionStage<List<Row>> second) {
    return first.thenCombine(
        second, (one, other) -> Stream.concat(one.stream(), other.stream()).toList());
  }

  private CompletionStage<List<Row>> askShards(String name) {
    return Resender.call(placement, "saga-" + name, it -> SurveyQuery.versions(it, TIMEOUT))
        .thenApply(found -> found.stream().map(it -> new Row(name, it)).toList());
  }

  /**
   * A listing reads all ids, and a name comes or goes only with a member. So it is made when the
   * members have changed, again when their applications have started, and otherwise hourly.
   */
  private CompletionStage<SortedSet<String>> names() {
    List<Long> now = members.uids();
    Optional<Listing> last = listing.filter(it -> it.members().equals(now));
    if (last.filter(it -> it.expiry() > checks).isPresent()) {
      return completedStage(last.orElseThrow().names());
    }
    long expiry = checks + (last.isPresent() ? 60 : 2);
    if (reader.isEmpty() && (placement.hasJournalForSagas() || !started.isEmpty())) {
      reader = ShardReader.of(placement);
    }
    return reader
        .map(
            it ->
                it.names()
                    .thenApply(
                        names -> {
                          listing = Optional.of(new Listing(now, names, expiry));
                          return names;
                        }))
        .orElseGet(() -> completedStage(new TreeSet<>()));
  }

  private CompletionStage<Others> classify(SortedSet<String> names) {
    var all = completedStage(new Others(new ArrayList<>(), new ArrayList<>()));
    for (String name : names) {
      if (!started.containsKey(name)) {
        all = all.thenCompose(others -> add(name, others).thenApply(added -> others));
      }
    }
    return all;
  }

  private CompletionStage<?> add(String name, Others to) {
    return members
        .anyHosts("saga-" + name)
        .thenCompose(
            isRunning ->
                isRunning
                    ? completedStage(to.elsewhere().add(name))
                    : readJournal(name).thenApply(to.withoutNode()::addAll));
  }

  private CompletionStage<List<Row>> readJournal(String name) {
    return reader
        .orElseThrow()
        .count(name)
        .thenApply(
            counts ->
                counts.entrySet().stream()
                    .map(
                        it ->
                            new ShardSurvey.Version(
                                it.getKey(), it.getValue(), it.getValue(), false))
                    .map(it -> new Row(name, it))
                    .toList());
  }

  /** Logs only what two checks in a row have found, since an application may be slow to start. */
  private synchronized void measure(Others others, Throwable failure) {
    var monitoring = Monitoring.get(placement.system());
    checks++;
    if (failure != null) {
      if (++failedChecks == 10) {
        monitoring.emit("sagas-not-counted", "reason", FailureReporter.reason(failure));
      }
      return;
    }
    failedChecks = 0;
    List<Row> found = others.withoutNode();
    measured.stream()
        .filter(old -> found.stream().noneMatch(it -> isSameSeries(old, it)))
        .forEach(it -> monitoring.measure("sagas-counted", details(it, 0)));
    found.forEach(
        it -> monitoring.measure("sagas-counted", details(it, it.counted().unfinished())));
    List<Row> lasting = found.stream().filter(measured::contains).toList();
    lasting.stream()
        .filter(it -> !logged.contains(it))
        .forEach(
            it -> monitoring.emit("sagas-without-node", details(it, it.counted().unfinished())));
    measured = found;
    logged = lasting;
  }

  private static boolean isSameSeries(Row one, Row other) {
    return one.name().equals(other.name()) && one.counted().version() == other.counted().version();
  }

  private static Object[] details(Row row, long count) {
    return new Object[] {
      "definition", row.name(), "version", row.counted().version(), "count", count
    };
  }
}
