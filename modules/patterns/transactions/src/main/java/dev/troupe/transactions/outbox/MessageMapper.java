package dev.troupe.transactions.outbox;

import dev.troupe.core.extension.Callbacks;
import dev.troupe.journal.EventCodec;
import dev.troupe.text.Texts;
import dev.troupe.transactions.offsets.Envelopes;
import dev.troupe.transactions.offsets.Offsets;
import dev.troupe.transactions.offsets.UnreadableEvents;
import dev.troupe.transactions.outbox.OutboxState.Unmapped;
import java.time.Instant;
import java.util.Base64;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.Serializers;

/**
 * Maps events to messages.
 *
 * @param mayBlock whether the functions are the application's, so that only {@link Mappings} may
 *     call them
 */
record MessageMapper(
    Function<EventEnvelope, String> lane,
    Function<EventEnvelope, Optional<String>> payload,
    boolean mayBlock,
    Serialization serialization) {
  static final Function<EventEnvelope, String> NO_LANES = event -> "";

  boolean hasLanes() {
    return lane != NO_LANES;
  }

  /** Returns the event's payload, or empty if the application skips it. */
  Optional<String> map(EventEnvelope event) {
    return Objects.requireNonNull(
            payload.apply(UnreadableEvents.requireReadable(event)), "it returned null")
        .map(text -> Texts.whole("payload", text));
  }

  /**
   * Returns the item for an envelope, unless it is skipped. It stays unmapped if the payload
   * function may block, or fails.
   */
  Optional<Backlog.Item> item(EventEnvelope event, String key, Backlog.Position position) {
    var placeholder =
        new QueuedMessage(
            key,
            event.sequenceNr(),
            "",
            Instant.ofEpochMilli(event.timestamp()),
            position.cursor().parts() - 1);
    var item = new Backlog.Item(placeholder, Optional.of(position));
    item.unmapped = Optional.of(event);
    return mayBlock
        ? Optional.of(item)
        : Callbacks.call(() -> map(event).map(item::mappedTo), e -> Optional.of(item));
  }

  /** An event for which the lane function fails is in the default lane. */
  String key(EventEnvelope event) {
    return Callbacks.call(
        () -> {
          String name = Texts.whole("lane", lane.apply(event));
          return name.isEmpty() ? event.persistenceId() : event.persistenceId() + ":" + name;
        },
        e -> event.persistenceId());
  }

  /** Copies an event that could not be mapped, because the journal may delete the original. */
  Unmapped store(QueuedMessage placeholder, EventEnvelope event) {
    int serializerId = 0;
    String manifest = "";
    String bytes = "";
    try {
      var serializer = serialization.findSerializerFor(event.event());
      bytes = Base64.getEncoder().encodeToString(serialization.serialize(event.event()).get());
      manifest = Serializers.manifestFor(serializer, event.event());
      serializerId = serializer.identifier();
    } catch (Exception e) {
      // An event adapter produced a type without a serializer: restore() reports that.
    }
    String offset = Offsets.text(event.offset());
    return new Unmapped(placeholder, event.persistenceId(), offset, serializerId, manifest, bytes);
  }

  /** Deserializes an unreadable event again, because a serializer may depend on a service. */
  EventEnvelope reread(EventEnvelope it) {
    if (!(it.event() instanceof EventCodec.Unreadable unreadable)) {
      return it;
    }
    var read =
        new EventCodec(serialization.system())
            .decodeOfAnyBuild(it.persistenceId(), it.sequenceNr(), unreadable.encoded());
    return Envelopes.of(read, it.offset(), it.timestamp());
  }

  /** Deserializes a stored copy of an event. */
  EventEnvelope restore(Unmapped stored) {
    QueuedMessage placeholder = stored.placeholder();
    byte[] bytes = Base64.getDecoder().decode(stored.bytes());
    var event = serialization.deserialize(bytes, stored.serializerId(), stored.manifest());
    if (event.isFailure()) {
      throw UnreadableEvents.failure(event.failed().get());
    }
    return new EventEnvelope(
        Offsets.parse(stored.offset()),
        stored.persistenceId(),
        placeholder.sequence(),
        event.get(),
        placeholder.at().toEpochMilli());
  }
}
