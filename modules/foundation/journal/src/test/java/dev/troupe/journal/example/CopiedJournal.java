package dev.troupe.journal.example;

import dev.troupe.journal.query.LogReadJournal;
import dev.troupe.journal.tools.JournalMigration;
import dev.troupe.journal.tools.JournalMigration.Plugins;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;

/** The README's example of a move to another journal. */
public final class CopiedJournal {

  private CopiedJournal() {}

  /** Copies all actors from the embedded journal to other plugins. Stop the actors first. */
  public static CompletionStage<JournalMigration.Result> copy(
      LogReadJournal journal, Plugins to, ActorSystem<?> system) {
    var from = new Plugins("troupe.journal", "troupe.snapshot-store");
    return JournalMigration.copyEvents(
        journal.currentPersistenceIds(), from, to, (id, event) -> Set.of("order"), system);
  }
}
