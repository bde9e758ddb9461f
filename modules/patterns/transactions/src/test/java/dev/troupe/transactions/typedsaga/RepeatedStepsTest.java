package dev.troupe.transactions.typedsaga;

import static dev.troupe.transactions.saga.SagaStatus.COMPENSATED;
import static dev.troupe.transactions.saga.SagaStatus.COMPLETED;
import static dev.troupe.transactions.saga.SagaStatus.PARKED;
import static dev.troupe.transactions.saga.SagaStatus.RUNNING;
import static dev.troupe.transactions.typedsaga.Signal.Delivery.ACCEPTED;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.RetryPolicy;
import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.saga.Step;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Steps for each element of a list, and steps that are repeated. */
@Tag("sweep")
class RepeatedStepsTest extends OneNodeOfSagas {
  private static final Signal<Payment> PAID = new Signal<>("paid", Payment.class);

  private static List<Integer> upTo(int count) {
    return IntStream.range(0, count).boxed().toList();
  }

  private Object signal(String value) {
    return SagasTest.call(sim, it -> sagas.signal("0", PAID, new Payment(value)));
  }

  @Test
  void elementsRunInOrderAndAreCompensatedInReverseWithTheirOwnResults() {
    flow.step(
            "reserve",
            String.class,
            it -> {
              if (it.element(String.class).equals("tent")) {
                throw new RejectedException("sold out");
              }
              return slowly(ofSeconds(10), it.idempotencyKey());
            })
        .forEach(String.class, it -> List.of("anvil", "anvil", "tent", "rope"))
        .compensatedBy((it, id) -> calls.add(it.element(String.class) + " of " + id.orElseThrow()));
    start(1);

    assertThat(after(ofMinutes(1), 0).note()).isEqualTo("reserve[2] was refused: sold out");
    assertThat(calls)
        .containsExactly(
            "order:0/1/reserve[0]",
            "order:0/1/reserve[1]",
            "anvil of order:0/1/reserve[1]",
            "anvil of order:0/1/reserve[0]");
  }

  @Test
  void listIsComputedOnceAndMayBeEmptyOrSkipped() {
    var doubled =
        flow.step("double", Integer.class, it -> 2 * it.element(Integer.class))
            .onlyIf(it -> it.data() != 1)
            .forEach(
                Integer.class,
                it -> {
                  calls.add("listed " + it.data());
                  return upTo(it.data());
                })
            .leavingNothing();
    flow.sleep("pause", ofMinutes(1));
    flow.step("report", it -> calls.add(it.data() + " " + it.getAll(doubled))).asPivot();
    start(4);
    SagaFlowTest.restartAfter(sim, ofSeconds(1));

    assertThat(after(ofMinutes(2), 3).status()).isEqualTo(COMPLETED);
    assertThat(calls)
        .containsExactlyInAnyOrder(
            "listed 0", "listed 2", "listed 3", "0 []", "1 []", "2 [0, 2]", "3 [0, 2, 4]");
  }

  @Tag("slow")
  @Test
  void participantGetsEachElementAsItsDataInEachRound() {
    participants =
        it ->
            it.participant("stock", String.class, Integer.class)
                .statePer(item -> item, 0)
                .action("take", (taken, item) -> calls.add(item + taken) ? taken + 1 : taken)
                .compensation("return", (taken, item) -> calls.add("-" + item) ? taken - 1 : taken)
                .start();
    var take =
        flow.step(Step.of("stock", "take").undoneBy("return"))
            .forEach(String.class, it -> List.of("a", "b", "a").subList(0, (int) it.round() + 1));
    flow.sleep("month", ofDays(30));
    flow.repeatFrom(take, it -> it.round() < 2);
    flow.check("never", it -> false);
    start(1);

    assertThat(after(ofDays(61), 0).status()).isEqualTo(COMPENSATED);
    assertThat(calls).containsExactly("a0", "b0", "a1", "b1", "a2", "-a", "-b", "-a");
  }

  @Test
  void tooManyElementsRefuseTheStepAndALargeResultParksIt() {
    flow.step("label", String.class, it -> "x".repeat(it.data() == 2 ? 66_000 : 1))
        .forEach(Integer.class, it -> upTo(it.data() == 1 ? 1_001 : 200))
        .leavingNothing();
    start(3);

    assertThat(after(ofMinutes(1), 0).status()).isEqualTo(COMPLETED);
    assertThat(after(ofSeconds(1), 1).note()).contains("1001 elements: use at most 1000");
    assertThat(after(ofSeconds(1), 2).status()).isEqualTo(PARKED);
  }

  @Tag("slow")
  @Test
  void eachRoundHasItsOwnKeyAndTheSagaDoesNotGrow() {
    var month = flow.sleep("month", ofDays(30));
    var charge =
        flow.step("charge", String.class, it -> slowly(ofSeconds(1), it.idempotencyKey()))
            .leavingNothing();
    flow.repeatFrom(month, it -> it.round() < 24);
    var last = flow.returns(String.class, it -> it.get(charge));
    start(1);
    assertThat(after(ofDays(365), 0).steps())
        .map(Saga.StepStanding::name)
        .containsExactly("month#13", "charge#13", "repeat:month#13", "result:");
    SagaFlowTest.restartAfter(sim, ofSeconds(1));

    assertThat(sagas.result(after(ofDays(365), 0), last)).contains("order:0/1/charge#24");
    assertThat(calls).hasSize(24).doesNotHaveDuplicates().startsWith("order:0/1/charge");
  }

  @Test
  void signalBetweenTwoWaitsCountsForTheNextRoundAndItsRetryForNone() {
    var paid = flow.awaitOptional(PAID, ofMinutes(10));
    flow.step("book", it -> slowly(ofMinutes(1), it.find(paid).map(Payment::id).orElse("nothing")))
        .leavingNothing();
    flow.repeatFrom(paid, it -> true);
    start(1);
    sim.runFor(ofSeconds(630));

    assertThat(List.of(signal("a"), signal("a"))).containsOnly(ACCEPTED);
    assertThat(signal("b").toString()).contains("its current round has another value");
    sim.runFor(ofMinutes(3));
    SagaFlowTest.restartAfter(sim, ofSeconds(1));
    assertThat(List.of(signal("a"), signal("b"))).containsOnly(ACCEPTED);
    sim.runFor(ofSeconds(30));
    assertThat(List.of(signal("c"), signal("a"))).containsOnly(ACCEPTED);
    assertThat(after(ofMinutes(5), 0).status()).isEqualTo(RUNNING);
    assertThat(calls).containsExactly("nothing", "a", "b", "c");
  }

  @Test
  void signalOfARoundThatSkipsItsWaitGivesWayToTheNextOne() {
    var work = flow.step("work", it -> slowly(ofSeconds(10), "work")).leavingNothing();
    var paid = flow.awaitOptional(PAID, ofMinutes(10)).onlyIf(it -> it.round() > 1);
    flow.step("book", it -> slowly(ofSeconds(10), it.find(paid).map(Payment::id).orElse("nothing")))
        .leavingNothing();
    flow.repeatFrom(work, it -> it.round() < 2);
    start(1);

    assertThat(List.of(signal("a"), signal("b"))).containsExactly(ACCEPTED, ACCEPTED);
    assertThat(after(ofMinutes(1), 0).status()).isEqualTo(COMPLETED);
    assertThat(calls).containsExactly("work", "nothing", "work", "b");
  }

  @Test
  void signalDuringTheLastRoundReachesTheStepsThatFollow() {
    var paid = flow.awaitOptional(PAID, ofMinutes(10));
    flow.step("remind", it -> slowly(ofMinutes(1), "reminded")).leavingNothing();
    flow.repeatFrom(paid, it -> false);
    flow.check("is paid", it -> it.find(paid).isPresent());
    start(2);
    sim.runFor(ofSeconds(630));

    assertThat(signal("late")).isEqualTo(ACCEPTED);
    assertThat(after(ofMinutes(1), 0).status()).isEqualTo(COMPLETED);
    assertThat(after(ofSeconds(1), 1).status()).isEqualTo(COMPENSATED);
  }

  @Test
  void abandonedCallThatSucceedsInALaterRoundChangesNothing() {
    settings = "troupe.calls.abandon-after = 1s";
    var charge =
        flow.step(
                "charge",
                it ->
                    slowly(
                        calls.add("call") && calls.size() == 1 ? ofMinutes(5) : ofSeconds(1),
                        "done"))
            .retried(RetryPolicy.DEFAULT, ofSeconds(10))
            .leavingNothing();
    flow.sleep("pause", ofMinutes(3));
    flow.repeatFrom(charge, it -> it.round() < 3);
    start(1);

    assertThat(after(ofMinutes(15), 0).status()).isEqualTo(COMPLETED);
    assertThat(calls).filteredOn("done"::equals).hasSize(4);
    assertThat(SagasTest.call(sim, it -> sagas.deadLetterQueue().list(10))).isEqualTo(List.of());
  }

  record Payment(String id) implements Signal.Identified {
    @Override
    public String signalId() {
      return id;
    }
  }

  record NotedPayment(String id, String note) implements Signal.Identified {
    @Override
    public String signalId() {
      return id;
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void signalThatAnotherBuildRetriesIsAcceptedAndCountsOnce(boolean repeats) {
    var first = new Signal<>("paid", Payment.class);
    var second = new Signal<>("paid", NotedPayment.class);
    var paid = flow.await(first, ofDays(1));
    flow.step("book", it -> calls.add(it.get(paid).id())).leavingNothing();
    if (repeats) {
      flow.repeatFrom(paid, it -> true);
    }
    start(1);
    SagasTest.call(sim, it -> sagas.signal("0", first, new Payment("p1")));
    sim.runFor(ofSeconds(1));

    assertThat(
            SagasTest.call(
                sim,
                it -> sagas.signal("0", second, new NotedPayment("p1", repeats ? "late" : null))))
        .isEqualTo(ACCEPTED);
    sim.runFor(ofSeconds(1));
    assertThat(calls).containsExactly("p1");
  }

  @Test
  void eachStartWithASignalCountsOnce() {
    var signal = new Signal<>("route", String[].class);
    var route = flow.await(signal, ofDays(1));
    flow.step("drive", it -> calls.add("" + List.of(it.get(route)))).leavingNothing();
    flow.repeatFrom(route, it -> true);
    start(0);
    for (var stops : List.of(List.of("a", "b"), List.of("b", "a"), List.of("a", "b"))) {
      SagasTest.call(
          sim, it -> sagas.startWithSignal("0", 0, signal, stops.toArray(String[]::new)));
    }
    sim.runFor(ofSeconds(1));

    assertThat(calls).containsExactly("[a, b]", "[b, a]", "[a, b]");
  }

  @Test
  void startWithASignalIsStoredBeforeTheWaitCanEnd() {
    var paid = flow.await(PAID, it -> ofSeconds(0));
    flow.step("ship", it -> calls.add(it.get(paid).id())).asPivot();
    start(0);

    for (int attempt = 0; attempt < 2; attempt++) {
      assertThat(
              SagasTest.call(
                  sim, it -> sagas.startWithSignal("0", 0, PAID, new Payment("webhook"))))
          .isEqualTo(ACCEPTED);
    }
    SagasTest.call(sim, it -> sagas.start("0", 0));
    var unknown = new Signal<>("other", String.class);

    assertThat(after(ofSeconds(1), 0).status()).isEqualTo(COMPLETED);
    assertThat(calls).containsExactly("webhook");
    assertThat(SagasTest.call(sim, it -> sagas.startWithSignal("1", 1, unknown, "")).toString())
        .contains("was not started: version 1 does not wait for the other signal");
  }

  @Test
  void repetitionWithoutAWaitOrWithThePivotIsInvalid() {
    flow.sleep("valid", ofDays(1));
    start(0);
    var spinning = new SagaFlow<>("spinning", 1, Integer.class);
    spinning.repeatFrom(spinning.check("poll", it -> true), it -> true);
    var committed = new SagaFlow<>("committed", 1, Integer.class);
    var month = committed.sleep("month", ofDays(30));
    committed.step("charge", it -> {}).asPivot();
    committed.repeatFrom(month, it -> true);

    assertThatThrownBy(spinning::build).hasMessageContaining("include a sleep");
    assertThatThrownBy(committed::build).hasMessageContaining("put the pivot before or after it");
    assertThatThrownBy(() -> committed.repeatFrom(month, it -> true))
        .hasMessageContaining("begin after the previous repetition");
  }
}
