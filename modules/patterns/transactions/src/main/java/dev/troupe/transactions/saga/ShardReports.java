package dev.troupe.transactions.saga;

import dev.troupe.core.Wire;
import dev.troupe.core.calendar.Outlook;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.transactions.placement.Partitions;
import dev.troupe.transactions.saga.ShardSurvey.Condition;
import dev.troupe.transactions.saga.ShardSurvey.Version;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.typed.javadsl.Effect;

/** Answers the lists and surveys of one of the extension's shards, and sets its gauges. */
final class ShardReports {

  sealed interface Request extends Partitions.Addressed, SagaShard.Message
      permits ShardSurvey.Request, ShardVersions.Request, ShardOutlook.Request {}

  private static final Duration GAUGE_DELAY = Duration.ofSeconds(5);

  private final SagaHost host;
  private final int shard;
  private final int shards;
  private final StoredSagas stored;
  private final StrandedSagas stranded;
  private final Function<SagaState, Outlook> outlook;
  private boolean isScheduled;

  /**
   * Creates the reports of a shard that is starting.
   *
   * @param outlook starts what is due, and says what the shard is doing. It gets a durable state
   */
  ShardReports(SagaHost host, int shard, StoredSagas stored, Function<SagaState, Outlook> outlook) {
    this.host = host;
    this.shard = shard;
    this.shards = host.partitions().layout().stream().reduce(shard + 1, Math::max);
    this.stored = stored;
    this.stranded = new StrandedSagas(stored);
    this.outlook = outlook;
  }

  Effect<Wire, SagaState> answer(SagaState state, Request request) {
    return switch (request) {
      case ShardSurvey.Request it -> survey(state, it);
      case ShardVersions.Request it ->
          reply(it.replyTo(), later -> new ShardVersions(shards, versions(later)));
      case ShardOutlook.Request it ->
          reply(it.replyTo(), later -> new ShardOutlook(shards, outlook.apply(later)));
    };
  }

  private <R> Effect<Wire, SagaState> reply(ActorRef<R> to, Function<SagaState, R> reply) {
    return stored.effects().none().thenReply(to, reply::apply);
  }

  Effect<Wire, SagaState> list(SagaState state, Saga.ListSagas query) {
    StoredSagas.Next reply =
        (later, found) -> stored.effects().reply(query.replyTo(), later.table().list(query, found));
    return switch (query.status().orElse(SagaStatus.RUNNING)) {
      case RUNNING -> read(state, Condition.WAITING, query.after(), query.limit(), reply);
      case PARKED -> read(state, Condition.FAILING, query.after(), query.limit(), reply);
      default -> read(state, Condition.WAITING, query.after(), 0, reply);
    };
  }

  /** Reads the stored sagas for a page, and one more. All wait, and only the stranded ones fail. */
  private Effect<Wire, SagaState> read(
      SagaState state,
      Condition condition,
      Optional<RequestKey> after,
      int limit,
      StoredSagas.Next next) {
    String key = after.map(RequestKey::client).orElse("");
    int count = limit > 0 ? Math.min(limit, Saga.MOST_PER_PAGE) + 1 : 0;
    return condition == Condition.WAITING
        ? stored.read(state, key, count, next)
        : stranded.read(state, key, count, next);
  }

  private Effect<Wire, SagaState> survey(SagaState state, ShardSurvey.Request request) {
    var query = request.query();
    return read(
        state,
        query.condition(),
        query.after(),
        query.limit(),
        (later, found) -> survey(later, request, found));
  }

  private Effect<Wire, SagaState> survey(
      SagaState state, ShardSurvey.Request request, List<Progress> found) {
    SagaTable table = state.table();
    // Built now, because the rest of the shard's batch may move sagas into or out of the heap.
    Saga.Page page = page(table, request.query(), found);
    long failing = resident(table, Condition.FAILING).count() + storedStranded(state);
    long waiting = resident(table, Condition.WAITING).count() + table.stored();
    return reply(
        request.replyTo(),
        it ->
            new ShardSurvey(
                shards, failing, waiting, page, versions(it), Optional.of(outlook.apply(it))));
  }

  private static Saga.Page page(SagaTable table, ShardSurvey.Query query, List<Progress> found) {
    var inHeap =
        resident(table, query.condition())
            .filter(
                it ->
                    query.after().stream().allMatch(id -> SagaTable.BY_ID.compare(it.id(), id) > 0))
            .sorted(Comparator.comparing(Progress::id, SagaTable.BY_ID))
            .limit(query.limit() + 1L)
            .map(table.setbacks()::explained);
    var all = Stream.concat(inHeap, found.stream()).map(Progress::summary).toList();
    return ListAggregator.merged(
        List.of(new Saga.Page(all, false, new TreeMap<>())), query.limit());
  }

  private static Stream<Progress> resident(SagaTable table, Condition condition) {
    return switch (condition) {
      case FAILING ->
          table
              .setbacks()
              .failing()
              .flatMap(it -> table.find(it).stream())
              .filter(Progress::isActive);
      case WAITING -> table.all().stream().filter(Progress::isWaiting);
    };
  }

  private long storedStranded(SagaState state) {
    return state.table().versions().storedExcept(host.runnableVersions());
  }

  private List<Version> versions(SagaState state) {
    var runnable = host.runnableVersions();
    var counts = state.table().unfinishedByVersion();
    runnable.forEach(it -> counts.putIfAbsent(it, 0L));
    var edited = new TreeMap<Integer, Long>();
    for (RequestKey id : state.table().setbacks().withoutDefinition()) {
      state.table().find(id).ifPresent(it -> edited.merge(it.version(), 1L, Long::sum));
    }
    var all = new ArrayList<Version>();
    counts.forEach(
        (version, count) -> {
          boolean canRun = runnable.contains(version) || version == Version.UNCOUNTED;
          all.add(
              new Version(
                  version, count, canRun ? edited.getOrDefault(version, 0L) : count, canRun));
        });
    return all;
  }

  /** Updates the gauges soon. Doing so for every saga would cost more than the saga. */
  void changed(SagaState state) {
    if (!isScheduled) {
      isScheduled = true;
      stranded.expect(storedStranded(state));
      stored.timers().start("gauges", this::measure, GAUGE_DELAY);
    }
  }

  private Effect<Wire, SagaState> measure(SagaState state) {
    host.versions(shard, versions(state), storedStranded(state));
    if (state.table().versions().countedUpTo().isPresent()) {
      return EarlierCounts.countNext(state, stored, this::measure);
    }
    stranded.expect(storedStranded(state));
    isScheduled = false;
    return stored.effects().none();
  }
}
