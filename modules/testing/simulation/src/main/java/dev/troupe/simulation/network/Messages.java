package dev.troupe.simulation.network;

/** How a message passes from one node to another. */
public enum Messages {

  /**
   * Serialized and deserialized, as in production. A message for which that fails also fails the
   * run.
   */
  SERIALIZED,

  /**
   * A faster mode for large sweeps. Immutable messages are passed as they are, with their actor
   * references translated for the receiver. Records, enums, strings, numbers, times, {@code
   * Optional} and {@code List.of} lists count as immutable if their contents do. All other messages
   * are serialized. A seed has the same trace in both modes, but this one misses values that a
   * serializer would reject or change.
   */
  COPIED
}
