package dev.troupe.journal.query;

import com.typesafe.config.Config;
import dev.troupe.journal.JournalReader;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.query.ReadJournalProvider;

/** The provider that Pekko creates for a section such as {@code troupe.read-journal}. */
public final class LogReadJournalProvider implements ReadJournalProvider {

  private final LogReadJournal java;
  private final ScalaLogReadJournal scala;

  /** Called by Pekko. Missing keys fall back to {@code troupe.read-journal}. */
  public LogReadJournalProvider(ExtendedActorSystem system, Config config) {
    var all = config.withFallback(system.settings().config().getConfig(LogReadJournal.IDENTIFIER));
    var persistence = Persistence.get(system);
    var reader =
        new JournalReader(system, all.getString("write-plugin"), all.getString("dispatcher"));
    this.java = new LogReadJournal(reader, persistence);
    this.scala = new ScalaLogReadJournal(java, persistence);
  }

  @Override
  public LogReadJournal javadslReadJournal() {
    return java;
  }

  @Override
  public ScalaLogReadJournal scaladslReadJournal() {
    return scala;
  }
}
