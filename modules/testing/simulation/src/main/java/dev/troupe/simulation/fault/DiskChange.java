package dev.troupe.simulation.fault;

import org.apiguardian.api.API;

/** A one-time operation on the contents of a node's disk. */
@API(status = API.Status.INTERNAL)
public enum DiskChange implements FaultAction {
  /** Flips one bit in a file chosen at random. */
  BIT_ROT("bit-rot"),
  /** Copies all files, for a later {@link #OLD_DISK}. Replaces the node's earlier backup. */
  BACKUP("backup-disk"),
  /** Deletes all files. */
  EMPTY_DISK("empty-disk"),
  /** Replaces all files by those of the latest {@link #BACKUP}. */
  OLD_DISK("old-disk");

  private final String key;

  DiskChange(String key) {
    this.key = key;
  }

  /** Returns the name in scripts and in the trace. */
  public String key() {
    return key;
  }

  /** Returns whether the disk is swapped for another, which requires the node to be down. */
  public boolean replacesDisk() {
    return this == EMPTY_DISK || this == OLD_DISK;
  }
}
