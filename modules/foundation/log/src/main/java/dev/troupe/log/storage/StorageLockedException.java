package dev.troupe.log.storage;

import java.io.IOException;

/** The folder is locked by another owner. */
public final class StorageLockedException extends IOException {

  private static final long serialVersionUID = 1;

  /** Creates the exception for an unknown lock holder. */
  public StorageLockedException(String folder) {
    this(folder, "another process, or another owner in this one,");
  }

  /**
   * @param holder the lock holder, such as {@code process 4711}
   */
  public StorageLockedException(String folder, String holder) {
    super(
        "folder %s is locked: %s uses it. Stop the lock holder first, or give each node a folder of its own."
            .formatted(folder, holder));
  }
}
