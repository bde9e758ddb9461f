package dev.troupe.transactions.typedsaga;

import static dev.troupe.transactions.saga.SagaStatus.COMPENSATED;
import static dev.troupe.transactions.saga.SagaStatus.COMPLETED;
import static dev.troupe.transactions.saga.SagaStatus.PARKED;
import static dev.troupe.transactions.saga.SagaStatus.RUNNING;
import static dev.troupe.transactions.typedsaga.SagasTest.call;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.transactions.saga.Step;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Bugs, unstorable results and reused keys, none of which may pass for an outcome. */
class StepMistakesTest extends OneNodeOfSagas {
  private SagaParticipant<Integer, Integer> stock;
  private String text;

  private void stock(Function<Integer, String> key, BiFunction<Integer, Integer, Integer> add) {
    participants =
        it ->
            stock =
                it.participant("stock", Integer.class, Integer.class)
                    .statePer(key, 0)
                    .action("add", add)
                    .start();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void unstorableResultParksTheSagaUntilItIsResumed(boolean isNull) {
    text = isNull ? null : "x".repeat(66_000);
    flow.step("label", String.class, it -> slowly(ofSeconds(1), text)).leavingNothing();
    start(1);
    assertThat(after(ofMinutes(10), 0).note()).contains("its result cannot be stored");
    SagaFlowTest.restartAfter(sim, ofSeconds(1));
    assertThat(after(ofMinutes(1), 0).status()).isEqualTo(PARKED);
    assertThat(calls).hasSize(1);

    text = "short";
    call(sim, it -> sagas.deadLetterQueue().retry("0"));
    assertThat(after(ofSeconds(2), 0).status()).isEqualTo(COMPLETED);
  }

  @ParameterizedTest
  @ValueSource(strings = {"key", "action", "perform"})
  void bugOfAParticipantIsRetriedUntilItIsFixed(String where) {
    stock(any -> where.equals("key") ? text.strip() : "", (sum, any) -> sum + text.length());
    if (where.equals("perform")) {
      flow.run("add", it -> stock.perform(it.idempotencyKey(), "add", 1)).asPivot();
    } else {
      flow.step(Step.of("stock", "add")).asPivot();
    }
    start(1);
    assertThat(after(ofMinutes(1), 0).note()).contains("NullPointerException");
    text = "fixed";
    assertThat(after(ofMinutes(1), 0).status()).isEqualTo(COMPLETED);
  }

  @Test
  void exceptionThatAParticipantThrowsOnPurposeRefuses() {
    stock(
        any -> "",
        (sum, any) -> {
          throw any == 0
              ? new IllegalStateException("sold out")
              : new ArithmeticException("overdrawn");
        });
    flow.step(Step.of("stock", "add")).asPivot();
    start(2);
    assertThat(after(ofSeconds(1), 1).status()).isEqualTo(COMPENSATED);
    assertThat(after(ofSeconds(1), 0).status()).isEqualTo(COMPENSATED);
  }

  @Test
  void oversizedStateFailsWithoutARefusal() {
    participants =
        it ->
            it.participant("notes", Integer.class, String.class)
                .statePer(any -> "", "")
                .action("add", (note, any) -> "x".repeat(70_000))
                .start();
    flow.step(Step.of("notes", "add")).asPivot();
    start(1);
    var saga = after(ofSeconds(5), 0);
    assertThat(saga.status()).isEqualTo(RUNNING);
    assertThat(saga.note()).contains("exceeds 65536 bytes");
  }

  @Test
  void refundNeedsItsOwnKey() {
    stock(any -> "", Integer::sum);
    flow.run("take", it -> stock.perform(it.idempotencyKey(), "add", -1))
        .undoneBy(
            (it, none) ->
                stock.perform(it.data() == 0 ? it.idempotencyKey() : it.stepId(), "add", 1));
    flow.check("approved", it -> false);
    start(2);
    assertThat(after(ofSeconds(5), 0).status()).isEqualTo(COMPENSATED);
    assertThat(after(ofSeconds(5), 1).note()).contains("first used with other data");
    assertThat(call(sim, it -> stock.state(""))).isEqualTo(-1);
  }

  @Test
  void keyOfAnEvictedSagaIsRejectedWithOtherData() {
    settings = "troupe.saga { shards = 1, max-finished = 1, snapshot-every = 10 }";
    flow.check("any", it -> true);
    start(12);
    SagaFlowTest.restartAfter(sim, ofSeconds(1));
    assertThat(after(ofSeconds(1), 0).steps()).isEmpty();
    assertThat(call(sim, it -> sagas.start("0", 0))).isEqualTo(Done.done());
    assertThat(call(sim, it -> sagas.start("0", 1))).isInstanceOf(RejectedException.class);
  }

  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  record Receipt(String memo) {}

  @Test
  void resultThatReadsBackDifferentlyCompletesItsStep() {
    flow.step("charge", Receipt.class, it -> new Receipt("")).asPivot();
    start(1);
    assertThat(after(ofMinutes(1), 0).status()).isEqualTo(COMPLETED);
  }
}
