package dev.troupe.transactions.saga;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.troupe.transactions.saga.Saga.CompensationDecided;
import dev.troupe.transactions.saga.Saga.CompensationDone;
import dev.troupe.transactions.saga.Saga.CompensationFailed;
import dev.troupe.transactions.saga.Saga.StepDecided;
import dev.troupe.transactions.saga.Saga.StepDone;
import dev.troupe.transactions.saga.Saga.StepEvent;
import dev.troupe.transactions.saga.Saga.StepRefused;
import dev.troupe.transactions.saga.Saga.StepRetried;
import dev.troupe.transactions.saga.Saga.StepStanding;
import dev.troupe.transactions.saga.Saga.StepUnknown;
import java.time.Instant;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * The state of one step, computed from its events. A stored format.
 *
 * @param request the latest request
 * @param attempts made for that request
 * @param keyLives whether that request can still arrive and take effect. While a compensation is in
 *     flight, false means that the action has succeeded meanwhile
 * @param results of the action
 * @param hadSucceeded whether the action had succeeded without a result when its compensation
 *     failed
 */
@API(status = API.Status.INTERNAL)
public record StepProgress(
    String name,
    StepStatus status,
    Optional<Request> request,
    int attempts,
    boolean keyLives,
    Facts results,
    String note,
    Instant since,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean hadSucceeded) {

  /** The note of a step in the dead letter of a {@link LateSuccess}. A stored value. */
  static final String SAGA_IS_GONE = "its success arrived when its saga could not be reopened";

  static StepProgress pending(String name, Instant since) {
    return new StepProgress(
        name, StepStatus.PENDING, Optional.empty(), 0, false, Facts.NONE, "", since, false);
  }

  static StepProgress done(String name, Facts results, Instant since) {
    return pending(name, since).answered(StepStatus.DONE, false, results, "", since);
  }

  /** Returns whether the action was refused or has an unknown outcome. */
  boolean failed() {
    return status == StepStatus.REFUSED || status == StepStatus.UNKNOWN;
  }

  /**
   * Returns whether the action was requested, and is not known to have succeeded. A success clears
   * the note, which only a failed compensation overwrites.
   */
  boolean lacksSuccess() {
    return switch (status) {
      case PENDING, DONE -> false;
      case DOING, REFUSED -> true;
      case UNKNOWN -> !hadSucceeded && results.equals(Facts.NONE);
      case COMPENSATING, COMPENSATED, COMPENSATION_FAILED ->
          !hadSucceeded && results.equals(Facts.NONE) && !note.isEmpty();
    };
  }

  /** Returns whether the request timed out, so that a late reply can still arrive. */
  boolean open() {
    return keyLives && (status == StepStatus.UNKNOWN || status == StepStatus.COMPENSATION_FAILED);
  }

  /** Returns whether it has succeeded after its refusal or compensation, and awaits an operator. */
  boolean isLate() {
    return status == StepStatus.DONE && !note.isEmpty();
  }

  /** Returns whether it has succeeded during its compensation, which continues unchanged. */
  boolean isLateWhileCompensating() {
    return status == StepStatus.COMPENSATING && !keyLives;
  }

  /** Returns the results that requests may use. One that is in flight must not change. */
  Facts usableResults() {
    return isLateWhileCompensating() ? Facts.NONE : results;
  }

  /** Applies an event while the saga is compensating. */
  StepProgress applyBackward(StepEvent event) {
    return switch (event) {
      case CompensationDone it when isLateWhileCompensating() || isLate() ->
          late(results, "during its compensation, which succeeded", it);
      case CompensationFailed it when isLateWhileCompensating() ->
          late(results, "during its compensation, which " + ending(it.keyLives()), it);
      case StepDone it when note.equals(SAGA_IS_GONE) ->
          answered(StepStatus.DONE, false, it.results(), note, it.at());
      case StepDone it ->
          switch (status) {
            case COMPENSATING -> answered(status, false, it.results(), note, it.at());
            case COMPENSATED -> late(it.results(), "after its compensation", it);
            case COMPENSATION_FAILED ->
                late(it.results(), "after its compensation, which " + ending(keyLives), it);
            case REFUSED -> late(it.results(), "after its retry was refused", it);
            case PENDING, DOING, DONE, UNKNOWN -> apply(it);
          };
      default -> apply(event);
    };
  }

  private static String ending(boolean isUnknown) {
    return isUnknown ? "has an unknown outcome and may still succeed" : "was refused";
  }

  private StepProgress late(Facts result, String when, StepEvent event) {
    return answered(StepStatus.DONE, false, result, "its success arrived " + when, event.at());
  }

  /** Returns when the step stops waiting; empty unless it sleeps or waits for a signal. */
  Optional<Instant> waitsUntil() {
    return status.inFlight() ? request.flatMap(Request::waitsUntil) : Optional.empty();
  }

  StepProgress apply(StepEvent event) {
    Instant at = event.at();
    return switch (event) {
      case StepDecided e -> asked(StepStatus.DOING, Optional.of(e.request()), 1, at);
      case CompensationDecided e -> asked(StepStatus.COMPENSATING, Optional.of(e.request()), 1, at);
      case StepRetried e ->
          new StepProgress(
              name, status, request, e.attempt(), keyLives, results, note, at, hadSucceeded);
      case StepDone e -> answered(StepStatus.DONE, false, e.results(), "", at);
      case StepRefused e -> answered(StepStatus.REFUSED, false, results, e.reason(), at);
      case StepUnknown e -> answered(StepStatus.UNKNOWN, e.keyLives(), results, e.reason(), at);
      case CompensationDone e -> answered(StepStatus.COMPENSATED, false, results, note, at);
      case CompensationFailed e ->
          new StepProgress(
              name,
              StepStatus.COMPENSATION_FAILED,
              request,
              attempts,
              e.keyLives(),
              results,
              e.reason(),
              at,
              results.equals(Facts.NONE) && !lacksSuccess());
    };
  }

  /**
   * Prepares a failed step for another try. A request that can still take effect keeps its key, or
   * it could be performed twice, or performed after its successor was refused. Any other request is
   * built again.
   */
  StepProgress again(Instant at) {
    boolean undoing = status == StepStatus.COMPENSATION_FAILED;
    if (keyLives) {
      return asked(undoing ? StepStatus.COMPENSATING : StepStatus.DOING, request, 1, at);
    }
    return answered(undoing ? StepStatus.UNKNOWN : StepStatus.PENDING, false, results, note, at);
  }

  /** A request that is never resent needs no copy of the data. */
  StepProgress withoutData() {
    var empty =
        request.map(
            it ->
                it.waitsUntil().isPresent()
                    ? it
                    : new Request(it.key(), it.participant(), it.what(), Facts.NONE));
    return new StepProgress(
        name, status, empty, attempts, keyLives, results, note, since, hadSucceeded);
  }

  private StepProgress asked(StepStatus next, Optional<Request> what, int attempt, Instant at) {
    return new StepProgress(name, next, what, attempt, true, results, note, at, hadSucceeded);
  }

  private StepProgress answered(
      StepStatus next, boolean lives, Facts said, String why, Instant at) {
    var step = new StepProgress(name, next, request, attempts, lives, said, why, at, hadSucceeded);
    // Snapshots and pages would hold a copy of large data for each step.
    boolean isSettled = !lives && !next.inFlight();
    return isSettled && request.filter(it -> SagaSize.isLarge(it.facts())).isPresent()
        ? step.withoutData()
        : step;
  }

  StepStanding standing() {
    String participant = request.map(Request::participant).orElse("");
    return new StepStanding(name, participant, status, attempts, since, note, results);
  }
}
