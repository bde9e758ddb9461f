package dev.troupe.checkers.history;

import java.io.IOException;

/** The text of a history in one of the formats, while it is read. */
interface Source {

  /**
   * Reads all of it.
   *
   * @throws HistoryException for what is no history, on {@link #line}
   */
  void read(Gathering into) throws IOException;

  /** The line on which the last operation began, from 1. */
  int line();

  /** Whether reading failed since the text ends in the middle of an operation. */
  boolean isCut() throws IOException;
}
