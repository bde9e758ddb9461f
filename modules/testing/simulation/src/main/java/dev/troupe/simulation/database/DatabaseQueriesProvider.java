package dev.troupe.simulation.database;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.journal.query.ScalaLogReadJournal;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.query.ReadJournalProvider;
import org.apiguardian.api.API;

/** Replaces the configured read journal in a simulation. */
@API(status = API.Status.INTERNAL)
public final class DatabaseQueriesProvider implements ReadJournalProvider {

  private static final String WRITES = "write-plugin";

  private final DatabaseQueries java;
  private final ScalaLogReadJournal scala;

  /** Called by Pekko. */
  public DatabaseQueriesProvider(ExtendedActorSystem system, Config config) {
    SimulatedDatabase database = DatabaseSetup.of(system);
    var persistence = Persistence.get(system);
    String journal = config.hasPath(WRITES) ? config.getString(WRITES) : "";
    java =
        new DatabaseQueries(
            new Rows(system, database, database.events()),
            persistence.adaptersFor(journal, ConfigFactory.empty()));
    scala = new ScalaLogReadJournal(java, persistence);
  }

  @Override
  public DatabaseQueries javadslReadJournal() {
    return java;
  }

  @Override
  public ScalaLogReadJournal scaladslReadJournal() {
    return scala;
  }
}
