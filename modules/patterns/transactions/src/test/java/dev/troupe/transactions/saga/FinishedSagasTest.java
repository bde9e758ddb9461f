package dev.troupe.transactions.saga;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.extension.FailureReporter;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.node.Delegated;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.transactions.placement.Partitions;
import dev.troupe.transactions.placement.Placement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Drives the states of shards without actors, with the default settings. */
@Isolated
class FinishedSagasTest {

  private record Host(
      NodeContext node,
      FailureReporter failures,
      Duration finishedTtl,
      int maxFailing,
      Placement placement,
      int maxResident,
      Partitions partitions,
      StepCalls calls)
      implements Delegated, SagaHost {
    @Override
    public Duration crowdedTtl() {
      return ofDays(1);
    }

    @Override
    public NodeId id() {
      return new NodeId("saga-order");
    }

    @Override
    public boolean isKey(RequestKey id) {
      return true;
    }

    @Override
    public boolean allowsLargeValues() {
      return true;
    }

    @Override
    public SagaHost withLimitsOf(int shards) {
      return this;
    }

    @Override
    public boolean isRefused() {
      return false;
    }

    @Override
    public List<Integer> runnableVersions() {
      return List.of(1);
    }

    @Override
    public void versions(int shard, List<ShardSurvey.Version> counts, long storedStranded) {}

    @Override
    public void deadLetters(int shard, long count) {}
  }

  private static final Optional<SagaHost> HOST =
      Optional.of(new Host(null, null, ofDays(1), 0, null, 0, null, null));
  private static final Definitions ORDER =
      Definitions.of(SagaDefinition.named("order", 1).pivot(Step.of("shop", "ship")).build());

  private static SagaState empty(String settings, Optional<SagaHost> host) {
    return new SagaState(ShardDriver.settings(settings), ORDER, ShardDriver.CLIENT, host);
  }

  @Test
  void outcomeKeepsTheResultOfASagaWithASignalFromAnEarlierRound() {
    Instant at = ShardDriver.START;
    var steps =
        List.of(
            StepProgress.done(LocalStep.RESULT, Facts.of(LocalStep.JSON, "42"), at),
            StepProgress.done("previous:" + LocalStep.SIGNAL + "paid", Facts.NONE, at));
    var saga =
        new Progress(
            RequestKey.of("order:1"),
            "order",
            1,
            Facts.NONE,
            at,
            Optional.empty(),
            false,
            false,
            SagaStatus.COMPLETED,
            "",
            at,
            steps);

    assertThat(FinishedSagas.outcomeOf(saga).result()).isEqualTo("42");
  }

  private static Saga.StartReply run(SagaState state, int number, Duration time) {
    return run(state, number, time, Facts.NONE);
  }

  private static Saga.StartReply run(SagaState state, int number, Duration time, Facts data) {
    var id = RequestKey.of("order:" + new UUID(0, number));
    Instant now = ShardDriver.START.plus(time);
    var start = state.start(new Saga.Start(id, "order", data, null), now);
    start.events().forEach(state::apply);
    for (RequestKey request : state.table().awaited(id)) {
      var asked = state.table().asked(request).orElseThrow();
      state.followed(asked.done(Facts.NONE, now), asked.saga(), now).forEach(state::apply);
    }
    return start.reply();
  }

  /** Without a host, a state uses only the sessions, as version 0.3 does. */
  @Test
  void noKeyStartsAgainAfterAnUpgradeOrARollback() {
    var state = empty("max-finished = 1", Optional.empty());
    int started = 0;
    for (var next : List.of(HOST, Optional.<SagaHost>empty(), HOST, HOST)) {
      for (int i = 0; i < 5; i++, started++) {
        assertThat(run(state, started, ofMinutes(6L * started))).isInstanceOf(Saga.Started.class);
      }
      state = empty("max-finished = 1", next).restore(state.snapshot());
      for (int i = 0; i < started; i++) {
        assertThat(run(state, i, ofMinutes(6L * started))).isNotInstanceOf(Saga.Started.class);
      }
    }
  }

  /** The TTL is a day, and each incarnation runs for 10 hours. */
  @ParameterizedTest
  @ValueSource(ints = {10, 1_000})
  void onlyRunningTimeCountsTowardsTheTtl(int hoursBetweenStarts) {
    var settings = ShardDriver.settings("max-finished = 1");
    var first = RequestKey.of("order:" + new UUID(0, 0));
    SagaSnapshot snapshot = empty("", HOST).snapshot();
    for (int i = 0; i < 10; i++) {
      var state = new SagaState(settings, ORDER, "incarnation-" + i, HOST).restore(snapshot);
      Duration start = Duration.ofHours(hoursBetweenStarts).multipliedBy(i);
      run(state, 2 * i, start);
      run(state, 2 * i + 1, start.plusHours(10));
      assertThat(state.table().outcomes().contains(first)).as("incarnation %d", i).isEqualTo(i < 2);
      snapshot = state.snapshot();
    }
    assertThat(snapshot.running()).hasSize(4);
  }

  @Test
  void evictedSagaRejectsAnotherAmountWithANote() {
    var state = empty("max-finished = 1", HOST);
    IntStream.range(0, 3).forEach(i -> run(state, i, Duration.ZERO, payment(100, "null")));

    assertThat(run(state, 0, Duration.ZERO, payment(999, "7"))).isInstanceOf(Saga.Conflict.class);
    assertThat(run(state, 0, Duration.ZERO, payment(100, "7")))
        .isInstanceOf(Saga.AlreadyStarted.class);
    var outcome = state.snapshot().outcomes().getFirst();
    assertThat(SagaFormat.outcome(SagaFormat.item("order:1", outcome))).isEqualTo(outcome);
  }

  private static Facts payment(int cents, String note) {
    return Facts.of(LocalStep.JSON, "{\"cents\":%d,\"note\":%s}".formatted(cents, note));
  }

  @Test
  void longTtlUsesOnlyATenthOfTheCapacity() {
    var state =
        empty(
            "max-finished = 1, sessions.max-clients = 100",
            Optional.of(new Host(null, null, ofDays(18), 0, null, 0, null, null)));
    IntStream.range(0, 50).forEach(i -> run(state, i, ofMinutes(i)));
    assertThat(state.snapshot().outcomes()).hasSize(49);

    run(state, 50, ofDays(10));
    assertThat(state.snapshot().outcomes()).hasSize(10);
  }

  @Test
  void fullShardEvictsOnlyKeysThatAreOlderThanTheWindow() {
    var state = empty("max-finished = 1, sessions.max-clients = 2", HOST);
    IntStream.range(0, 3).forEach(i -> run(state, i, Duration.ZERO));
    assertThat(run(state, 3, ofMinutes(14))).isInstanceOf(Saga.Overloaded.class);
    assertThat(run(state, 3, ofMinutes(16))).isInstanceOf(Saga.Started.class);
    assertThat(state.snapshot().outcomes()).hasSize(2);
  }

  /** {@code -Dtroupe.sagas=1000000 -Dtroupe.millis-per-saga=10} measures other loads. */
  @Tag("slow")
  @Test
  void heapGrowsOnlyUntilTheTtlAndByOneSmallEntryPerSaga() {
    int count = Integer.getInteger("troupe.sagas", 100_000);
    var interval = ofMillis(Long.getLong("troupe.millis-per-saga", 4_000));
    var shards = IntStream.range(0, 16).mapToObj(i -> empty("", HOST)).toList();
    long before = usedHeap();
    for (int i = 1; i <= count; i++) {
      run(shards.get(i % 16), i, interval.multipliedBy(i));
    }
    long used = usedHeap() - before;
    System.out.printf("%d sagas, one every %s: %d MiB%n", count, interval, used >> 20);
    long withinTtl = Math.min(count, ofDays(1).dividedBy(interval));
    assertThat(used).isLessThan(16_000 * 800 + withinTtl * 200);
    int evicted = count - 20_000;
    assertThat(run(shards.get(evicted % 16), evicted, interval.multipliedBy(count)))
        .isInstanceOf(Saga.AlreadyStarted.class);
  }

  private static long usedHeap() {
    System.gc();
    return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
  }
}
