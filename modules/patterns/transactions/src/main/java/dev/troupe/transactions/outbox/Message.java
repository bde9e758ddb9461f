package dev.troupe.transactions.outbox;

import dev.troupe.core.Wire;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.text.Texts;
import java.time.Instant;

/**
 * The message that an outbox publishes for one event. All components but the payload are the same
 * each time the message is sent.
 *
 * @param key the persistence id of the event, followed by its lane if it has one, as in {@code
 *     order|17:express}. Messages with the same key are delivered in order. If an event adapter
 *     splits the event, each part after the first has a suffix, as in {@code order|17#part-1}, and
 *     is delivered in order with the messages of the key without it
 * @param sequence the sequence number of the event
 * @param payload in a format that sender and receiver agree on
 * @param at the event's timestamp in the journal
 */
public record Message(String key, long sequence, String payload, Instant at) implements Wire {

  /**
   * @throws IllegalArgumentException if key or payload contains an unpaired surrogate
   */
  public Message {
    Texts.whole("key", key);
    Texts.whole("payload", payload);
  }

  /**
   * Returns key and sequence number, which identify the message within one journal. If the sender's
   * journal is lost or restored from a backup, new events reuse them; see {@link #uniqueId}.
   */
  public RequestKey id() {
    return new RequestKey(key, sequence);
  }

  /**
   * Returns an id for deduplication that stays unique if the sender's journal is lost or restored
   * from a backup: the {@link #id} and the timestamp in milliseconds, as in {@code
   * order|17/3/1767225600123}.
   */
  public String uniqueId() {
    return id() + "/" + at.toEpochMilli();
  }
}
