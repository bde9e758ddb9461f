package dev.troupe.starter;

import static dev.troupe.transactions.saga.SagaStatus.COMPENSATED;
import static dev.troupe.transactions.saga.SagaStatus.COMPLETED;
import static dev.troupe.transactions.saga.SagaStatus.RUNNING;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.completedStage;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.resilience.Resilience;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Functions that keep a failing stage, and then handle, skip or forget it. */
@Tag("slow")
class KeptStagesTest extends WalletFixture {
  @Test
  void awaitedRefusalRefusesTheStep() {
    flow.step("pay", it -> overdraw().toCompletableFuture().get()).asPivot();

    assertThat(statusAfter(ofSeconds(10))).isEqualTo(COMPENSATED);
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
                var first = overdraw().toCompletableFuture();
                var second = overdraw().toCompletableFuture();
                CompletableFuture.allOf(first, second).get();
              } catch (ExecutionException refused) {
                calls.add("invoice");
              }
            })
        .asPivot();

    assertThat(statusAfter(ofSeconds(10))).isEqualTo(COMPLETED);
    assertThat(calls).containsOnlyOnce("invoice");
  }

  @Test
  void unusedReadThatFailsDoesNotFailItsStep() {
    var coordination = onNode(() -> CoordinationService.get(system));
    await(() -> coordination.keys(String.class).put("limit", "no number"));
    flow.step("prefetch", it -> coordination.keys(Long.class).get("limit")).asPivot();

    assertThat(statusAfter(ofSeconds(10))).isEqualTo(COMPLETED);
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

  @Test
  void underRejectASkippedStageFailsItsStep() {
    sim.node("n1").crash();
    sim.node("n1").configure("troupe.calls.dropped-stages = reject");
    sim.node("n1").restart();
    startWallet();
    flow.step(
            "pay",
            it -> {
              var stages = List.of(overdraw(), overdraw());
              assertThatThrownBy(() -> joinAll(stages));
            })
        .asPivot();

    assertThat(statusAfter(ofSeconds(10))).isEqualTo(RUNNING);
  }

  private CompletionStage<Done> guarded() {
    return Resilience.get(system)
        .call("bank", ofMillis(200), it -> post("quote").thenApply(any -> Done.done()));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void stageInAVariableThatIsNeverReadFailsItsStep(int way) {
    List<Runnable> ways =
        List.of(
            () -> {
              var _ = overdraw();
            },
            () -> {
              var _ = guarded();
            },
            () -> {
              var _ = Stream.of(1, 2).map(any -> overdraw()).toList();
            });
    flow.step("pay", it -> ways.get(way).run()).asPivot();

    assertThat(statusAfter(ofSeconds(10))).isEqualTo(RUNNING);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  @SuppressWarnings("FutureReturnValueIgnored") // That mistake is the subject.
  void convertedStageWithoutItsGetFailsItsStep(int way) {
    List<Runnable> ways =
        List.of(
            () -> overdraw().toCompletableFuture(),
            () -> overdraw().thenApply(done -> 1).toCompletableFuture(),
            () -> {
              var _ = overdraw().toCompletableFuture();
            });
    flow.step("pay", it -> ways.get(way).run()).asPivot();

    assertThat(statusAfter(ofSeconds(10))).isEqualTo(RUNNING);
  }

  @Test
  void stagesThatACallbackCollectsMayBeSkipped() {
    flow.step(
            "pay",
            it -> {
              var fees =
                  wallet
                      .state("ada")
                      .thenApply(cents -> Stream.of(1, 2).map(any -> overdraw()).toList());
              assertThatThrownBy(() -> joinAll(fees.toCompletableFuture().get()));
            })
        .asPivot();

    assertThat(statusAfter(ofSeconds(10))).isEqualTo(COMPLETED);
  }
}
