package com.example.contract;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;
import org.slf4j.MDC;

/**
 * What every {@link Kind} of work promises, in each world. In each test, the first call for the
 * item {@code odd} misbehaves in all kinds at once.
 */
abstract class WorkContract implements Application.Observer {
  private static final String ODD = "odd";

  private record Call(Kind kind, String item, Map<String, String> mdc) {}

  private final Queue<Call> calls = new ConcurrentLinkedQueue<>();
  private final Map<String, Map<Kind, String>> outcomes = new ConcurrentSkipListMap<>();
  private final Map<Kind, Boolean> wasInterrupted = new ConcurrentSkipListMap<>();
  private final JdbcDataSource database = new JdbcDataSource();
  final CompletableFuture<String> gate = new CompletableFuture<>();
  private Function<Kind, String> firstCall;
  private Application application;

  /** The waits that a test reaches. Real threads need them shorter than their defaults. */
  enum Reaches {
    NO_TIMEOUT,
    TIMEOUTS,
    ABANDONMENT
  }

  /** Starts the node, which has {@code troupe.conf}, or starts it again with its data. */
  abstract void startNode(Reaches reaches);

  abstract void onNode(Consumer<ActorSystem<?>> action);

  /** Shuts the node down gracefully, and runs the action once that has begun. */
  abstract void stopNode(Runnable meanwhile);

  /** Returns false if the condition has not come true in this world's generous time. */
  abstract boolean await(BooleanSupplier condition);

  /** Returns a time that is longer than a first backoff, and shorter than a view's timeout. */
  abstract Duration delay();

  @Test
  void functionThatBlocksDelaysNoOtherItem() {
    begin(Reaches.NO_TIMEOUT, kind -> gate.join());
    runGoodItem("other");
    assertThat(outcomesOf(ODD)).isEmpty();
    gate.complete(ODD);
    expect(Map.of(), kind -> false);
    assertThat(calls)
        .allSatisfy(
            call ->
                assertThat(call.mdc())
                    .containsKeys("troupeItem", "troupeStep")
                    .containsEntry("troupeAttempt", "1"));
  }

  @Test
  void functionThatHangsIsAbandonedAndRetried() {
    begin(Reaches.ABANDONMENT, kind -> gate.join());
    awaitAll("an outcome", kind -> kind == Kind.LOCK || outcomesOf(ODD).containsKey(kind));
    assertThat(outcomesOf(ODD)).as("work under a lock has no timeout").doesNotContainKey(Kind.LOCK);
    gate.complete(ODD);
    expect(Map.of(Kind.VIEW_QUERY, "FAILED"), Kind::isDurable);
  }

  @Test
  void successAfterTheInterruptCounts() {
    begin(
        Reaches.TIMEOUTS,
        kind -> {
          wasInterrupted.put(kind, kind != Kind.LOCK && !work(Duration.ofDays(1)));
          work(delay());
          return ODD;
        });
    expect(Map.of(Kind.VIEW_QUERY, "FAILED"), kind -> false);
    awaitAll("an interrupt", kind -> kind == Kind.LOCK || wasInterrupted.getOrDefault(kind, false));
  }

  @Test
  void programmingErrorIsRetriedOrReportedToTheCaller() {
    begin(
        Reaches.NO_TIMEOUT,
        kind -> {
          throw new NullPointerException("a bug");
        });
    expect(Map.of(Kind.VIEW_QUERY, "FAILED", Kind.LOCK, "FAILED"), Kind::isDurable);
  }

  @Test
  void nullIsASuccessUnlessItMustBeStored() {
    begin(Reaches.NO_TIMEOUT, kind -> null);
    expect(Map.of(Kind.STEP, "PARKED"), kind -> kind == Kind.PARTICIPANT);
  }

  @Test
  void cancellationNeitherInterruptsNorRepeatsAnOpenCall() {
    begin(
        Reaches.NO_TIMEOUT,
        kind -> {
          gate.join();
          wasInterrupted.put(kind, Thread.interrupted());
          return ODD;
        });
    assertThat(succeeds(() -> application.cancel(ODD))).isTrue();
    runGoodItem("other");
    assertThat(outcomesOf(ODD)).doesNotContainKey(Kind.STEP);
    gate.complete(ODD);
    expect(
        Map.of(
            Kind.STEP,
            "COMPENSATED",
            Kind.PARTICIPANT,
            "COMPENSATED",
            Kind.VIEW_QUERY,
            "FAILED",
            Kind.LOCK,
            "FAILED"),
        kind -> false);
    awaitAll(
        "an undisturbed end", kind -> kind.isPure() || !wasInterrupted.getOrDefault(kind, true));
  }

  @Test
  void functionWhoseOwnFutureIsCancelledHasFailed() {
    begin(
        Reaches.NO_TIMEOUT,
        kind -> {
          throw new CancellationException("by a client library");
        });
    expect(Map.of(Kind.VIEW_QUERY, "FAILED", Kind.LOCK, "FAILED"), Kind::isDurable);
  }

  @Test
  void shutdownAwaitsOpenCallsAndStoresTheirSuccess() {
    begin(
        Reaches.NO_TIMEOUT,
        kind -> {
          gate.join();
          wasInterrupted.put(kind, !work(delay()));
          return ODD;
        });
    restart(() -> gate.complete(ODD));
    expectOutcomes(ODD, Map.of());
    assertThat(wasInterrupted).hasSize(Kind.values().length).doesNotContainValue(true);
    assertThat(Kind.values())
        .filteredOn(kind -> !kind.isPure())
        .allMatch(kind -> callsOf(kind) == 1);
  }

  /** Blocks like a slow dependency, and returns false if it is interrupted. */
  private static boolean work(Duration time) {
    try {
      return !new CountDownLatch(1).await(time.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      return false;
    }
  }

  @Override
  public String call(Kind kind, String item) {
    calls.add(new Call(kind, item, MDC.getCopyOfContextMap()));
    return item.equals(ODD) && callsOf(kind) == 1 ? firstCall.apply(kind) : item;
  }

  @Override
  public void finished(Kind kind, String item, String outcome) {
    outcomesOf(item).put(kind, outcome);
  }

  private Map<Kind, String> outcomesOf(String item) {
    return outcomes.computeIfAbsent(item, any -> new ConcurrentSkipListMap<>());
  }

  private long callsOf(Kind kind) {
    return calls.stream().filter(it -> it.kind() == kind && it.item().equals(ODD)).count();
  }

  private void begin(Reaches reaches, Function<Kind, String> misbehavior) {
    firstCall = misbehavior;
    database.setURL("jdbc:h2:mem:%s;DB_CLOSE_DELAY=-1".formatted(UUID.randomUUID()));
    start(reaches);
    onNode(system -> application.submit(ODD));
    awaitAll("a call", kind -> callsOf(kind) > 0);
  }

  private void start(Reaches reaches) {
    startNode(reaches);
    onNode(system -> application = new Application(system, database, this));
    assertThat(await(() -> succeeds(() -> application.ready()))).as("the node is ready").isTrue();
  }

  private boolean succeeds(Supplier<CompletionStage<?>> request) {
    var hasSucceeded = new CompletableFuture<Boolean>();
    onNode(system -> request.get().handle((value, e) -> hasSucceeded.complete(e == null)));
    return await(hasSucceeded::isDone) && hasSucceeded.join();
  }

  /** A success that was not stored is repeated after the restart, before a new item. */
  private void restart(Runnable duringShutdown) {
    stopNode(duringShutdown);
    start(Reaches.NO_TIMEOUT);
    onNode(system -> application.runSagas(ODD));
    runGoodItem("after");
  }

  private void runGoodItem(String item) {
    onNode(system -> application.submit(item));
    expectOutcomes(item, Map.of());
  }

  private void expect(Map<Kind, String> unusualOutcomes, Predicate<Kind> isCalledTwice) {
    expectOutcomes(ODD, unusualOutcomes);
    restart(() -> {});
    assertThat(Kind.values())
        .allSatisfy(kind -> assertThat(callsOf(kind)).isEqualTo(isCalledTwice.test(kind) ? 2 : 1));
  }

  private void expectOutcomes(String item, Map<Kind, String> unusual) {
    var expected = new EnumMap<Kind, String>(Kind.class);
    Stream.of(Kind.values()).forEach(kind -> expected.put(kind, Application.DONE));
    List.of(Kind.STEP, Kind.SERVICE, Kind.PARTICIPANT)
        .forEach(kind -> expected.put(kind, "COMPLETED"));
    expected.put(Kind.COMPENSATION, "COMPENSATED");
    expected.putAll(unusual);
    awaitAll("an outcome for " + item, outcomesOf(item)::containsKey);
    assertThat(outcomesOf(item)).isEqualTo(expected);
  }

  private void awaitAll(String what, Predicate<Kind> condition) {
    await(() -> Stream.of(Kind.values()).allMatch(condition));
    assertThat(Kind.values()).allMatch(condition, what);
  }
}
