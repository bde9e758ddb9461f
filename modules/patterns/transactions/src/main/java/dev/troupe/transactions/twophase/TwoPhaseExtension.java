package dev.troupe.transactions.twophase;

import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;

/** Holds the {@link TwoPhase} of an actor system, for callers such as the HTTP API. */
final class TwoPhaseExtension extends CompletableFuture<TwoPhase> implements Extension {

  private static final ExtensionId<TwoPhaseExtension> ID =
      new ExtensionId<>() {
        @Override
        public TwoPhaseExtension createExtension(ActorSystem<?> system) {
          return new TwoPhaseExtension();
        }
      };

  static TwoPhaseExtension get(ActorSystem<?> system) {
    return system.registerExtension(ID);
  }
}
