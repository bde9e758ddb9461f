package dev.troupe.starter;

import static dev.troupe.transactions.saga.SagaStatus.COMPENSATED;
import static dev.troupe.transactions.saga.SagaStatus.COMPENSATING;
import static dev.troupe.transactions.saga.SagaStatus.RUNNING;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.completedStage;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.coordination.extension.HeldLock;
import dev.troupe.core.extension.RetryPolicy;
import dev.troupe.replication.Replication;
import dev.troupe.resilience.Resilience;
import dev.troupe.resilience.deadline.Deadline;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.saga.Step;
import dev.troupe.transactions.typedsaga.SagaContext;
import dev.troupe.transactions.typedsaga.SagaService;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Functions that discard a failing stage. */
@Tag("slow")
class DroppedStagesTest extends WalletFixture {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "participant",
        "derived",
        "enqueue",
        "lock",
        "guarded",
        "dependency",
        "store",
        "start",
        "run"
      })
  @SuppressWarnings("ReturnValueIgnored") // That mistake is the subject.
  void stepThatDropsAFailingStageIsRetried(String request) {
    var children = sleepers();
    var coordination = onNode(() -> CoordinationService.get(system));
    var store = onNode(() -> Replication.get(system).store("carts", String.class));
    Supplier<CompletionStage<?>> failing =
        () ->
            switch (request) {
              case "participant" -> overdraw();
              case "derived" -> wallet.state("ada").thenCompose(it -> post(it)).thenApply(it -> 1);
              case "enqueue" -> coordination.jobQueue("jobs", String.class).enqueue("", "no key");
              case "lock" -> coordination.withLock("lock", ofSeconds(5), it -> post("lock"));
              case "guarded" -> Resilience.get(system).call("bank", ofSeconds(1), it -> post(""));
              case "dependency" ->
                  Resilience.get(system)
                      .dependency("bank")
                      .call(Deadline.in(system, ofSeconds(1)), it -> post(""));
              case "store" -> store.update("key", values -> values.getFirst());
              case "start" -> children.start("", 1L);
              default -> children.run("", 1L, ofDays(2));
            };
    flow.step("pay", it -> failing.get()).asPivot();

    assertThat(statusAfter(ofSeconds(10))).isEqualTo(RUNNING);
    assertThat(sim.log())
        .anyMatch(
            it -> it.contains("dropped a stage, which failed") && it.contains("whenComplete"));
  }

  @Test
  void droppedRefusalDoesNotHideTheOtherEffectsOfItsStep() {
    flow.step(
            "pay",
            it -> {
              overdraw();
              calls.add("reserve");
            })
        .retried(RetryPolicy.DEFAULT.withMaxAttempts(1), ofMinutes(1))
        .compensatedBy((it, none) -> calls.add("release"));

    assertThat(statusAfter(ofSeconds(10))).isEqualTo(COMPENSATED);
    assertThat(calls).containsExactly("debit", "reserve", "release");
  }

  @Test
  void compensationThatDropsAFailingStageIsRetried() {
    flow.step("charge", it -> {}).compensatedBy((it, none) -> overdraw());
    flow.check("in stock", it -> false);

    assertThat(statusAfter(ofSeconds(10))).isEqualTo(COMPENSATING);
  }

  @Test
  void serviceThatDropsAFailingStageIsRetried() {
    SagaService<Long> cards = SagaService.blocking((call, cents) -> overdraw());
    sim.node("n1").call("test", it -> Transactions.get(it).service("cards", Long.class, cards));
    flow.step(Step.of("cards", "charge")).asPivot();

    assertThat(statusAfter(ofSeconds(10))).isEqualTo(RUNNING);
    assertThat(calls).hasSizeGreaterThan(1);
  }

  @Test
  void jobThatDropsAFailingStageIsRetried() {
    var jobs = onNode(() -> CoordinationService.get(system).jobQueue("jobs", String.class));
    onNode(() -> jobs.handle(job -> overdraw()));

    await(() -> jobs.enqueue("payout"));

    sim.eventually(ofSeconds(20), "a retry", () -> calls.size() > 1);
  }

  @Test
  void sendThatDropsAFailingStageIsRetried() {
    onNode(
        () -> Transactions.get(system).outbox("mail", String.class).handle((to, it) -> overdraw()));

    sim.node("n1").call("test", it -> it.systemActorOf(new Entity(), "e", Props.empty()).tell("a"));

    sim.eventually(ofSeconds(20), "a retry", () -> calls.size() > 1);
  }

  @Test
  void droppedCombinationWithAnEarlierStageFailsItsStep() {
    flow.step(
            "pay",
            it -> {
              var debit = overdraw();
              wallet.perform("fee", "debit", 1L).thenCombine(debit, List::of);
            })
        .asPivot();

    assertThat(statusAfter(ofSeconds(10))).isEqualTo(RUNNING);
  }

  @Test
  void failureOfALaterOptionalCallExcusesNoDroppedStage() {
    flow.step(
            "pay",
            it -> {
              overdraw();
              assertThatThrownBy(overdraw().toCompletableFuture()::get);
            })
        .asPivot();

    assertThat(statusAfter(ofSeconds(10))).isEqualTo(RUNNING);
  }

  @Test
  void stageDroppedFurtherDownAChainFailsItsStep() {
    flow.run(
            "pay",
            it ->
                wallet
                    .state("ada")
                    .thenCompose(a -> wallet.state("bob"))
                    .thenAccept(b -> overdraw()))
        .asPivot();

    assertThat(statusAfter(ofSeconds(10))).isEqualTo(RUNNING);
  }

  @Test
  void stageInsideAReturnedStageIsAwaited() {
    flow.step("charge", it -> {})
        .undoneBy((it, none) -> completedStage("refund").thenApply(WalletFixture::post));
    flow.run("pay", it -> completedStage("debit").thenApply(WalletFixture::post))
        .retried(RetryPolicy.DEFAULT.withMaxAttempts(1), ofMinutes(1))
        .leavingNothing();

    assertThat(statusAfter(ofSeconds(10))).isEqualTo(COMPENSATING);
  }

  @Test
  void jobWhoseStageHoldsAFailedStageIsRetried() {
    var jobs = onNode(() -> CoordinationService.get(system).jobQueue("jobs", String.class));
    onNode(
        () -> jobs.process(job -> completedStage(calls.add("run")).thenApply(WalletFixture::post)));

    await(() -> jobs.enqueue("payout"));

    sim.eventually(ofSeconds(20), "a retry", () -> calls.size() > 1);
  }

  @Test
  void droppedBranchOfAnAwaitedStageFailsItsStep() {
    flow.step(
            "pay",
            it -> {
              var balance = wallet.state("ada");
              balance.thenCompose(any -> overdraw());
              balance.toCompletableFuture().get();
            })
        .asPivot();

    assertThat(statusAfter(ofSeconds(10))).isEqualTo(RUNNING);
  }

  @Test
  void droppedFallbackThatFailsIsRetried() {
    flow.step(
            "pay",
            it -> {
              assertThatThrownBy(overdraw().toCompletableFuture()::get);
              overdraw();
            })
        .asPivot();

    assertThat(statusAfter(ofSeconds(10))).isEqualTo(RUNNING);
  }

  @Test
  void failurePassedToADroppedStageIsNotHandled() {
    flow.step(
            "pay",
            it -> {
              wallet.state("ada").thenCompose(balance -> overdraw());
              paySlowly();
            })
        .asPivot();

    assertThat(statusAfter(ofSeconds(10))).isEqualTo(RUNNING);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void stageDroppedInACallbackFailsItsStep(boolean awaitsCallback) {
    flow.step(
            "pay",
            it -> {
              var outer = wallet.state("ada").thenApply(balance -> overdraw());
              if (awaitsCallback) {
                outer.toCompletableFuture().get();
              }
            })
        .asPivot();

    assertThat(statusAfter(ofSeconds(10))).isEqualTo(RUNNING);
  }

  @Test
  void stageDroppedUnderALockFailsItsStep() {
    var locks = onNode(() -> CoordinationService.get(system));
    flow.step(
            "pay",
            it ->
                locks
                    .callWithLock(
                        "lock",
                        ofSeconds(5),
                        lock -> {
                          overdraw();
                          return "paid";
                        })
                    .toCompletableFuture()
                    .get())
        .asPivot();

    assertThat(statusAfter(ofSeconds(10))).isEqualTo(RUNNING);
  }

  @Test
  void stageReturnedUnderALockKeepsTheLockAndRefusesItsStep() {
    var locks = onNode(() -> CoordinationService.get(system));
    Function<HeldLock, CompletionStage<Done>> pay =
        lock -> overdraw().whenComplete((done, failure) -> calls.add("held " + lock.isValid()));
    flow.step(
            "pay",
            it -> locks.callWithLock("lock", ofSeconds(5), pay::apply).toCompletableFuture().get())
        .asPivot();

    assertThat(statusAfter(ofSeconds(10))).isEqualTo(COMPENSATED);
    assertThat(calls).containsExactly("debit", "held true");
  }

  @Test
  void stageOfAnotherLibraryIsReportedAtRegistration() {
    flow.step("charge", it -> {}).compensatedBy((it, none) -> post("refund"));

    onNode(() -> Transactions.get(system).sagas(flow));

    assertThat(sim.log())
        .anyMatch(it -> it.matches(".*'undo charge'.*DroppedStagesTest.post.*whenComplete"));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4})
  @SuppressWarnings({
    "ReturnValueIgnored",
    "OptionalMapUnusedValue"
  }) // That mistake is the subject.
  void eachWayOfDroppingFailsItsStep(int way) {
    Supplier<CompletionStage<Done>> bridged =
        new Supplier<>() {
          @Override
          public CompletionStage<Done> get() {
            return overdraw();
          }
        };
    List<Runnable> ways =
        List.of(
            () -> bridged.get(),
            () -> {
              var debit = overdraw();
              debit.thenRun(() -> calls.add("paid"));
            },
            () -> Optional.of(1).map(any -> overdraw()),
            this::overdraw,
            () -> overdrawAndNote(true));
    flow.step("pay", it -> ways.get(way).run()).asPivot();

    assertThat(statusAfter(ofSeconds(10))).isEqualTo(RUNNING);
  }

  @Test
  void methodReferenceThatAwaitsOneStageAndReturnsAnotherFailsItsStep() {
    flow.step("pay", this::readAndOverdraw).asPivot();

    assertThat(statusAfter(ofSeconds(10))).isEqualTo(RUNNING);
  }

  private CompletionStage<Done> readAndOverdraw(SagaContext<Long> saga) throws Exception {
    calls.add(saga.data() + " of " + wallet.state("ada").toCompletableFuture().get());
    return overdraw();
  }

  private CompletionStage<?> overdrawAndNote(boolean usesWallet) {
    CompletionStage<?> debit = usesWallet ? overdraw() : post("debit");
    calls.add("noted");
    return debit;
  }

  private static final class Entity extends EventSourcedBehavior<String, String, Integer> {
    Entity() {
      super(PersistenceId.of("entity", "1"));
    }

    @Override
    public Integer emptyState() {
      return 0;
    }

    @Override
    public CommandHandler<String, String, Integer> commandHandler() {
      return (state, text) -> Effect().persist(text);
    }

    @Override
    public EventHandler<Integer, String> eventHandler() {
      return (state, event) -> state;
    }

    @Override
    public Set<String> tagsFor(String event) {
      return Set.of("mail");
    }
  }
}
