package dev.troupe.journal;

import java.io.IOException;

/** An event was not written because the disk is full. Writes resume when space is freed. */
public final class DiskFullException extends IOException {

  private static final long serialVersionUID = 1;

  DiskFullException() {
    super(
        "the disk is full, and nothing was written. Free some space, which needs no restart, or lower troupe.journal.reserve");
  }
}
