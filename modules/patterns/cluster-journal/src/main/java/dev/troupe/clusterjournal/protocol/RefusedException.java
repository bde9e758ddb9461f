package dev.troupe.clusterjournal.protocol;

import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * A group's lasting refusal of a request. The released reply has no field for a code, so each code
 * travels as a fixed phrase in the reason. Only this class looks for those phrases.
 */
@API(status = API.Status.INTERNAL)
public final class RefusedException extends IllegalArgumentException {

  /** Nodes of commit 8d105fb8 send and expect these phrases, so they must not change. */
  public enum Code {
    DAMAGED(Journal.DAMAGED),
    EVICTED(Journal.EVICTED),
    NEEDS_UPGRADE(Journal.NEEDS_UPGRADE),
    UNKNOWN_REQUEST("is not known to this build"),
    OTHER("");

    private final String phrase;

    Code(String phrase) {
      this.phrase = phrase;
    }

    public static Code of(String reason) {
      return Stream.of(values())
          .filter(it -> it == EVICTED ? reason.equals(it.phrase) : reason.contains(it.phrase))
          .findFirst()
          .orElseThrow();
    }
  }

  public RefusedException(String reason) {
    super(reason);
  }

  public Code code() {
    return Code.of(getMessage());
  }
}
