package dev.troupe.transactions.cqrs;

import java.util.List;
import org.apache.pekko.NotUsed;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.stream.javadsl.Flow;

/**
 * How far a generation has read. An event adapter can split one stored event into several envelopes
 * with the same offset, and a transaction can end between them. So reading resumes before the last
 * offset, and skips the envelopes that were already applied.
 *
 * @param last the offset of the last envelope applied
 * @param resumeAfter every event up to this offset is completely applied
 * @param parts how many envelopes after {@code resumeAfter} are applied; all have the last offset
 */
record Cursor(Offset last, Offset resumeAfter, long parts) {

  /** Parses {@code LAST|RESUME_AFTER|PARTS}, or the plain offset that the first release stored. */
  static Cursor parse(String text) {
    String[] fields = (text == null ? "" : text).split("\\|");
    Offset last = Generation.offset(fields[0]);
    return fields.length == 1
        ? new Cursor(last, last, 0)
        : new Cursor(last, Generation.offset(fields[1]), Long.parseLong(fields[2]));
  }

  String text() {
    return Generation.text(last) + "|" + Generation.text(resumeAfter) + "|" + parts;
  }

  /** Returns the cursor after these further envelopes. */
  Cursor after(List<EventEnvelope> envelopes) {
    Cursor cursor = this;
    for (EventEnvelope envelope : envelopes) {
      cursor =
          envelope.offset().equals(cursor.last)
              ? new Cursor(cursor.last, cursor.resumeAfter, cursor.parts + 1)
              : new Cursor(envelope.offset(), cursor.last, 1);
    }
    return cursor;
  }

  /** Removes the applied envelopes from a stream that starts after {@code resumeAfter}. */
  Flow<EventEnvelope, EventEnvelope, NotUsed> skipApplied() {
    return Flow.of(EventEnvelope.class)
        .zipWithIndex()
        .dropWhile(it -> it.second() < parts && it.first().offset().equals(last))
        .map(it -> it.first());
  }
}
