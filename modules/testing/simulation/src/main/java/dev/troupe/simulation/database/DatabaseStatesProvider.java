package dev.troupe.simulation.database;

import dev.troupe.journal.state.ScalaLogDurableStateStore;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.state.DurableStateStoreProvider;
import org.apiguardian.api.API;

/** Made by Pekko in the place of the durable state store that is configured. */
@API(status = API.Status.INTERNAL)
public final class DatabaseStatesProvider implements DurableStateStoreProvider {

  private final DatabaseStates<Object> java;
  private final ScalaLogDurableStateStore<Object> scala;

  /** Called by Pekko. */
  public DatabaseStatesProvider(ExtendedActorSystem system) {
    SimulatedDatabase database = DatabaseSetup.of(system);
    Table states = database.states();
    java = new DatabaseStates<>(states, new Rows(system, database, states));
    scala = new ScalaLogDurableStateStore<>(java, Persistence.get(system));
  }

  @Override
  public DatabaseStates<Object> javadslDurableStateStore() {
    return java;
  }

  @Override
  public ScalaLogDurableStateStore<Object> scaladslDurableStateStore() {
    return scala;
  }
}
