package dev.troupe.transactions.saga;

import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.text.Texts;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * The success of a call that was abandoned, or whose shard did not collect it. It includes the
 * call's input, which the shard may have evicted since.
 *
 * @param startedMillis the saga's {@link StartTime}, which tells it from others with its key
 * @param action the name of the step's action, or of its compensation
 * @param earlierResults in the order of the steps; empty from a service on another node, and if
 *     they would make the saga or this message too large
 */
@API(status = API.Status.INTERNAL)
public record LateSuccess(
    RequestKey saga,
    long startedMillis,
    RequestKey request,
    String step,
    String action,
    CallOutcome outcome,
    Facts data,
    List<Facts> earlierResults) {

  public LateSuccess {
    int bytes = data.bytes() + outcome.result().bytes();
    for (Facts result : earlierResults) {
      bytes += SagaSize.inMessage(result);
    }
    earlierResults = bytes <= SagaSize.MAX_BYTES ? earlierResults : List.of();
  }

  /** Returns this success without its result, if that may not be stored. */
  LateSuccess storableIn(Optional<Progress> resident, SagaSize sizes) {
    CallOutcome checked =
        (resident.isPresent()
                ? sizes.problemOf(resident.get(), step, result())
                : sizes.problemOfLevel(result()))
            .map(it -> CallOutcome.unstorable(step, it))
            .orElse(outcome);
    return new LateSuccess(
        saga, startedMillis, request, step, action, checked, data, earlierResults);
  }

  /** Returns the id under which it is parked if its saga has expired, and the key is free again. */
  public RequestKey deadLetterId() {
    String suffix = "/late-" + startedMillis;
    return RequestKey.of(Texts.cut(saga.client(), Saga.LONGEST_CLIENT - suffix.length()) + suffix);
  }

  /** Returns the result; empty if the step has none, or it cannot be stored. */
  Facts result() {
    return outcome.result();
  }

  boolean belongsTo(Saga.Standing candidate) {
    return startedMillis == StartTime.UNKNOWN
        || startedMillis == candidate.started().toEpochMilli();
  }
}
