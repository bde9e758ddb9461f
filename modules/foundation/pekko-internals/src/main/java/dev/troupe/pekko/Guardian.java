package dev.troupe.pekko;

import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apiguardian.api.API;

/** Reads the state of an actor system's user guardian. */
@API(status = API.Status.INTERNAL)
public final class Guardian {
  private Guardian() {}

  @SuppressWarnings("deprecation") // deprecated in favor of death watch, which answers later
  public static boolean isTerminated(ClassicActorSystemProvider system) {
    return ((ExtendedActorSystem) system.classicSystem()).guardian().isTerminated();
  }
}
