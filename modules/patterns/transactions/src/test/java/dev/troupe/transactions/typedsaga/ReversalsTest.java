package dev.troupe.transactions.typedsaga;

import static dev.troupe.transactions.saga.SagaStatus.COMPENSATED;
import static dev.troupe.transactions.saga.SagaStatus.COMPLETED;
import static dev.troupe.transactions.saga.SagaStatus.PARKED;
import static dev.troupe.transactions.typedsaga.SagasTest.call;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.RetryPolicy;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A debit at a bank that deduplicates by key, and cannot cancel one. */
class ReversalsTest extends OneNodeOfSagas {
  private final Map<String, Integer> bookings = new TreeMap<>();
  private int opening = 100;
  private boolean isDown;
  private boolean losesReply;
  private boolean refusesConclusively;

  private int balance() {
    return opening + bookings.values().stream().mapToInt(it -> it).sum();
  }

  private String post(String key, int cents) throws IOException {
    if (isDown) {
      throw new IOException("connection refused");
    } else if (!bookings.containsKey(key) && balance() + cents < 0) {
      throw refusesConclusively
          ? RejectedException.conclusive("no funds")
          : new RejectedException("no funds");
    }
    bookings.putIfAbsent(key, cents);
    if (losesReply) {
      losesReply = false;
      isDown = true;
      throw new IOException("read timed out");
    }
    return "booking";
  }

  private FlowStep<Integer, String> debit() {
    return flow.step("debit", String.class, it -> post(it.idempotencyKey(), -70))
        .reversedBy((it, booking) -> calls.add(booking + " of " + post(it.idempotencyKey(), 70)));
  }

  private void endOutage() {
    sim.runFor(ofSeconds(10));
    isDown = false;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void stepIsRetriedAfterACancellationOrTheDeadlineAndThenReversed(boolean cancels) {
    losesReply = true;
    debit();
    flow.deadline(cancels ? ofDays(1) : ofSeconds(5));
    start(1);
    if (cancels) {
      assertThat(call(sim, it -> sagas.cancel("0", "too slow"))).isEqualTo(true);
    }
    endOutage();

    assertThat(after(ofMinutes(1), 0).status()).isEqualTo(COMPENSATED);
    assertThat(calls).containsExactly("booking of booking");
    assertThat(balance()).isEqualTo(100);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void refusalAfterAnOutageIsNeverCredited(boolean isConclusive) {
    opening = 10;
    isDown = true;
    refusesConclusively = isConclusive;
    debit();
    start(1);
    endOutage();

    assertThat(after(ofMinutes(1), 0).status()).isEqualTo(isConclusive ? COMPENSATED : PARKED);
    assertThat(balance()).isEqualTo(10);
  }

  @Test
  void explicitLimitParksTheSagaAndResumingCallsTheStepAgain() {
    losesReply = true;
    debit().retried(RetryPolicy.DEFAULT.withMaxAttempts(2), ofSeconds(5));
    start(1);
    endOutage();
    assertThat(after(ofMinutes(1), 0).status()).isEqualTo(PARKED);

    call(sim, it -> sagas.deadLetterQueue().retry("0"));

    assertThat(after(ofMinutes(1), 0).status()).isEqualTo(COMPLETED);
    assertThat(balance()).isEqualTo(30);
  }

  @Test
  void cancellationOfASagaThatAnOutageHasParkedCountsWhenItIsResumed() {
    losesReply = true;
    debit().retried(RetryPolicy.DEFAULT.withMaxAttempts(2), ofSeconds(5));
    flow.step("ship", it -> calls.add("ship")).asPivot();
    start(1);
    endOutage();
    assertThat(after(ofMinutes(1), 0).status()).isEqualTo(PARKED);

    assertThat(call(sim, it -> sagas.cancel("0", "too slow"))).isEqualTo(true);
    assertThat(call(sim, it -> sagas.cancel("0", "asked again"))).isEqualTo(true);
    assertThat(after(ofMinutes(1), 0).note()).contains("too slow", "debit may have been done");
    call(sim, it -> sagas.deadLetterQueue().retryAll());

    assertThat(after(ofMinutes(1), 0).status()).isEqualTo(COMPENSATED);
    assertThat(calls).containsExactly("booking of booking");
    assertThat(balance()).isEqualTo(100);
  }

  @Test
  void reversalGetsTheResultThatAnOperatorHasSettled() {
    losesReply = true;
    debit().retried(RetryPolicy.DEFAULT.withMaxAttempts(4), ofSeconds(5));
    start(1);
    call(sim, it -> sagas.cancel("0", "too slow"));
    assertThat(after(ofMinutes(1), 0).status()).isEqualTo(PARKED);

    call(sim, it -> sagas.settleAsDone("0", "debit", "seen at the bank", "statement"));
    call(sim, it -> sagas.deadLetterQueue().retry("0"));
    sim.runFor(ofMinutes(1)); // The reversal outlasts the step's four attempts.
    endOutage();

    assertThat(after(ofMinutes(2), 0).status()).isEqualTo(COMPENSATED);
    assertThat(calls).containsExactly("statement of booking");
    assertThat(balance()).isEqualTo(100);
  }

  @Test
  void compensationThatAnEarlierBuildHasRequestedReversesNoUnknownStep() {
    var earlier = new SagaFlow<>("transfer", 1, Integer.class);
    earlier
        .step("debit", String.class, it -> post(it.idempotencyKey(), -70))
        .compensatedBy((it, booking) -> post("cancel", 0));
    var later = new SagaFlow<>("transfer", 1, Integer.class);
    later
        .step("debit", String.class, it -> post(it.idempotencyKey(), -70))
        .reversedBy((it, booking) -> post(it.idempotencyKey(), 70));
    var transfers = new ArrayList<Sagas<Integer>>();
    participants = it -> transfers.add(it.sagas(transfers.isEmpty() ? earlier : later));
    debit();
    isDown = true;
    start(0);
    call(sim, it -> transfers.getLast().start("t", 0));
    sim.runFor(ofSeconds(2));
    call(sim, it -> transfers.getLast().cancel("t", "too slow"));
    sim.runFor(ofSeconds(5));

    isDown = false;
    SagaFlowTest.restartAfter(sim, ofSeconds(1));

    assertThat(
            call(
                sim.runFor(ofMinutes(1)),
                it -> transfers.getLast().find("t").thenApply(saga -> saga.orElseThrow().status())))
        .isEqualTo(PARKED);
    assertThat(bookings).isEmpty();
  }

  @Test
  void cancellationOfASagaWhoseReversalWasRefusedReturnsFalse() {
    flow.step("charge", it -> {})
        .reversedBy(
            (it, none) -> {
              throw new RejectedException("disputed");
            });
    flow.check("in stock", it -> false);
    start(1);
    assertThat(after(ofSeconds(5), 0).status()).isEqualTo(PARKED);

    assertThat(call(sim, it -> sagas.cancel("0", "asked"))).isEqualTo(false);
  }
}
