package dev.troupe.core;

/**
 * Marks messages that are sent between nodes, and events and snapshots that are persisted. They are
 * serialized as Jackson CBOR under their class name. Once a class has been persisted, its name and
 * the names and meanings of its fields must not change.
 *
 * <p>Map keys and strings may have any length. Serialization fails for a string with an unpaired
 * surrogate, so validate user input before you persist it.
 *
 * <p>As always with Pekko's Jackson serializer, an {@code OffsetDateTime} is read back in UTC.
 */
public interface Wire {

  /** Returns the object that traces and reports show: this one, or the content of an envelope. */
  default Object content() {
    return this;
  }
}
