package dev.troupe.transactions.offsets;

import dev.troupe.core.extension.JsonValues.UnreadableException;
import dev.troupe.journal.EventCodec;
import dev.troupe.journal.query.AbstractReadJournal;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.javadsl.ReadJournal;
import org.apiguardian.api.API;

/** Lets a consumer read past the events that only another build can deserialize. */
@API(status = API.Status.INTERNAL)
public final class UnreadableEvents {

  private UnreadableEvents() {}

  /**
   * Returns the journal, if it can emit placeholders for such events. With an event adapter, a
   * placeholder could stand for any number of envelopes, so the stream must fail instead.
   */
  public static Optional<AbstractReadJournal> lenient(ActorSystem<?> system, String readJournal) {
    var config = system.settings().config();
    String adapters = readJournal.replace("read-journal", "journal") + ".event-adapter-bindings";
    var journal = PersistenceQuery.get(system).getReadJournalFor(ReadJournal.class, readJournal);
    return journal instanceof AbstractReadJournal own
            && config.hasPath(adapters)
            && config.getObject(adapters).isEmpty()
        ? Optional.of(own)
        : Optional.empty();
  }

  /** Returns whether the envelope holds a placeholder. */
  public static boolean isUnreadable(EventEnvelope envelope) {
    return envelope.event() instanceof EventCodec.Unreadable;
  }

  /**
   * @throws UnreadableException if the envelope holds a placeholder
   */
  public static EventEnvelope requireReadable(EventEnvelope envelope) {
    if (envelope.event() instanceof EventCodec.Unreadable it) {
      throw failure(it.cause());
    }
    return envelope;
  }

  /** Wraps the failure of a serializer. */
  public static UnreadableException failure(Throwable cause) {
    var failure =
        new UnreadableException(
            "This build cannot deserialize the event. It waits for a build that can, unless you drop it");
    failure.initCause(cause);
    return failure;
  }
}
