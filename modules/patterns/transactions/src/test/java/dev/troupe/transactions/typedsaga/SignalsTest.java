package dev.troupe.transactions.typedsaga;

import static dev.troupe.transactions.saga.SagaStatus.COMPENSATED;
import static dev.troupe.transactions.saga.SagaStatus.COMPLETED;
import static dev.troupe.transactions.saga.SagaStatus.PARKED;
import static dev.troupe.transactions.typedsaga.Signal.Delivery.ACCEPTED;
import static dev.troupe.transactions.typedsaga.Signal.Delivery.IGNORED;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When a signal counts, how often, and in which order. */
class SignalsTest extends OneNodeOfSagas {
  private static final Signal<Integer> PAID = new Signal<>("paid", Integer.class);

  private Object signal(int value) {
    return SagasTest.call(sim, it -> sagas.signal("0", PAID, value));
  }

  @Test
  void equalSignalsCountInEachRoundAndAreIgnoredAfterTheLast() {
    var paid = flow.await(PAID, ofDays(1));
    flow.step("book", it -> slowly(ofSeconds(3), "" + it.get(paid))).leavingNothing();
    flow.repeatFrom(paid, it -> it.round() < 2);
    start(1);

    assertThat(List.of(signal(50), signal(50), signal(50)))
        .containsExactly(ACCEPTED, ACCEPTED, IGNORED);
    assertThat(calls).containsExactly("50", "50");
  }

  @Test
  void burstOfSignalsKeepsItsOrderAtTheSpeedOfTheLoop() {
    var paid = flow.await(PAID, ofDays(1));
    flow.step("book", it -> slowly(ofMillis(20), "" + it.get(paid))).leavingNothing();
    flow.repeatFrom(paid, it -> true);
    start(1);
    var values = IntStream.range(0, 30).boxed().toList();
    sim.node("n1").call("burst", system -> values.forEach(it -> sagas.signal("0", PAID, it)));
    sim.runFor(ofSeconds(3));

    assertThat(calls).map(Integer::valueOf).isEqualTo(values);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void lateSignalAfterThePivotContinuesItsParkedSaga(boolean repeats) {
    flow.step("send", it -> {}).asPivot();
    var paid = flow.awaitUntil(PAID, it -> sim.instant().plusSeconds(60));
    flow.step("book", it -> calls.add("" + it.get(paid)));
    if (repeats) {
      flow.repeatFrom(paid, it -> false);
    }
    start(1);
    assertThat(after(ofMinutes(3), 0).status()).isEqualTo(PARKED);

    assertThat(signal(70)).isEqualTo(ACCEPTED);
    assertThat(after(ofSeconds(1), 0).status()).isEqualTo(COMPLETED);
    assertThat(calls).containsExactly("70");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void signalBehindASlowStepCountsOnlyIfItCameBeforeItsInstant(boolean isLate) {
    var due = new ArrayList<Instant>();
    flow.step("mail", it -> slowly(ofSeconds(90), "offer")).leavingNothing();
    flow.awaitUntil(PAID, it -> due.getFirst());
    start(1);
    due.add(sim.instant().plusSeconds(30));
    sim.runFor(ofSeconds(isLate ? 60 : 10));
    signal(1);

    assertThat(after(ofMinutes(2), 0).status()).isEqualTo(isLate ? COMPENSATED : COMPLETED);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void signalWithoutItsVersionIsStoredAndCountsOnlyIfItCameInTime(boolean isLate) {
    flow.await(PAID, ofMinutes(1));
    start(1);
    var next = new SagaFlow<>("order", 2, Integer.class);
    next.await(PAID, ofMinutes(1));
    participants = it -> it.sagas(next); // The first registration of a name counts.
    SagaFlowTest.restartAfter(sim, ofSeconds(isLate ? 90 : 10));
    assertThat(signal(1)).isEqualTo(ACCEPTED);
    assertThat(after(ofSeconds(1), 0).note()).contains("version 1");
    participants = it -> {};
    SagaFlowTest.restartAfter(sim, ofMinutes(2));

    assertThat(after(ofSeconds(1), 0).status()).isEqualTo(isLate ? COMPENSATED : COMPLETED);
  }

  @Test
  void signalWithTheIdOfAnEarlierOneIsADuplicate() {
    var paid = flow.await(PAID, ofDays(1));
    flow.step("book", it -> calls.add("" + it.get(paid))).leavingNothing();
    flow.repeatFrom(paid, it -> true);
    start(1);
    for (String event : List.of("e1", "e2", "e1")) {
      assertThat(SagasTest.call(sim, it -> sagas.signal("0", PAID, 50, event))).isEqualTo(ACCEPTED);
      assertThat(SagasTest.call(sim, it -> sagas.startWithSignal("0", 0, PAID, 50, event)))
          .isEqualTo(ACCEPTED);
    }
    sim.runFor(ofSeconds(1));

    assertThat(calls).containsExactly("50", "50");
  }

  @Test
  void signalsThatWaitForTheirRoundsCountByTheTimeOfTheirCalls() {
    var ends = new ArrayList<Instant>();
    flow.step("open", it -> ends.add(sim.instant().plusSeconds(3))).leavingNothing();
    var bid = flow.awaitUntil(PAID, it -> ends.getFirst());
    flow.step("record", it -> slowly(ofSeconds(5), "" + it.get(bid))).leavingNothing();
    flow.repeatFrom(bid, it -> it.round() < 3);
    start(1);
    sim.node("n1")
        .call("bids", system -> List.of(1, 2, 3).forEach(it -> sagas.signal("0", PAID, it)));

    assertThat(after(ofMinutes(1), 0).status()).isEqualTo(COMPLETED);
    assertThat(calls).containsExactly("1", "2", "3");
  }
}
