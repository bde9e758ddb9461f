package dev.troupe.journal.state;

import com.typesafe.config.Config;
import dev.troupe.journal.StateLog;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.state.DurableStateStoreProvider;

/** Made by Pekko for a section such as {@code troupe.durable-state-store}. */
public final class LogDurableStateStoreProvider implements DurableStateStoreProvider {

  private final LogDurableStateStore<Object> java;
  private final ScalaLogDurableStateStore<Object> scala;

  /** Called by Pekko. */
  public LogDurableStateStoreProvider(ExtendedActorSystem system, Config config, String path) {
    var persistence = Persistence.get(system);
    this.java = new LogDurableStateStore<>(new StateLog(system, config, path), persistence);
    this.scala = new ScalaLogDurableStateStore<>(java, persistence);
  }

  @Override
  public LogDurableStateStore<Object> javadslDurableStateStore() {
    return java;
  }

  @Override
  public ScalaLogDurableStateStore<Object> scaladslDurableStateStore() {
    return scala;
  }
}
