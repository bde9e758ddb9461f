package dev.troupe.core.actor;

import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;
import org.apiguardian.api.API;

/**
 * Keeps one value per actor system, as a Pekko extension. Declare it as a constant. Thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class PerSystem<T> extends ExtensionId<PerSystem.Value<T>> {

  record Value<T>(T value) implements Extension {}

  private final Function<ActorSystem<?>, T> create;

  public PerSystem(Function<ActorSystem<?>, T> create) {
    this.create = create;
  }

  /** Returns the system's value, and creates it on first use. */
  public T in(ActorSystem<?> system) {
    return apply(system).value;
  }

  @Override
  public Value<T> createExtension(ActorSystem<?> system) {
    return new Value<>(create.apply(system));
  }
}
