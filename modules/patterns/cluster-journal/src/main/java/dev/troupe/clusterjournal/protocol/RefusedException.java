package dev.troupe.clusterjournal.protocol;

import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * A group's lasting refusal of a request. Raft's released reply has no field for a code, so the
 * code travels as a suffix of the reason, such as {@code [DAMAGED]}.
 */
@API(status = API.Status.INTERNAL)
public final class RefusedException extends IllegalArgumentException {

  /** The names are part of the wire format. */
  public enum Code {
    DAMAGED,
    EVICTED,
    NEEDS_UPGRADE,
    UNKNOWN_REQUEST,
    OTHER;

    /** Returns the reason as it is sent. */
    public String attachTo(String reason) {
      return reason + suffix();
    }

    private String suffix() {
      return " [" + name() + "]";
    }

    /** Returns the code of a received reason. */
    public static Code of(String reason) {
      return Stream.of(values())
          .filter(it -> reason.endsWith(it.suffix()))
          .findFirst()
          .orElse(OTHER);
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
