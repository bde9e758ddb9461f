package dev.troupe.transactions.outbox;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.text.Texts;
import java.time.Instant;

/**
 * A {@link Message} as the outbox queues and stores it.
 *
 * @param key of its queue, which all parts of a split event share
 * @param part 0, unless an event adapter splits the event: its parts are then numbered from 0
 */
record QueuedMessage(
    String key,
    long sequence,
    String payload,
    Instant at,
    @JsonInclude(Include.NON_DEFAULT) int part) {

  QueuedMessage {
    Texts.whole("key", key);
    Texts.whole("payload", payload);
  }

  /** Returns the id of the published message. */
  RequestKey id() {
    return id(key, sequence, part);
  }

  static RequestKey id(String key, long sequence, int part) {
    return new RequestKey(part == 0 ? key : key + "#part-" + part, sequence);
  }

  /** Reverses {@link #id}. */
  static String keyOf(RequestKey id) {
    return keyOf(id.client());
  }

  static String keyOf(String published) {
    return published.replaceFirst("#part-\\d+$", "");
  }

  /** Returns the message that the application sees. */
  Message published() {
    return new Message(id().client(), sequence, payload, at);
  }

  QueuedMessage withPayload(String other) {
    return new QueuedMessage(key, sequence, other, at, part);
  }
}
