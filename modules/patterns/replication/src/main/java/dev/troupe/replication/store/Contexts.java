package dev.troupe.replication.store;

import dev.troupe.time.version.VersionVector;
import java.util.TreeMap;

/**
 * Keeps the context of a key small enough for a message. The limit applies to what clients add to a
 * context, and not to the context that a read returns, or the key would become unwritable.
 */
final class Contexts {

  /** Clients can grow a context to this size on each replica: about 400 names of usual length. */
  private static final int MAX_GROWN_BYTES = 12 * 1024;

  /** The limit for a request. It leaves room for five replicas that have grown independently. */
  static final int MAX_REQUEST_BYTES = 64 * 1024;

  /** An allowance for the counter and framing of each entry. */
  private static final int ENTRY_BYTES = 16;

  private Contexts() {}

  /** Returns the approximate size in a message. */
  static int size(VersionVector context) {
    int size = 0;
    for (String replica : context.counters().keySet()) {
      size += replica.length() + ENTRY_BYTES;
    }
    return size;
  }

  /**
   * Returns the part of a client's context that a replica applies. That is all of it, unless the
   * key's context would grow too large. Leaving a name out loses no write: at worst, a value that
   * this replica has not received yet stays as a sibling.
   */
  static VersionVector admitted(VersionVector seen, VersionVector stored) {
    if (size(stored.join(seen)) <= MAX_GROWN_BYTES) {
      return seen;
    }
    var known = new TreeMap<>(seen.counters());
    known.keySet().retainAll(stored.counters().keySet());
    return new VersionVector(known);
  }
}
