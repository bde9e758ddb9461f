package dev.troupe.log.wal;

import java.io.IOException;

/**
 * An earlier write or fsync failed, so the log no longer knows what is on disk and refuses all
 * operations. Stop the process, check the disk, and reopen the log.
 *
 * <p>The outcome of the failed commit is unknown: reopening may or may not find its records.
 */
public final class PoisonedLogException extends IOException {

  private static final long serialVersionUID = 1;

  public PoisonedLogException(String folder, Throwable cause) {
    super(
        "the log in "
            + folder
            + " has failed and takes nothing more ("
            + cause
            + "): check the disk and its free space, then restart",
        cause);
  }
}
