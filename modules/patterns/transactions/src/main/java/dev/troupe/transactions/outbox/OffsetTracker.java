package dev.troupe.transactions.outbox;

import dev.troupe.transactions.offsets.Cursor;
import dev.troupe.transactions.offsets.Offsets;
import dev.troupe.transactions.outbox.OutboxState.Advanced;
import dev.troupe.transactions.outbox.OutboxState.Sent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.persistence.query.Offset;

/**
 * Computes the progress that an outbox may persist, from the events that it has read and the
 * acknowledgements that it has received. Used by one actor, and created again at every recovery.
 */
final class OffsetTracker {

  /**
   * A point just before an event, from which reading can resume.
   *
   * @param offset of the previous event
   * @param settledBefore the settlements up to this number all concern events up to that offset
   */
  record Checkpoint(String offset, long settledBefore) {}

  /**
   * Events up to this offset may have been settled before the recovery. Empty if the stored state
   * does not say, which makes that possible for any event.
   */
  private final Optional<Offset> recoveredReadTo;

  /** Acknowledged by the sink, but not persisted yet. */
  private final List<Sent> unsaved = new ArrayList<>();

  private Offset readTo;

  /** Before the last event read, of which further parts may follow. */
  private Checkpoint latest;

  OffsetTracker(OutboxState state) {
    recoveredReadTo = state.readTo().map(Offsets::parse);
    readTo = recoveredReadTo.orElse(Offset.noOffset());
    latest = new Checkpoint(state.offset(), 0);
  }

  /** Returns the progress that starts over from the first event, and evicts all settlements. */
  Advanced reset(OutboxState state) {
    return new Advanced("", settlements(state), List.copyOf(unsaved), Optional.of(""));
  }

  /**
   * Records that an envelope was read, and returns the checkpoint before its event. While events
   * are read again after a recovery, the stored settlements may concern later events, so the
   * checkpoint evicts none.
   *
   * @param cursor after that envelope
   */
  Checkpoint read(Cursor cursor, OutboxState state) {
    // Only the first envelope of an event moves the checkpoint; further parts share it.
    if (cursor.parts() == 1) {
      Offset before = cursor.resumeAfter();
      boolean isRereading = recoveredReadTo.filter(to -> Offsets.isBefore(before, to)).isPresent();
      latest = new Checkpoint(Offsets.text(before), isRereading ? 0 : settlements(state));
    }
    if (Offsets.isBefore(readTo, cursor.last())) {
      readTo = cursor.last();
    }
    return latest;
  }

  /**
   * Returns whether a message that was read at this offset was settled before the recovery. One
   * after {@link #recoveredReadTo} never was, whatever its sequence number.
   */
  boolean isSettled(QueuedMessage message, Offset offset, OutboxState state) {
    return recoveredReadTo.filter(to -> Offsets.isBefore(to, offset)).isEmpty()
        && state.isSettled(message);
  }

  private long settlements(OutboxState state) {
    return state.settlements() + unsaved.size();
  }

  void acknowledged(QueuedMessage message) {
    unsaved.add(new Sent(message.key(), message.sequence(), message.part()));
  }

  /** Returns the number of acknowledgements that are not persisted yet. */
  int unsaved() {
    return unsaved.size();
  }

  /**
   * Returns the progress to persist, and counts its acknowledgements as persisted.
   *
   * @param oldestUnsettled the checkpoint of the first message read that is not settled yet
   */
  Advanced takeProgress(Optional<Checkpoint> oldestUnsettled) {
    Checkpoint checkpoint = oldestUnsettled.orElse(latest);
    var progress =
        new Advanced(
            checkpoint.offset(),
            checkpoint.settledBefore(),
            List.copyOf(unsaved),
            Optional.of(Offsets.text(readTo)));
    unsaved.clear();
    return progress;
  }
}
