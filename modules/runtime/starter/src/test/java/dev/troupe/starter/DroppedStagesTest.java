package dev.troupe.starter;

import static dev.troupe.transactions.saga.SagaStatus.COMPENSATED;
import static dev.troupe.transactions.saga.SagaStatus.COMPENSATING;
import static dev.troupe.transactions.saga.SagaStatus.COMPLETED;
import static dev.troupe.transactions.saga.SagaStatus.RUNNING;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.completedStage;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.coordination.extension.HeldLock;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.RetryPolicy;
import dev.troupe.replication.Replication;
import dev.troupe.resilience.Resilience;
import dev.troupe.resilience.deadline.Deadline;
import dev.troupe.simulation.Simulation;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.saga.Step;
import dev.troupe.transactions.typedsaga.SagaContext;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.SagaParticipant;
import dev.troupe.transactions.typedsaga.SagaService;
import dev.troupe.transactions.typedsaga.Sagas;
import dev.troupe.transactions.typedsaga.Signal;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Functions that drop a stage, with default settings. */
@Tag("slow")
class DroppedStagesTest {
  private static final String SETTINGS =
      """
      include required(classpath("troupe.conf"))
      troupe.voters = [n1]
      troupe.cluster-journal.nodes = [n1]
      troupe.store { nodes = [n1], replication-factor = 1 }
      """;

  private final Simulation sim =
      Simulation.seeded(1).config(SETTINGS).nodes(1, node -> Behaviors.empty()).start();
  private final SagaFlow<Long> flow = new SagaFlow<>("order", 1, Long.class);
  private final List<String> calls = new ArrayList<>();
  private ActorSystem<?> system;
  private SagaParticipant<Long, Long> wallet;

  @BeforeEach
  void startWallet() {
    sim.node("n1").call("test", it -> system = it);
    sim.eventually(ofMinutes(1), "a cluster", sim.cluster()::isWhole).runFor(ofSeconds(10));
    wallet =
        onNode(
            () ->
                Transactions.get(system)
                    .participant("wallet", Long.class, Long.class)
                    .statePer(cents -> "ada", 100L)
                    .action("debit", DroppedStagesTest::debited)
                    .start());
  }

  @AfterEach
  void close() {
    sim.close();
  }

  private static long debited(long balance, long cents) {
    if (cents > balance) {
      throw new RejectedException("insufficient funds");
    }
    return balance - cents;
  }

  private CompletionStage<Done> overdraw() {
    calls.add("debit");
    return wallet.perform("key", "debit", 900L);
  }

  private static CompletionStage<String> post(Object request) {
    return CompletableFuture.failedStage(new IOException("status 503 for " + request));
  }

  private <T> T await(Supplier<CompletionStage<T>> request) {
    var sent = new CompletableFuture<ActorSystem<?>>();
    var reply = sent.thenCompose(any -> request.get());
    sim.node("n1").call("test", sent::complete);
    sim.eventually(ofMinutes(1), "a reply", reply::isDone);
    return reply.join();
  }

  private <T> T onNode(Supplier<T> code) {
    return await(() -> completedStage(code.get()));
  }

  private SagaStatus statusAfter(Duration time) {
    var orders = onNode(() -> Transactions.get(system).sagas(flow));
    await(() -> orders.start("o1", 1L));
    sim.runFor(time);
    return await(() -> orders.find("o1")).orElseThrow().status();
  }

  private Sagas<Long> sleepers() {
    var child = new SagaFlow<>("child", 1, Long.class);
    child.sleep("wait", ofDays(1));
    return onNode(() -> Transactions.get(system).sagas(child));
  }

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
  void nextStepWaitsForADroppedStageThatSucceeds() {
    var coordination = onNode(() -> CoordinationService.get(system));
    flow.step("pay", it -> coordination.callWithLock("lock", ofSeconds(5), lock -> paySlowly()))
        .asPivot();
    flow.step("ship", it -> calls.add("shipped"));

    assertThat(statusAfter(ofSeconds(10))).isEqualTo(COMPLETED);
    assertThat(calls).containsExactly("paid", "shipped");
  }

  private boolean paySlowly() throws InterruptedException {
    Thread.sleep(ofSeconds(2));
    return calls.add("paid");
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
  void awaitedRefusalRefusesTheStep() {
    flow.step("pay", it -> overdraw().toCompletableFuture().get()).asPivot();

    assertThat(statusAfter(ofSeconds(10))).isEqualTo(COMPENSATED);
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
  void failureThatTheCodeHandlesDoesNotFailItsStep() {
    flow.step("caught", it -> assertThatThrownBy(overdraw().toCompletableFuture()::get)).asPivot();
    flow.step("cast", it -> assertThatThrownBy(((CompletableFuture<?>) overdraw())::join));
    flow.step("recovered", it -> overdraw().thenApply(done -> 1).exceptionally(failure -> 0));
    flow.step("logged", it -> overdraw().whenComplete((done, failure) -> {}));
    flow.step("cancelled", it -> overdraw().toCompletableFuture().cancel(false));
    flow.run("combined", it -> overdraw().thenCombine(overdraw(), List::of).handle((a, b) -> 0));
    flow.step(
        "branched",
        it -> {
          var debit = overdraw();
          debit.exceptionally(failure -> Done.done());
          debit.thenRun(() -> calls.add("paid"));
        });

    assertThat(statusAfter(ofSeconds(10))).isEqualTo(COMPLETED);
    assertThat(sim.log()).noneMatch(it -> it.contains("drops the"));
  }

  @Test
  void fallbackAfterTwoFailuresThatAreAwaitedTogetherRunsOnce() {
    flow.step(
            "pay",
            it -> {
              try {
                CompletableFuture.allOf(
                        overdraw().toCompletableFuture(), overdraw().toCompletableFuture())
                    .get();
              } catch (ExecutionException refused) {
                calls.add("invoice");
              }
            })
        .asPivot();

    assertThat(statusAfter(ofSeconds(10))).isEqualTo(COMPLETED);
    assertThat(calls).containsOnlyOnce("invoice");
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
        .undoneBy((it, none) -> completedStage("refund").thenApply(DroppedStagesTest::post));
    flow.run("pay", it -> completedStage("debit").thenApply(DroppedStagesTest::post))
        .retried(RetryPolicy.DEFAULT.withMaxAttempts(1), ofMinutes(1))
        .leavingNothing();

    assertThat(statusAfter(ofSeconds(10))).isEqualTo(COMPENSATING);
  }

  @Test
  void jobWhoseStageHoldsAFailedStageIsRetried() {
    var jobs = onNode(() -> CoordinationService.get(system).jobQueue("jobs", String.class));
    onNode(
        () ->
            jobs.process(
                job -> completedStage(calls.add("run")).thenApply(DroppedStagesTest::post)));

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

  @Test
  void unusedReadThatFailsDoesNotFailItsStep() {
    var coordination = onNode(() -> CoordinationService.get(system));
    await(() -> coordination.keys(String.class).put("limit", "no number"));
    flow.step("prefetch", it -> coordination.keys(Long.class).get("limit")).asPivot();

    assertThat(statusAfter(ofSeconds(10))).isEqualTo(COMPLETED);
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
  void droppedRunAwaitsOnlyTheStartOfItsSaga() {
    var children = sleepers();
    flow.step("spawn", it -> children.run("c1", 1L, ofDays(2)).thenRun(() -> {})).asPivot();

    assertThat(statusAfter(ofSeconds(5))).isEqualTo(COMPLETED);
    assertThat(await(() -> children.find("c1"))).isPresent();
  }

  @Test
  void droppedSignalForTheNextRoundOfItsOwnSagaDoesNotDeadlock() {
    var next = new Signal<>("next", Integer.class);
    var wait = flow.await(next, ofDays(1));
    flow.step(
            "work",
            it -> {
              if (it.round() == 1) {
                Transactions.get(system).sagas(flow).signal("o1", next, 2);
              }
            })
        .leavingNothing();
    flow.repeatFrom(wait, it -> it.round() == 1);
    await(() -> Transactions.get(system).sagas(flow).startWithSignal("o1", 1L, next, 1));

    assertThat(statusAfter(ofSeconds(10))).isEqualTo(COMPLETED);
  }

  @Test
  void droppedCancellationOfItsOwnSagaDoesNotDeadlock() {
    flow.step("quit", it -> Transactions.get(system).sagas(flow).cancel("o1", "test"))
        .leavingNothing();
    flow.sleep("wait", ofDays(1));

    assertThat(statusAfter(ofSeconds(10))).isEqualTo(COMPENSATED);
  }

  @Test
  void droppedStageThatFailsAfterMinutesIsNoSuccess() {
    var locks = onNode(() -> CoordinationService.get(system));
    var payment = new CompletableFuture<Done>();
    flow.step("pay", it -> locks.withLock("lock", ofSeconds(5), lock -> payment)).asPivot();
    assertThat(statusAfter(ofMinutes(3))).isEqualTo(RUNNING);

    onNode(() -> payment.completeExceptionally(new IOException("status 503")));

    assertThat(statusAfter(ofSeconds(10))).isEqualTo(RUNNING);
  }

  @Test
  void fallbackAfterTheFirstOfTwoFailuresRunsOnce() {
    flow.step(
            "pay",
            it -> {
              var price = overdraw();
              var fee = overdraw();
              try {
                price.toCompletableFuture().get();
                fee.toCompletableFuture().get();
              } catch (ExecutionException refused) {
                calls.add("invoice");
              }
            })
        .asPivot();

    assertThat(statusAfter(ofSeconds(10))).isEqualTo(COMPLETED);
    assertThat(calls).containsOnlyOnce("invoice");
  }

  @Test
  void stageOfAnotherLibraryIsReportedAtRegistration() {
    flow.step("charge", it -> {}).compensatedBy((it, none) -> post("refund"));

    onNode(() -> Transactions.get(system).sagas(flow));

    assertThat(sim.log())
        .anyMatch(it -> it.matches(".*'undo charge'.*DroppedStagesTest.post.*whenComplete"));
  }

  @Test
  void stageThatAnotherFailureSkipsIsOnlyLogged() {
    flow.step(
            "helper",
            it -> {
              var price = overdraw();
              var fee = overdraw();
              assertThatThrownBy(() -> joinAll(List.of(price, fee)));
            })
        .asPivot();
    flow.step(
        "backup",
        it -> {
          var backup = overdraw();
          if (wallet.state("ada").toCompletableFuture().get() == 0) {
            backup.toCompletableFuture().get();
          }
        });
    flow.step(
        "foreign",
        it -> {
          var fee = overdraw();
          assertThatThrownBy(() -> joinAll(List.of(post("price"), fee)));
        });
    flow.run(
        "unneeded",
        it -> {
          var backup = overdraw();
          post("audit");
          return wallet
              .state("ada")
              .thenCompose(cents -> cents > 0 ? completedStage(Done.done()) : backup);
        });
    flow.step(
        "holders",
        it -> {
          var fees = Stream.of(1, 2).map(any -> Optional.of(overdraw())).toList();
          assertThatThrownBy(() -> joinAll(fees.stream().map(Optional::orElseThrow).toList()));
        });
    flow.step(
        "stream",
        it -> {
          var fees = Stream.of(1, 2).map(any -> overdraw()).toList();
          assertThatThrownBy(() -> joinAll(fees));
        });
    flow.run(
        "chain",
        it -> {
          var price = overdraw();
          var fee = overdraw().thenApply(done -> 1);
          return price.thenCompose(done -> fee).exceptionally(failure -> 0);
        });

    assertThat(statusAfter(ofSeconds(10))).isEqualTo(COMPLETED);
    assertThat(sim.log()).anyMatch(it -> it.contains("kept a stage without awaiting it"));
  }

  private static void joinAll(List<? extends CompletionStage<?>> stages) {
    stages.forEach(it -> it.toCompletableFuture().join());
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

  @Test
  void underRejectASkippedStageFailsItsStep() {
    sim.node("n1").crash();
    sim.node("n1").configure("troupe.calls.dropped-stages = reject");
    sim.node("n1").restart();
    startWallet();
    flow.step(
            "pay",
            it -> {
              var unused = overdraw();
              assertThatThrownBy(overdraw().toCompletableFuture()::get);
            })
        .asPivot();

    assertThat(statusAfter(ofSeconds(10))).isEqualTo(RUNNING);
  }

  private CompletionStage<?> overdrawAndNote(boolean usesWallet) {
    CompletionStage<?> debit = usesWallet ? overdraw() : post("debit");
    calls.add("noted");
    return debit;
  }

  @Test
  void droppedWorkThatTakesLongIsNotRepeated() {
    var locks = onNode(() -> CoordinationService.get(system));
    var export = new CompletableFuture<Done>();
    flow.step(
            "export",
            it -> {
              calls.add("export");
              locks.withLock("lock", ofSeconds(5), lock -> export);
            })
        .asPivot();
    statusAfter(ofMinutes(15));

    onNode(() -> export.complete(Done.done()));

    assertThat(statusAfter(ofSeconds(10))).isEqualTo(COMPLETED);
    assertThat(calls).containsExactly("export");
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
