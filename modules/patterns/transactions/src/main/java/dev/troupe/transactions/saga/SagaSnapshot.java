package dev.troupe.transactions.saga;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.troupe.core.Wire;
import dev.troupe.core.codec.RequestDigest;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.idempotent.Sessions;
import java.util.List;
import org.apiguardian.api.API;

/**
 * The snapshot of a shard.
 *
 * @param sequence the last sequence number used in a request key
 * @param ended the ids of the finished sagas, in the order in which they finished
 * @param starts the cached replies to starts: the version of each saga
 * @param outcomes one for each of the first {@code startFloors}; earlier builds ignore them
 * @param running version 0.5 ignores and omits them, so the TTL of its outcomes starts again
 */
@API(status = API.Status.INTERNAL)
public record SagaSnapshot(
    long sequence,
    List<Progress> sagas,
    List<RequestKey> ended,
    List<Sessions.Entry<Integer>> starts,
    List<RequestKey> startFloors,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Outcome> outcomes,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<RunningTime.Period> running)
    implements Wire {

  /**
   * What remains of a finished saga, with its times in epoch milliseconds.
   *
   * @param status null if an earlier build kept only the key
   * @param result the JSON of a flow's result, or null
   * @param data an {@link EarlierDataDigest}
   * @param digest of its data, or null. Version 0.5 ignores and omits it
   */
  record Outcome(
      int version,
      SagaStatus status,
      String note,
      long started,
      long finished,
      @JsonInclude(JsonInclude.Include.NON_NULL) String result,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) long data,
      @JsonInclude(JsonInclude.Include.NON_NULL) RequestDigest digest) {
    Outcome {
      note = note.isEmpty() ? "" : note; // one instance for all
    }

    /** Returns its size, in entries without a result. */
    int weight() {
      return 1 + (result == null ? 0 : result.length() / 200);
    }
  }

  public SagaSnapshot {
    outcomes = outcomes == null ? List.of() : outcomes;
    running = running == null ? List.of() : running;
  }
}
