package dev.troupe.journal.store;

/**
 * A record that is still needed.
 *
 * @param offset its address in the log
 * @param length its size in bytes
 * @param relocation updates the index after the cleaner has copied it
 */
record LiveRecord(long offset, int length, Relocation relocation) {

  @FunctionalInterface
  interface Relocation {
    void movedTo(long offset, int length);
  }
}
