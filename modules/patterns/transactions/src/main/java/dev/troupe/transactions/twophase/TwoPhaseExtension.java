package dev.troupe.transactions.twophase;

import dev.troupe.core.actor.PerSystem;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;

/** Holds the {@link TwoPhase} of an actor system, for callers such as the HTTP API. */
final class TwoPhaseExtension extends CompletableFuture<TwoPhase> implements Extension {

  private static final PerSystem<TwoPhaseExtension> INSTANCE =
      new PerSystem<>(system -> new TwoPhaseExtension());

  static TwoPhaseExtension get(ActorSystem<?> system) {
    return INSTANCE.in(system);
  }
}
