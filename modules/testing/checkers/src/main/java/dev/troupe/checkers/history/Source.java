package dev.troupe.checkers.history;

import java.io.IOException;

/** A reader for one of the history formats. */
interface Source {

  /**
   * Reads all operations.
   *
   * @throws HistoryException if the text is malformed at {@link #line}
   */
  void read(HistoryBuilder into) throws IOException;

  /** Returns the line on which the last operation began, from 1. */
  int line();

  /** Returns whether reading failed because the text ends in the middle of an operation. */
  boolean isCut() throws IOException;
}
