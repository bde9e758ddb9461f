package dev.troupe.clusterjournal;

import dev.troupe.core.settings.Keys;
import dev.troupe.journal.state.ScalaLogDurableStateStore;
import java.time.Duration;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.state.DurableStateStoreProvider;

/** Made by Pekko for {@code troupe.cluster-state-store}. */
public final class ClusterDurableStateStoreProvider implements DurableStateStoreProvider {

  private final ClusterDurableStateStore<Object> java;
  private final ScalaLogDurableStateStore<Object> scala;

  /** Called by Pekko. */
  public ClusterDurableStateStoreProvider(ExtendedActorSystem system) {
    var pollEvery =
        new Keys(system.settings().config())
            .duration(ClusterDurableStateStore.IDENTIFIER + ".poll-interval", Duration.ofMillis(1));
    this.java = new ClusterDurableStateStore<>(system, pollEvery);
    this.scala = new ScalaLogDurableStateStore<>(java, Persistence.get(system));
  }

  @Override
  public ClusterDurableStateStore<Object> javadslDurableStateStore() {
    return java;
  }

  @Override
  public ScalaLogDurableStateStore<Object> scaladslDurableStateStore() {
    return scala;
  }
}
