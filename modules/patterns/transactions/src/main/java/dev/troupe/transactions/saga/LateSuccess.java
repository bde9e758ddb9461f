package dev.troupe.transactions.saga;

import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.text.Texts;
import java.util.List;
import org.apiguardian.api.API;

/**
 * The success of a call that was abandoned, or whose shard did not collect it. It includes the
 * call's input, which the shard may have evicted since.
 *
 * @param startedMillis the saga's {@link StartTime}, which tells it from others with its key
 * @param action the name of the step's action, or of its compensation
 * @param earlierResults in the order of the steps; empty from a service on another node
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
