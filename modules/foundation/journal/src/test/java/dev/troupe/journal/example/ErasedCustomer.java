package dev.troupe.journal.example;

import dev.troupe.journal.tools.JournalMaintenance;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;

/** An example of an erasure. */
public final class ErasedCustomer {

  private ErasedCustomer() {}

  /** Removes all data of an entity from this node's files. Stop its actor first. */
  public static CompletionStage<Done> erase(String persistenceId, ActorSystem<?> system) {
    var maintenance = JournalMaintenance.of(system);
    return maintenance.erase(persistenceId).thenCompose(erased -> maintenance.compact());
  }
}
