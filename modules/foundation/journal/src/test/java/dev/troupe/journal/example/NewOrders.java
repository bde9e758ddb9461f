package dev.troupe.journal.example;

import dev.troupe.journal.query.LogReadJournal;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;

/** Follows the order events of all actors. */
public final class NewOrders {

  private NewOrders() {}

  /** Passes all existing order events to the listener, and then each new one. */
  public static void follow(ActorSystem<?> system, Consumer<EventEnvelope> listener) {
    LogReadJournal journal =
        PersistenceQuery.get(system)
            .getReadJournalFor(LogReadJournal.class, LogReadJournal.IDENTIFIER);
    journal.eventsByTag("order", Offset.noOffset()).runForeach(listener::accept, system);
  }
}
