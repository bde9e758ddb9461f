package dev.troupe.transactions.outbox;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import dev.troupe.core.Wire;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.text.Texts;
import java.time.Instant;

/**
 * The message that an outbox publishes for one event. All components but the payload are the same
 * each time the message is sent.
 *
 * @param key the persistence id of the event, followed by its lane if it has one, as in {@code
 *     order|17:express}. Messages with the same key are delivered in order
 * @param sequence the sequence number of the event
 * @param payload in a format that sender and receiver agree on
 * @param at the event's timestamp in the journal
 * @param part 0, unless an event adapter splits the event: its parts are then numbered from 0
 */
public record Message(
    String key,
    long sequence,
    String payload,
    Instant at,
    @JsonInclude(Include.NON_DEFAULT) int part)
    implements Wire {

  /**
   * @throws IllegalArgumentException if key or payload contains an unpaired surrogate
   */
  public Message {
    Texts.whole("key", key);
    Texts.whole("payload", payload);
  }

  /** Creates the message for an event that is not split. */
  public Message(String key, long sequence, String payload, Instant at) {
    this(key, sequence, payload, at, 0);
  }

  /**
   * Returns key and sequence number, which identify the message within one journal. For a part
   * after the first, the key has a suffix, as in {@code order|17#part-1}. So sequence numbers
   * ascend for each {@link RequestKey#client}. If the sender's journal is lost or restored from a
   * backup, new events reuse them; see {@link #uniqueId}.
   */
  public RequestKey id() {
    return id(key, sequence, part);
  }

  static RequestKey id(String key, long sequence, int part) {
    return new RequestKey(part == 0 ? key : key + "#part-" + part, sequence);
  }

  /**
   * Returns an id for deduplication that stays unique if the sender's journal is lost or restored
   * from a backup: the {@link #id} and the timestamp in milliseconds, as in {@code
   * order|17/3/1767225600123}.
   */
  public String uniqueId() {
    return id() + "/" + at.toEpochMilli();
  }

  Message withPayload(String other) {
    return new Message(key, sequence, other, at, part);
  }
}
