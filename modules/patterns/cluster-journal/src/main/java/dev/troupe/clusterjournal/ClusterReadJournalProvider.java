package dev.troupe.clusterjournal;

import dev.troupe.core.settings.Keys;
import dev.troupe.journal.query.ScalaLogReadJournal;
import java.time.Duration;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.query.ReadJournalProvider;

/** Made by Pekko for {@code troupe.cluster-read-journal}. */
public final class ClusterReadJournalProvider implements ReadJournalProvider {

  private final ClusterReadJournal java;
  private final ScalaLogReadJournal scala;

  /** Called by Pekko. */
  public ClusterReadJournalProvider(ExtendedActorSystem system) {
    var pollEvery =
        new Keys(system.settings().config())
            .duration(ClusterReadJournal.IDENTIFIER + ".poll-interval", Duration.ofMillis(1));
    this.java = new ClusterReadJournal(system, pollEvery);
    this.scala = new ScalaLogReadJournal(java, Persistence.get(system));
  }

  @Override
  public ClusterReadJournal javadslReadJournal() {
    return java;
  }

  @Override
  public ScalaLogReadJournal scaladslReadJournal() {
    return scala;
  }
}
