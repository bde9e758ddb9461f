package dev.troupe.coordination;

import dev.troupe.core.actor.PerSystem;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorSystem;

/** Lets objects that Pekko creates, such as a {@code Lease}, find the coordination service. */
final class Started extends CompletableFuture<Coordination> {

  private static final PerSystem<Started> INSTANCE = new PerSystem<>(system -> new Started());

  /** The service as soon as it is started; null before. Guarded by this. */
  Coordination running;

  /** Whether the extension has started it, and not {@code Coordination.start}. */
  volatile boolean isShared;

  static Started in(ActorSystem<?> system) {
    return INSTANCE.in(system);
  }
}
