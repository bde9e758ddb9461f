package dev.troupe.transactions.offsets;

import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.NotUsed;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.stream.javadsl.Flow;
import org.apiguardian.api.API;

/** Creates and batches the envelopes of events. */
@API(status = API.Status.INTERNAL)
public final class Envelopes {
  private Envelopes() {}

  /** Returns the envelope of a decoded event. */
  public static EventEnvelope of(PersistentRepr it, Offset offset, long timestamp) {
    return new EventEnvelope(
        offset, it.persistenceId(), it.sequenceNr(), it.payload(), timestamp, it.metadata());
  }

  /** Collects up to this many envelopes while the consumer is busy. */
  public static Flow<EventEnvelope, List<EventEnvelope>, NotUsed> batches(int max) {
    return Flow.of(EventEnvelope.class)
        .batch(
            max,
            first -> new ArrayList<>(List.of(first)),
            (batch, next) -> {
              batch.add(next);
              return batch;
            });
  }
}
