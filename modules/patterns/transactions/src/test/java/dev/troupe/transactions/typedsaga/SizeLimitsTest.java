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
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.saga.Facts;
import dev.troupe.transactions.saga.Step;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Large values and long lists, on a journal without rows. */
@Tag("sweep")
class SizeLimitsTest extends OneNodeOfSagas {
  private static final Signal<String> SIGNED = new Signal<>("signed", String.class);
  private static final String LARGE = "x".repeat(65_000);
  private static final String LEVEL_4 = "troupe.replicated-log.max-feature-level = 4";

  private static List<UUID> ids(int count) {
    return IntStream.range(0, count).mapToObj(it -> new UUID(7, it)).toList();
  }

  private void fill() {
    for (String name : List.of("a", "b", "c")) {
      flow.step(name, String.class, it -> name + LARGE).leavingNothing();
    }
  }

  @Test
  void listOf120IdsRunsAfterThePivot() {
    flow.step("charge", it -> {}).asPivot();
    flow.step("issue", it -> calls.add(it.stepId())).forEach(UUID.class, it -> ids(120));
    start(1);

    assertThat(after(ofSeconds(10), 0).status()).isEqualTo(COMPLETED);
    assertThat(calls).hasSize(120);
  }

  @Test
  void fullSagaRejectsASignalAndIsParkedByAResult() {
    fill();
    flow.await(SIGNED, ofDays(1));
    flow.step("d", String.class, it -> LARGE).asPivot();
    start(1);

    assertThat(call(sim, it -> sagas.signal("0", SIGNED, LARGE)))
        .isInstanceOf(RejectedException.class)
        .asString()
        .contains("'signed'", "196608", "id");
    assertThat(call(sim, it -> sagas.signal("0", SIGNED, "id")))
        .isEqualTo(Signal.Delivery.ACCEPTED);
    assertThat(after(ofSeconds(1), 0).status()).isEqualTo(PARKED);
    assertThat(after(ofSeconds(1), 0).note())
        .contains("'d' has succeeded", "196608")
        .endsWith("its id");
  }

  @Test
  void listThatDoesNotFitIsRefusedBeforeItsFirstElement() {
    fill();
    flow.step("issue", it -> calls.add(it.stepId()))
        .forEach(UUID.class, it -> ids(500))
        .leavingNothing();
    start(1);

    assertThat(after(ofSeconds(1), 0).status()).isEqualTo(COMPENSATED);
    assertThat(after(ofSeconds(1), 0).note()).contains("elements for issue", "196608");
    assertThat(calls).isEmpty();
  }

  @Test
  void lateSuccessOfAFullSagaIsRecordedWithoutItsResult() {
    fill();
    flow.step("charge", String.class, it -> slowly(ofMinutes(20), LARGE))
        .compensatedBy((it, id) -> {});
    start(1);
    call(sim, it -> sagas.cancel("0", "test"));

    var saga = after(ofMinutes(21), 0);
    assertThat(saga.note()).contains("'charge' has succeeded");
    assertThat(saga.steps().getLast().results().has("succeeded")).isTrue();
  }

  @Tag("slow")
  @Test
  void lateSuccessReopensTheLargestSaga() {
    flow.step("issue", String.class, it -> it.stepId() + "x".repeat(4_000))
        .forEach(UUID.class, it -> ids(1_000))
        .compensatedBy((it, id) -> {});
    flow.step("charge", String.class, it -> slowly(ofMinutes(20), LARGE))
        .compensatedBy((it, id) -> {});
    start(1);
    call(sim.runFor(ofMinutes(1)), it -> sagas.cancel("0", "test"));
    assertThat(after(ofMinutes(15), 0).status()).isEqualTo(COMPENSATED);

    SagaFlowTest.restartAfter(sim.runFor(ofMinutes(6)), ofSeconds(1));

    assertThat(after(ofSeconds(1), 0).note()).contains("'charge' has succeeded");
  }

  @Tag("slow")
  @Test
  void participantCompensatesAThousandElements() {
    participants =
        it ->
            it.participant("seats", UUID.class, Boolean.class)
                .statePer(UUID::toString, false)
                .action("take", (taken, id) -> true)
                .compensation("free", (taken, id) -> !calls.add(id + " " + taken))
                .start();
    flow.step(Step.of("seats", "take").undoneBy("free")).forEach(UUID.class, it -> ids(1_000));
    flow.check("never", it -> false);
    start(1);

    assertThat(after(ofMinutes(2), 0).status()).isEqualTo(COMPENSATED);
    assertThat(calls).isEqualTo(ids(1_000).reversed().stream().map(it -> it + " true").toList());
  }

  @Test
  void largeWaitingSagasContinueFromPagesAndSnapshots() {
    settings = "troupe.saga { shards = 1, max-resident-sagas = 2, snapshot-every = 20 }";
    var quote = flow.step("quote", String.class, it -> it.data() + LARGE).leavingNothing();
    flow.step("more", String.class, it -> it.data() % 2 == 0 ? LARGE : "").leavingNothing();
    flow.sleep("pause", ofDays(1));
    flow.step("ship", it -> calls.add(it.get(quote).replace(LARGE, ""))).asPivot();
    start(12);

    SagaFlowTest.restartAfter(sim, ofDays(2));

    assertThat(after(ofMinutes(1), 11).status()).isEqualTo(COMPLETED);
    assertThat(calls).hasSize(12).doesNotHaveDuplicates();
  }

  @Test
  void largeFinishedSagasAreReducedToTheirOutcomesEarly() {
    settings = "troupe.saga.shards = 1";
    fill();
    start(70);

    assertThat(after(ofSeconds(1), 0).status()).isEqualTo(COMPLETED);
    assertThat(after(ofSeconds(1), 0).steps().size()).isZero();
    assertThat(after(ofSeconds(1), 69).steps().size()).isEqualTo(3);
  }

  @Test
  void belowLevel5OnlyWhatThePreviousReleaseAcceptedIsStored() {
    settings = LEVEL_4;
    flow.step("quote", String.class, it -> "x".repeat(it.data() == 1 ? 4_100 : 4_080))
        .leavingNothing();
    flow.step("issue", String.class, it -> "x".repeat(500))
        .forEach(Integer.class, it -> Collections.nCopies(it.data() == 2 ? 201 : 200, 1))
        .leavingNothing();
    flow.await(SIGNED, ofDays(1));
    flow.step(Step.of("send", "mail", "send", it -> Facts.of("json", LARGE))).asPivot();
    start(3);

    assertThat(after(ofSeconds(10), 0).note()).startsWith("waits for signed");
    assertThat(after(ofSeconds(1), 1).note()).contains("4096", "feature level 5");
    assertThat(after(ofSeconds(1), 2).note()).contains("201 elements", "feature level 5");
    assertThat(call(sim, it -> sagas.signal("0", SIGNED, LARGE)))
        .isInstanceOf(UnavailableException.class);
    assertThat(call(sim, it -> sagas.startWithSignal("3", 3, SIGNED, LARGE)))
        .isInstanceOf(UnavailableException.class);
    call(sim, it -> sagas.signal("0", SIGNED, "id"));
    assertThat(after(ofSeconds(1), 0).note()).contains("could not be built", "feature level 5");
  }

  @Test
  void largeDataNeedsLevel5AndWaitsUntilTheNodeKnowsItsLevel() {
    settings = LEVEL_4;
    flow.step("nothing", it -> {}).asPivot();
    var letters = new SagaFlow<>("letter", 1, String.class);
    letters.step("send", it -> calls.add(it.data())).asPivot();
    start(0);
    assertThat(call(sim, it -> Transactions.get(it).sagas(letters).start("a", LARGE)))
        .isInstanceOf(UnavailableException.class)
        .asString()
        .contains("4096", "feature level 5");

    sim.node("n1").configure("troupe.replicated-log.max-feature-level = 5");
    SagaFlowTest.restartAfter(sim, ofSeconds(1));
    call(sim, it -> Transactions.get(it).sagas(letters).run("b", LARGE, ofMinutes(1)));

    assertThat(calls).containsExactly(LARGE);
  }
}
