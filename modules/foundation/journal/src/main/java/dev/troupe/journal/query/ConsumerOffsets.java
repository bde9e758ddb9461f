package dev.troupe.journal.query;

import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.javadsl.CurrentEventsByTagQuery;

/**
 * A read journal that keeps deleted events for its registered consumers. Without registering, a
 * consumer of a tag or of slices misses the events that their actors delete before it reads them.
 */
public interface ConsumerOffsets extends CurrentEventsByTagQuery {

  /**
   * Records that a consumer has processed all events up to this offset. Later events stay readable
   * by tag and by slice, even if their actors delete them. Call it with {@link Offset#noOffset()}
   * before the first event, and then as rarely as you like.
   *
   * @param consumer a stable name of your choice
   */
  CompletionStage<Done> seen(String consumer, Offset offset);

  /**
   * Records the progress of a consumer that reads only this inclusive range of slices, so that the
   * journal need not keep the events of other slices for it. Otherwise like {@link #seen(String,
   * Offset)}.
   */
  default CompletionStage<Done> seen(String consumer, int minSlice, int maxSlice, Offset offset) {
    return seen(consumer, offset);
  }

  /**
   * Returns an offset that is after all current events and before all future ones. A consumer that
   * has processed the current events of its tag can pass it to {@link #seen}, which releases the
   * events of other tags too.
   */
  CompletionStage<Offset> newest();

  /** Removes a consumer, and releases the events that were kept for it. */
  CompletionStage<Done> forget(String consumer);
}
