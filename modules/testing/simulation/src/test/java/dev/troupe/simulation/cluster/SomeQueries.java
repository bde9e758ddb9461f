package dev.troupe.simulation.cluster;

import org.apache.pekko.persistence.query.ReadJournalProvider;
import org.apache.pekko.persistence.query.javadsl.ReadJournal;

/** The read journal of a real database, which the simulation must never instantiate. */
public final class SomeQueries implements ReadJournalProvider {

  public SomeQueries() {
    throw new AssertionError("a simulation has no such database");
  }

  @Override
  public ReadJournal javadslReadJournal() {
    return null;
  }

  @Override
  public org.apache.pekko.persistence.query.scaladsl.ReadJournal scaladslReadJournal() {
    return null;
  }
}
