package dev.troupe.log.wal;

import java.io.IOException;

/** Durable data in a log is corrupt. Nothing has been truncated or changed. */
public final class CorruptLogException extends IOException {

  private static final long serialVersionUID = 1;

  private final String file;
  private final long position;

  /**
   * @param folder the log's folder
   * @param file the damaged file
   * @param position where in the file the damage begins, in bytes
   * @param damage what is wrong, and why it is known to have been durable
   */
  public CorruptLogException(String folder, String file, long position, String damage) {
    super(
        "log file %s in %s is corrupt at position %d: %s. Nothing was changed. To list what is lost, stop the node and run: troupe log verify %s. Restore the file from a backup, or rebuild this node from its peers."
            .formatted(file, folder, position, damage, folder));
    this.file = file;
    this.position = position;
  }

  /** Returns the name of the corrupt file. */
  public String file() {
    return file;
  }

  /** Returns the position in the file where the corruption starts, in bytes. */
  public long position() {
    return position;
  }
}
