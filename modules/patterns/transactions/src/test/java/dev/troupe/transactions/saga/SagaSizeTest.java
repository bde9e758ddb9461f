package dev.troupe.transactions.saga;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.idempotent.RequestKey;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SagaSizeTest {
  private static final RequestKey ID = RequestKey.of("order:1");
  private static final Instant NOW = Instant.EPOCH;
  private static final Facts LARGEST = sized(Facts.MOST_BYTES);

  private static Facts sized(int bytes) {
    return Facts.of("x", "y".repeat(bytes - 1));
  }

  private static Progress started(Facts data, List<String> steps) {
    return Progress.of(new Saga.SagaStarted(ID, "order", 1, data, steps, Optional.empty(), NOW));
  }

  @Test
  void largestSagaOfThePreviousReleaseFitsBelowLevel5() {
    var steps =
        IntStream.range(0, SagaDefinition.MOST_STEPS + 200)
            .mapToObj(it -> it < 200 ? "item[" + it + "]" : "step" + it)
            .toList();
    Progress saga = started(sized(4096), steps);
    for (String step : steps) {
      assertThat(new SagaSize(false).problemOf(saga, step, sized(4096))).isEmpty();
      saga = saga.apply(new Saga.StepDone(ID, step, sized(4096), NOW));
    }
    assertThat(new SagaSize(false).problemOf(saga, steps.getLast(), sized(4097))).isPresent();
  }

  @Test
  void fullSagaTakesOnlyADuplicateOrAValueThatDoesNotCount() {
    Progress full =
        started(LARGEST, List.of("a", "b", "c", "d[0]"))
            .apply(new Saga.StepDone(ID, "a", LARGEST, NOW))
            .apply(new Saga.StepDone(ID, "b", LARGEST, NOW));

    assertThat(SagaSize.problemOfTotal(full, "b", LARGEST)).isEmpty();
    assertThat(SagaSize.problemOfTotal(full, "c", sized(256))).isEmpty();
    assertThat(SagaSize.problemOfTotal(full, "c", sized(257))).isPresent();
    assertThat(SagaSize.problemOfTotal(full, "d[0]", sized(4096))).isEmpty();
    assertThat(SagaSize.problemOfTotal(full, "d[0]", sized(4097))).isPresent();
  }

  @Test
  void startTimeMakesNoRequestUnreadableForThePreviousRelease() {
    assertThat(StartTime.addTo(sized(4090), 1).bytes()).isEqualTo(4090);
    assertThat(StartTime.addTo(sized(5000), 1).bytes()).isGreaterThan(5000);
    assertThat(StartTime.addTo(LARGEST, 1).bytes()).isEqualTo(Facts.MOST_BYTES);
  }

  @Test
  void requestKeepsItsLargeDataOnlyWhileItCanBeResent() {
    var request = new Request(ID, "stock", "take", LARGEST);
    var sent = StepProgress.pending("a", NOW).apply(new Saga.StepDecided(ID, "a", request, NOW));

    assertThat(sent.apply(new Saga.StepUnknown(ID, "a", "", true, NOW)).request())
        .contains(request);
    assertThat(
            sent.apply(new Saga.StepDone(ID, "a", Facts.NONE, NOW)).request().map(Request::facts))
        .contains(Facts.NONE);
  }

  @Test
  void lateSuccessOmitsEarlierResultsThatExceedAMessage() {
    var success =
        new LateSuccess(
            ID, 1, ID, "c", "c", CallOutcome.done(LARGEST), LARGEST, List.of(LARGEST, LARGEST));

    assertThat(success.earlierResults().size()).isZero();
  }

  @Test
  void choreographyShowsEveryStepButOnlyTheResultsThatFit() {
    var steps = Collections.nCopies(4, StepProgress.done("a", LARGEST, NOW).standing());

    assertThat(Standings.withFewerResults(LARGEST, steps))
        .extracting(it -> it.results().bytes())
        .containsExactly(65_536, 65_536, 0, 0);
  }
}
