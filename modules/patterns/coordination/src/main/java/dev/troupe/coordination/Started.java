package dev.troupe.coordination;

import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;

/** Lets objects that Pekko creates, such as a {@code Lease}, find the coordination service. */
final class Started extends CompletableFuture<Coordination> implements Extension {

  private static final ExtensionId<Started> ID =
      new ExtensionId<>() {
        @Override
        public Started createExtension(ActorSystem<?> system) {
          return new Started();
        }
      };

  /** The service as soon as it is started; null before. Guarded by this. */
  Coordination running;

  /** Whether the extension has started it, and not {@code Coordination.start}. */
  volatile boolean isShared;

  static Started in(ActorSystem<?> system) {
    return system.registerExtension(ID);
  }
}
