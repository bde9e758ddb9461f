package dev.troupe.transactions.offsets;

import dev.troupe.journal.query.ConsumerOffsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Sink;
import org.apiguardian.api.API;

/**
 * How far a consumer has read. An event adapter can split one stored event into several envelopes
 * with the same offset, and a consumer can stop between them. So reading resumes before the last
 * offset, and skips the envelopes that were already consumed.
 *
 * @param last the offset of the last envelope consumed
 * @param resumeAfter every event up to this offset is completely consumed
 * @param parts how many envelopes after {@code resumeAfter} are consumed; all have the last offset
 */
@API(status = API.Status.INTERNAL)
public record Cursor(Offset last, Offset resumeAfter, int parts) {

  /** How often a consumer calls {@link #releaseIfCaughtUp}. */
  public static final Duration RELEASE_INTERVAL = Duration.ofSeconds(10);

  /**
   * Parses {@code LAST|RESUME_AFTER|PARTS}, or a plain offset up to which all events are consumed.
   *
   * @param text may be null, which some databases store for the empty string
   */
  public static Cursor parse(String text) {
    String[] fields = (text == null ? "" : text).split("\\|");
    Offset last = Offsets.parse(fields[0]);
    return fields.length == 1
        ? new Cursor(last, last, 0)
        : new Cursor(last, Offsets.parse(fields[1]), Integer.parseInt(fields[2]));
  }

  /** Returns the stored form. */
  public String text() {
    return Offsets.text(last) + "|" + Offsets.text(resumeAfter) + "|" + parts;
  }

  /** Returns the cursor after one more envelope. */
  public Cursor after(EventEnvelope envelope) {
    return envelope.offset().equals(last)
        ? new Cursor(last, resumeAfter, parts + 1)
        : new Cursor(envelope.offset(), last, 1);
  }

  /** Returns the cursor just before the last envelope. */
  public Cursor beforeLast() {
    return new Cursor(last, resumeAfter, parts - 1);
  }

  /** Orders the cursors of one stream. */
  public static int compare(Cursor first, Cursor second) {
    if (first.last.equals(second.last)) {
      return Integer.compare(first.parts, second.parts);
    }
    return Offsets.isBefore(first.last, second.last) ? -1 : 1;
  }

  /** Removes the consumed envelopes from a stream that starts after {@code resumeAfter}. */
  public Flow<EventEnvelope, EventEnvelope, NotUsed> skipConsumed() {
    return Flow.of(EventEnvelope.class)
        .zipWithIndex()
        .dropWhile(it -> it.second() < parts && it.first().offset().equals(last))
        .map(it -> it.first());
  }

  /**
   * If no envelope with the tag follows this cursor, lets the journal discard all deleted events.
   * Otherwise the consumer of a rare tag would seem to lag behind the other events, and be cut off.
   */
  public CompletionStage<Done> releaseIfCaughtUp(
      ConsumerOffsets journal, String consumer, String tag, Materializer materializer) {
    return journal
        .newest()
        .thenCompose(
            newest ->
                journal
                    .currentEventsByTag(tag, resumeAfter)
                    .via(skipConsumed())
                    .runWith(Sink.headOption(), materializer)
                    .thenCompose(
                        next ->
                            next.isPresent()
                                ? CompletableFuture.completedStage(Done.getInstance())
                                : journal.seen(consumer, newest)));
  }
}
