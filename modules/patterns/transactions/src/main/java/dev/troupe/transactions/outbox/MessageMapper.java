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

/** Maps events to messages with the application's functions, and contains what those throw. */
record MessageMapper(
    Function<EventEnvelope, String> lane,
    Function<EventEnvelope, Optional<String>> payload,
    Serialization serialization) {

  /** The outcome of mapping one event. */
  sealed interface Result {}

  record Mapped(QueuedMessage message) implements Result {}

  /** The application sends nothing for this event. */
  record Skipped() implements Result {}

  /**
   * The payload function failed.
   *
   * @param placeholder the message with an empty payload; it is never sent
   */
  record Failed(QueuedMessage placeholder, Throwable cause) implements Result {}

  /**
   * @param part see {@link QueuedMessage#part}
   */
  Result map(EventEnvelope event, int part) {
    return Callbacks.call(
        () ->
            Objects.requireNonNull(
                    payload.apply(UnreadableEvents.requireReadable(event)), "it returned null")
                .<Result>map(text -> new Mapped(message(event, part, text)))
                .orElseGet(Skipped::new),
        e -> new Failed(message(event, part, ""), e));
  }

  /** Returns the item for an envelope, unless the application skips it. */
  Optional<Backlog.Item> item(EventEnvelope event, Backlog.Position position) {
    return switch (map(event, position.cursor().parts() - 1)) {
      case Mapped(var message) -> Optional.of(new Backlog.Item(message, Optional.of(position)));
      case Skipped() -> Optional.empty();
      case Failed failed -> {
        var item = new Backlog.Item(failed.placeholder(), Optional.of(position));
        item.unmapped = Optional.of(event);
        yield Optional.of(item);
      }
    };
  }

  private QueuedMessage message(EventEnvelope event, int part, String text) {
    return new QueuedMessage(
        key(event), event.sequenceNr(), text, Instant.ofEpochMilli(event.timestamp()), part);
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
      // An event adapter produced a type without a serializer: retry() reports that.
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

  /** Maps a stored copy of an event again. */
  Result retry(Unmapped stored) {
    QueuedMessage placeholder = stored.placeholder();
    byte[] bytes = Base64.getDecoder().decode(stored.bytes());
    var event = serialization.deserialize(bytes, stored.serializerId(), stored.manifest());
    if (event.isFailure()) {
      return new Failed(placeholder, UnreadableEvents.failure(event.failed().get()));
    }
    return map(
        new EventEnvelope(
            Offsets.parse(stored.offset()),
            stored.persistenceId(),
            placeholder.sequence(),
            event.get(),
            placeholder.at().toEpochMilli()),
        placeholder.part());
  }
}
