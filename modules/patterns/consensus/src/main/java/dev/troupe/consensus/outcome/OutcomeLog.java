package dev.troupe.consensus.outcome;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.troupe.consensus.state.CborRecords;
import dev.troupe.core.Bytes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.apiguardian.api.API;

/** The stored records. Their names and fields must never change. */
@API(status = API.Status.INTERNAL)
public final class OutcomeLog {
  static final CborRecords RECORDS = new CborRecords(OutcomeLog.class);

  private OutcomeLog() {}

  /** A command of the log. Applying it twice does no harm, so it needs no session. */
  public sealed interface Entry {}

  /**
   * What a voter's build knows.
   *
   * @param maxVersion the highest version of the state that it reads
   * @param constants the enum constants and subtype names of its state, as JSON
   * @param digest until there is a document: a hash of the state that the voter would start it with
   */
  public record Build(
      String voter,
      List<String> commands,
      int maxVersion,
      List<String> constants,
      Optional<Long> digest)
      implements Entry {}

  /** A replica needs the whole document. */
  public record Diverged(long revision) implements Entry {}

  /**
   * A part of a serialized {@link Commit}, which may be larger than an entry.
   *
   * @param upload a random number that the parts of one commit share
   * @param revision the revision that the commit was computed from
   */
  public record Part(long upload, long revision, int number, int count, Bytes bytes)
      implements Entry {}

  /**
   * The outcome of a batch of commands.
   *
   * @param keyMillis how long idempotency keys are kept
   * @param minKeyMillis from feature level 4, how long they are kept even in a full heap
   */
  public record Commit(
      Optional<Edit> edit,
      List<Answered> replies,
      long keyMillis,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) long minKeyMillis) {

    /** Splits this commit into entries of about this size. */
    public List<Part> parts(long upload, long revision, int maxBytes) {
      byte[] all = RECORDS.bytes(this);
      int count = Math.ceilDiv(all.length, maxBytes);
      var parts = new ArrayList<Part>();
      for (int at = 0; at < all.length; at += maxBytes) {
        var bytes = new Bytes(Arrays.copyOfRange(all, at, Math.min(all.length, at + maxBytes)));
        parts.add(new Part(upload, revision, parts.size(), count, bytes));
      }
      return parts;
    }
  }

  /**
   * @param isWhole whether the delta needs no base
   */
  public record Edit(Bytes delta, boolean isWhole, long checksum) {
    public static Edit between(Bytes base, Bytes next) {
      return new Edit(
          new Bytes(Delta.between(base.array(), next.array())),
          base.length() == 0,
          checksumOf(next));
    }
  }

  /** The reply to a command, which its retries get too. */
  public record Answered(long session, long sequence, Optional<String> key, Bytes reply) {}

  static long checksumOf(Bytes document) {
    var crc = new CRC32C();
    crc.update(document.array());
    return crc.getValue();
  }
}
