package dev.troupe.transactions.typedsaga;

import static dev.troupe.transactions.saga.SagaStatus.COMPENSATED;
import static dev.troupe.transactions.saga.SagaStatus.COMPLETED;
import static dev.troupe.transactions.typedsaga.SagasTest.call;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.extension.DeadLetters;
import dev.troupe.core.extension.RejectedException;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An accepted payment is booked, refunded, or a dead letter. */
class UnusedSignalsTest extends OneNodeOfSagas {
  private static final Signal<Long> PAID = new Signal<>("paid", Long.class);

  private void book(FlowStep<Integer, Long> payment) {
    flow.step("book", it -> it.find(payment).ifPresent(cents -> calls.add("book " + cents)))
        .compensatedBy((it, none) -> {});
  }

  private void pay(int saga, long cents) {
    assertThat(call(sim, it -> sagas.signal("" + saga, PAID, cents)))
        .isEqualTo(Signal.Delivery.ACCEPTED);
  }

  private List<DeadLetters.Entry> deadLetters() {
    return ((List<?>) call(sim, it -> sagas.deadLetterQueue().list(100)))
        .stream().map(DeadLetters.Entry.class::cast).toList();
  }

  private void assertIsDeadLetter(long cents) {
    assertThat(deadLetters())
        .singleElement()
        .asString()
        .contains("0/signal-", "paid signal", "Its value: " + cents);
    assertThat(calls).isEmpty();
  }

  private void soldOut() {
    flow.sleep("delay", ofMinutes(1));
    flow.check("in stock", it -> false);
  }

  @Test
  void paymentsOfRefusedOrdersAreDeadLettersThatOutlastARestartAndCanBeDropped() {
    soldOut();
    book(flow.await(PAID, ofDays(1)));
    start(20);
    for (int saga = 0; saga < 20; saga++) {
      pay(saga, 500);
    }
    assertThat(after(ofMinutes(2), 0).status()).isEqualTo(COMPENSATED);
    SagaFlowTest.restartAfter(sim, ofSeconds(1));
    sim.runFor(ofSeconds(10));

    call(sim, it -> sagas.deadLetterQueue().retryAll());

    assertThat(deadLetters()).hasSize(20).allMatch(it -> it.toString().contains("Its value: 500"));
    for (DeadLetters.Entry entry : deadLetters()) {
      assertThat(call(sim, it -> sagas.deadLetterQueue().drop(entry.id()))).isEqualTo(true);
    }
    assertThat(deadLetters()).isEmpty();
    assertThat(calls).isEmpty();
  }

  @Test
  void reversalOfAWaitRefundsOnlyAPaymentThatHasArrived() {
    soldOut();
    book(flow.await(PAID, ofDays(1)).reversedBy((it, cents) -> calls.add("refund " + cents)));
    start(2);
    pay(0, 500);

    assertThat(after(ofMinutes(2), 0).status()).isEqualTo(COMPENSATED);
    assertThat(after(ofSeconds(1), 1).status()).isEqualTo(COMPENSATED);
    assertThat(calls).containsExactly("refund 500");
    assertThat(deadLetters()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"mail", "passing check", "refusing check", "reservation", "end of a loop"})
  void laterStepDoesNotExcuseAPayment(String next) {
    var payment = flow.await(PAID, ofDays(1));
    switch (next) {
      case "mail" -> flow.step("thank", it -> {}).leavingNothing();
      case "reservation" -> flow.step("reserve", it -> {}).compensatedBy((it, none) -> {});
      case "end of a loop" -> flow.repeatFrom(payment, it -> false);
      default -> flow.check("is enough", it -> next.equals("passing check"));
    }
    refusedShipment();
    start(1);
    pay(0, 500);

    assertThat(after(ofSeconds(5), 0).status()).isEqualTo(COMPENSATED);
    assertIsDeadLetter(500);
  }

  @Test
  void instalmentsOfAnInvoiceThatTimesOutAreADeadLetterInAFlowWithoutReversals() {
    var payment = flow.await(PAID, ofMinutes(1));
    book(payment);
    flow.repeatFrom(payment, it -> it.round() < 3);
    start(1);
    pay(0, 30);
    pay(0, 30);

    assertThat(after(ofMinutes(2), 0).status()).isEqualTo(COMPENSATED);
    assertThat(deadLetters()).singleElement().asString().contains("2 earlier rounds");
  }

  record Payment(String signalId, String status) implements Signal.Identified {}

  @Test
  void knownIdWithAnotherValueIsNotAcceptedAndIsLogged() {
    var paid = new Signal<>("payment", Payment.class);
    flow.await(paid, ofDays(1));
    start(1);
    call(sim, it -> sagas.signal("0", paid, new Payment("pay-1", "declined")));

    assertThat(call(sim, it -> sagas.signal("0", paid, new Payment("pay-1", "succeeded"))))
        .isEqualTo(Signal.Delivery.IGNORED);
    assertThat(sim.log()).anyMatch(it -> it.contains("same id, but another value"));
  }

  @Test
  void knownIdWithAnotherValueIsRejectedInAFlowWithReversalsSoThatNobodyRefundsIt() {
    flow.await(PAID, ofDays(1)).reversedBy((it, cents) -> calls.add("refund " + cents));
    start(1);
    call(sim, it -> sagas.signal("0", PAID, 500L, "pay-1"));

    assertThat(call(sim, it -> sagas.signal("0", PAID, 499L, "pay-1")))
        .asString()
        .contains("RejectedException", "same id");
    assertThat(call(sim, it -> sagas.signal("0", PAID, 500L, "pay-1")))
        .isEqualTo(Signal.Delivery.ACCEPTED);
    assertThat(call(sim, it -> sagas.signal("0", PAID, 499L, "pay-2")))
        .isEqualTo(Signal.Delivery.IGNORED);
  }

  @Test
  void paymentThatAStoppedSagaHasAcceptedIsADeadLetterWhenTheSagaIsAbandoned() {
    book(flow.await(PAID, ofDays(1)));
    start(1);
    call(sim, it -> sagas.stop("0", "the customer has called"));
    pay(0, 500);

    assertThat(call(sim, it -> sagas.deadLetterQueue().drop("0"))).isEqualTo(true);

    assertIsDeadLetter(500);
  }

  @Test
  void paymentThatACheckAndASleepHaveFollowedIsADeadLetterWhenTheSagaIsAbandoned() {
    var payment = flow.await(PAID, ofDays(1));
    flow.check("amount", it -> true);
    flow.sleep("cooling-off", it -> ofDays(14));
    book(payment);
    start(1);
    pay(0, 500);
    sim.runFor(ofSeconds(5));
    call(sim, it -> sagas.stop("0", "the customer has called"));

    assertThat(call(sim, it -> sagas.deadLetterQueue().drop("0"))).isEqualTo(true);

    assertIsDeadLetter(500);
  }

  @Test
  void paymentForAFailedShipmentIsADeadLetterWhenTheSagaIsAbandoned() {
    flow.step("confirm", it -> {}).asPivot();
    flow.await(PAID, ofDays(1));
    flow.step(
        "ship",
        it -> {
          throw new RejectedException("too heavy");
        });
    start(1);
    pay(0, 500);
    sim.runFor(ofSeconds(5));

    assertThat(call(sim, it -> sagas.deadLetterQueue().drop("0"))).isEqualTo(true);

    assertIsDeadLetter(500);
  }

  @ParameterizedTest
  @CsvSource({
    "pay-1, pay-2, IGNORED",
    "pay-1, pay-1, ACCEPTED",
    "pay-1, , ACCEPTED",
    ", pay-1, ACCEPTED",
    "troupe-17, pay-1, ACCEPTED",
    "pay-1, troupe-17, ACCEPTED"
  })
  void equalPaymentIsAnotherOneOnlyIfItsSenderHasGivenItAnotherId(
      String first, String second, Signal.Delivery expected) {
    book(flow.await(PAID, ofDays(1)));
    start(1);
    assertThat(payWithId(first)).isEqualTo(Signal.Delivery.ACCEPTED);
    assertThat(after(ofSeconds(5), 0).status()).isEqualTo(COMPLETED);
    SagaFlowTest.restartAfter(sim, ofSeconds(1));

    assertThat(payWithId(second)).isEqualTo(expected);
    assertThat(calls).containsExactly("book 500");
  }

  private Object payWithId(String id) {
    return call(
        sim, it -> id == null ? sagas.signal("0", PAID, 500L) : sagas.signal("0", PAID, 500L, id));
  }

  @ParameterizedTest
  @CsvSource({"true, false, 1", "true, true, 0", "false, false, 1"})
  void paymentBeforeARefusedPivotIsADeadLetterUnlessItsWaitLeavesNothing(
      boolean hasReversal, boolean leavesNothing, int expected) {
    var hold = flow.step("hold", it -> {});
    var wait = flow.await(PAID, ofDays(1));
    refusedShipment();
    if (hasReversal) {
      hold.reversedBy((it, none) -> {});
    } else {
      hold.compensatedBy((it, none) -> {});
    }
    if (leavesNothing) {
      wait.leavingNothing();
    }
    start(1);
    pay(0, 500);

    assertThat(after(ofSeconds(5), 0).status()).isEqualTo(COMPENSATED);
    assertThat(deadLetters()).hasSize(expected);
  }

  private void refusedShipment() {
    flow.step(
            "ship",
            it -> {
              throw new RejectedException("no carrier");
            })
        .asPivot();
  }

  @Test
  void stepThatHasSucceededDoesNotExcuseAPaymentInAFlowWithAReversal() {
    flow.await(PAID, ofDays(1));
    flow.step("reserve", it -> {}).reversedBy((it, none) -> {});
    refusedShipment();
    start(1);
    pay(0, 500);

    assertThat(after(ofSeconds(5), 0).status()).isEqualTo(COMPENSATED);
    assertIsDeadLetter(500);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void booleanBeforeARefusedPivotIsADeadLetterUnlessItIsFalse(boolean isPaid) {
    var paid = new Signal<>("is paid", Boolean.class);
    flow.await(paid, ofDays(1));
    refusedShipment();
    start(1);
    call(sim, it -> sagas.signal("0", paid, isPaid));

    assertThat(after(ofSeconds(5), 0).status()).isEqualTo(COMPENSATED);
    assertThat(deadLetters()).hasSize(isPaid ? 1 : 0);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void instalmentsThatNoReversalReachesAreADeadLetter(boolean isRefunded) {
    var payment = flow.await(PAID, ofDays(1));
    if (isRefunded) {
      payment.reversedBy((it, cents) -> calls.add("refund " + cents));
    }
    flow.step("book", it -> {}).reversedBy((it, none) -> {});
    flow.repeatFrom(payment, it -> it.round() < 3);
    refusedShipment();
    start(1);
    for (long cents = 1; cents <= 3; cents++) {
      pay(0, cents);
    }

    assertThat(after(ofSeconds(5), 0).status()).isEqualTo(COMPENSATED);
    assertThat(calls).isEqualTo(isRefunded ? List.of("refund 3") : List.of());
    assertThat(deadLetters()).hasSize(isRefunded ? 1 : 2).asString().contains("2 earlier rounds");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 70})
  void skippedWaitPassesNothingToALaterRound(int secondsBeforeTheSignal) {
    var first = flow.sleep("before", ofMinutes(1));
    book(flow.awaitOptional(PAID, ofSeconds(5)).onlyIf(it -> it.round() == 2));
    flow.sleep("after", ofMinutes(1));
    flow.repeatFrom(first, it -> it.round() < 2);
    start(1);
    sim.runFor(ofSeconds(secondsBeforeTheSignal));
    pay(0, 500);

    assertThat(after(ofMinutes(5), 0).status()).isEqualTo(COMPLETED);
    assertIsDeadLetter(500);
  }

  @Test
  void paymentAfterTheLastWaitIsADeadLetter() {
    var payment = flow.awaitOptional(PAID, ofSeconds(5));
    book(payment);
    flow.sleep("grace", ofMinutes(1));
    flow.repeatFrom(payment, it -> false);
    start(1);
    sim.runFor(ofSeconds(10));
    pay(0, 500);

    assertThat(after(ofMinutes(2), 0).status()).isEqualTo(COMPLETED);
    assertIsDeadLetter(500);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void paymentAfterTheLastWaitIsListedOnceIfTheSagaIsCompensated(boolean hasReversal) {
    var payment = flow.awaitOptional(PAID, ofSeconds(5));
    if (hasReversal) {
      payment.reversedBy((it, cents) -> calls.add("refund " + cents));
    }
    flow.sleep("grace", ofMinutes(1));
    flow.repeatFrom(payment, it -> false);
    refusedShipment();
    start(1);
    sim.runFor(ofSeconds(10));
    pay(0, 500);

    assertThat(after(ofMinutes(2), 0).status()).isEqualTo(COMPENSATED);
    assertIsDeadLetter(500);
  }

  @Test
  void paymentThatTurnsOutToBeLateIsADeadLetter() {
    flow.sleep("cooling off", ofMinutes(1));
    book(flow.awaitUntil(PAID, it -> Instant.EPOCH));
    start(1);
    pay(0, 500);

    assertThat(after(ofMinutes(2), 0).status()).isEqualTo(COMPENSATED);
    assertIsDeadLetter(500);
  }
}
