package dev.troupe.consensus.replicatedlog;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.troupe.core.Bytes;
import org.apiguardian.api.API;

/**
 * A log entry.
 *
 * @param index starts at 1 and has no gaps
 * @param term the term of the leader that appended it
 * @param moment the {@code GroupTime} at which it was appended, or 0 if it has no timestamp
 */
@API(status = API.Status.INTERNAL)
public record Entry(long index, long term, Payload payload, long moment) {

  /** Creates an entry without a timestamp. */
  public Entry(long index, long term, Payload payload) {
    this(index, term, payload, 0);
  }

  /** The content of an entry. */
  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "is")
  @JsonSubTypes({
    @JsonSubTypes.Type(value = Blank.class, name = "blank"),
    @JsonSubTypes.Type(value = NewSession.class, name = "session"),
    @JsonSubTypes.Type(value = Command.class, name = "command"),
    @JsonSubTypes.Type(value = NewMembers.class, name = "members")
  })
  public sealed interface Payload {}

  /**
   * A no-op. Each leader appends one first, because earlier entries commit only with an entry of
   * its own term (Raft §5.4.2, §8). Later ones advance the group time or serve as a barrier.
   */
  public record Blank() implements Payload {}

  /** Opens a client session, whose id is the index of this entry. */
  public record NewSession() implements Payload {}

  /** A command for the state machine, applied once for each session and sequence number. */
  public record Command(long session, long sequence, Bytes bytes) implements Payload {}

  /**
   * A configuration. It takes effect when it is appended, not when it is committed (thesis §4.1).
   */
  public record NewMembers(Members members) implements Payload {}

  /** The approximate size in memory, on disk and on the wire. */
  public int bytes() {
    return bytes(payload);
  }

  public static int bytes(Payload payload) {
    return payload instanceof Command command ? 64 + command.bytes().length() : 64;
  }
}
