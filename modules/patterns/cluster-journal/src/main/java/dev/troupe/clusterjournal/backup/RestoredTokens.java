package dev.troupe.clusterjournal.backup;

import dev.troupe.clusterjournal.protocol.Journal;
import dev.troupe.consensus.replicatedlog.raft.TokenFloor;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * Chooses the first fencing token after a restore. Two restores of one backup share no log, so only
 * two things can order them: the clock, at one token per microsecond, and a note in the folder of
 * the backups. Either suffices. Blocks on file I/O.
 */
@API(status = API.Status.INTERNAL)
public final class RestoredTokens {

  /** Allows for 2^32 tokens and 255 forced new clusters since a token was seen. */
  private static final long MARGIN = 1L << 40;

  private static final long PER_SECOND = 1_000_000;
  static final String NOTE = "restored-";

  private RestoredTokens() {}

  /**
   * @param last the highest token in the backup
   * @param backedUp the time of the backup
   * @param folder the folder of the backups; empty for a single file
   */
  public static long first(long last, Instant backedUp, Instant now, Optional<Path> folder)
      throws IOException {
    // Tokens that were ahead of the clock stay so, or a later restore could fall behind this one.
    long lead = last < at(backedUp) ? 0 : last - at(backedUp) + MARGIN;
    long token =
        now.isBefore(backedUp)
            ? Math.max(at(now), Math.max(last, Journal.FIRST_TOKEN) + MARGIN)
            : at(now) + lead;
    long noted = folder.isPresent() ? noted(folder.get()) : 0;
    token = token < noted + PER_SECOND ? noted + MARGIN : token;
    if (at(now) >= TokenFloor.MAX) {
      throw new IllegalArgumentException(
          "this node's clock says %s: correct it before a restore".formatted(now));
    }
    if (folder.isPresent()) {
      try {
        BackupFile.createPrivate(folder.get().resolve(NOTE + token));
      } catch (IOException readOnly) {
        // The clock remains.
      }
    }
    return token;
  }

  /**
   * Returns the token with which a restore would begin at this time. A journal that was restored by
   * a correct clock stays below it.
   */
  public static long at(Instant time) {
    return TokenFloor.at(time);
  }

  private static long noted(Path folder) throws IOException {
    return BackupFolder.matching(folder, NOTE + "(\\d{1,17})").stream()
        .mapToLong(it -> Long.parseLong(it.group(1)))
        .max()
        .orElse(0);
  }
}
