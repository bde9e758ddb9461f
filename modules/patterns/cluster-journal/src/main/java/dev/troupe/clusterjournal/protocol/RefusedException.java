package dev.troupe.clusterjournal.protocol;

import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * A group's lasting refusal of a request. Raft's released reply has no field for a code, so the
 * code travels as a suffix of the reason, such as {@code [DAMAGED]}.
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

    /** Returns the reason as it is sent. */
    public String attachTo(String reason) {
      return reason + suffix();
    }

    private String suffix() {
      return " [" + name() + "]";
    }

    /** Returns the code of a received reason. Its wording counts only if it has no code. */
    public static Code of(String reason) {
      return Stream.of(values())
          .filter(it -> reason.endsWith(it.suffix()))
          .findFirst()
          .orElseGet(() -> ofPhrase(reason));
    }

    private static Code ofPhrase(String reason) {
      return Stream.of(values())
          .filter(it -> it == EVICTED ? reason.equals(it.phrase) : reason.contains(it.phrase))
          .findFirst()
          .orElseThrow();
    }
  }

  private final Code code;

  public RefusedException(Code code, String reason) {
    super(reason.replace(code.suffix(), ""));
    this.code = code;
  }

  public Code code() {
    return code;
  }
}
