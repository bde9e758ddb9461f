package dev.troupe.transactions.typedsaga;

import static dev.troupe.transactions.saga.SagaStatus.COMPENSATED;
import static dev.troupe.transactions.saga.SagaStatus.COMPLETED;
import static dev.troupe.transactions.saga.SagaStatus.RUNNING;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.core.extension.Compatibility;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.RetryPolicy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Flows with computed times, with parallel steps, and with types of their own. */
class FlowShapesTest extends OneNodeOfSagas {

  record Payment(long cents) {}

  record Decision(boolean isApproved) {}

  private static final Signal<Decision> APPROVAL = new Signal<>("approval", Decision.class);

  @Test
  void sleepIsComputedOnceFromTheDataAndOutlastsARestart() {
    flow.sleep(
        "trial",
        it -> {
          calls.add("computed " + it.data());
          return ofMinutes(10L * it.data() - 5);
        });
    start(3);
    assertThat(after(ofSeconds(1), 0).status()).isEqualTo(COMPLETED);

    assertThat(after(ofMinutes(4), 1).status()).isEqualTo(RUNNING);
    SagaFlowTest.restartAfter(sim, ofSeconds(1));
    assertThat(after(ofMinutes(2), 1).status()).isEqualTo(COMPLETED);
    assertThat(after(ofMinutes(8), 2).status()).isEqualTo(RUNNING);
    assertThat(after(ofMinutes(2), 2).status()).isEqualTo(COMPLETED);
    assertThat(calls).containsExactly("computed 0", "computed 1", "computed 2");
  }

  @Test
  void sleepEndsAtAnInstantOfAnEarlierStepHoweverExtreme() {
    var date =
        flow.step(
                "book",
                String.class,
                it ->
                    ""
                        + List.of(Instant.MIN, sim.instant().plusSeconds(600), Instant.MAX)
                            .get(it.data()))
            .leavingNothing();
    flow.step("pack", it -> slowly(ofMinutes(1), "packed")).leavingNothing();
    flow.sleepUntil("delivery", it -> Instant.parse(it.get(date)));
    start(3);

    assertThat(after(ofMinutes(2), 0).status()).isEqualTo(COMPLETED);
    assertThat(after(ofSeconds(460), 1).status()).isEqualTo(RUNNING);
    assertThat(after(ofSeconds(30), 1).status()).isEqualTo(COMPLETED);
    assertThat(after(ofMinutes(1), 2).note()).startsWith("waits for delivery until");
  }

  @Test
  void skippedWaitComputesNoTimeAndOnlyARequiredOneIsRefused() {
    flow.awaitOptionalUntil(
        new Signal<>("voucher", String.class), it -> sim.instant().plusSeconds(60));
    flow.await(APPROVAL, it -> ofMinutes(2 / it.data())).onlyIf(it -> it.data() > 0);
    start(3);
    SagasTest.call(sim, it -> sagas.signal("2", APPROVAL, new Decision(true)));

    assertThat(after(ofSeconds(50), 0).status()).isEqualTo(RUNNING);
    assertThat(after(ofSeconds(20), 0).status()).isEqualTo(COMPLETED);
    assertThat(after(Duration.ZERO, 2).status()).isEqualTo(COMPLETED);
    assertThat(after(ofSeconds(90), 1).status()).isEqualTo(RUNNING);
    assertThat(after(ofSeconds(30), 1).status()).isEqualTo(COMPENSATED);
  }

  @Test
  void parallelStepsOverlapAndTheSlowOneIsCompensatedAfterARefusal() {
    var stock =
        flow.step("reserve", String.class, it -> slowly(ofSeconds(30), "stock"))
            .compensatedBy((it, held) -> calls.add("release " + held.orElseThrow()));
    var score =
        flow.step(
                "score",
                Integer.class,
                it -> {
                  slowly(ofSeconds(20), "score");
                  if (it.data() == 1) {
                    throw new RejectedException("too risky");
                  }
                  return 7;
                })
            .leavingNothing();
    flow.together(stock, score);
    flow.step("ship", it -> calls.add("ship " + it.get(stock) + it.get(score))).asPivot();
    start(2);

    assertThat(after(ofSeconds(32), 0).status()).isEqualTo(COMPLETED);
    assertThat(after(Duration.ZERO, 1).status()).isEqualTo(COMPENSATED);
    assertThat(calls)
        .containsExactlyInAnyOrder(
            "score", "score", "stock", "stock", "ship stock7", "release stock");
  }

  @Test
  void stepThatReadsAResultOfItsOwnGroupFails() {
    var stock = flow.step("stock", String.class, it -> "stock").leavingNothing();
    var score =
        flow.step("score", it -> calls.add("score " + it.find(stock)))
            .retried(RetryPolicy.DEFAULT.withMaxAttempts(2), ofSeconds(1))
            .leavingNothing();
    flow.together(stock, score);
    start(1);

    assertThat(after(ofSeconds(10), 0).note()).contains("'score' reads the result of 'stock'");
    assertThat(calls).isEmpty();
  }

  @Test
  void stepsThatCannotRunTogetherAreNamed() {
    var first = flow.step("first", it -> {}).leavingNothing();
    var pause = flow.sleep("pause", ofSeconds(1));
    var last = flow.step("last", it -> {}).leavingNothing();
    start(0);

    assertThatThrownBy(() -> flow.together(first, last)).hasMessageContaining("[first, last]");
    assertThatThrownBy(() -> flow.together(first, pause).build())
        .hasMessageContaining("'pause' cannot run together");
    assertThatThrownBy(() -> flow.together(pause, last)).hasMessageContaining("in one group");
  }

  @Test
  void computationOfATimeHasTheRetryPolicyOfItsWait() {
    flow.sleep("trial", it -> null).retried(RetryPolicy.DEFAULT.withMaxAttempts(2), ofSeconds(1));
    start(1);

    var saga = after(ofSeconds(10), 0);
    assertThat(saga.status()).isEqualTo(COMPENSATED);
    assertThat(saga.note()).contains("time for trial", "attempt 2, the last");
  }

  @Test
  void compatibilityTestCoversResultsAndSignalsBeforeAnySagaHasRun(@TempDir Path folder)
      throws IOException {
    flow.step("charge", Payment.class, it -> new Payment(1)).leavingNothing().withConcurrency(2);
    flow.await(APPROVAL, ofMinutes(1));
    start(0);
    var systems = new ArrayList<ActorSystem<?>>();
    SagasTest.call(sim, it -> CompletableFuture.completedStage(systems.add(it)));

    Compatibility.check(systems.getFirst(), folder.resolve("types.txt"));

    assertThat(Files.readString(folder.resolve("types.txt"))).contains(".cents", ".isApproved");
  }
}
