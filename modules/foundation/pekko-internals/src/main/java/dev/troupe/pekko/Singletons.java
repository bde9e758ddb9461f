package dev.troupe.pekko;

import java.util.List;
import org.apache.pekko.actor.ActorRefWithCell;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apiguardian.api.API;
import scala.jdk.javaapi.CollectionConverters;

/** Finds the singletons of Pekko's typed API, which has no way to list them. */
@API(status = API.Status.INTERNAL)
public final class Singletons {
  private static final String MANAGER = "singletonManager";

  private Singletons() {}

  /** Returns the sorted names of the singletons that this node may run. Thread-safe. */
  public static List<String> of(ClassicActorSystemProvider system) {
    var guardian =
        (ActorRefWithCell) ((ExtendedActorSystem) system.classicSystem()).systemGuardian();
    return CollectionConverters.asJavaCollection(guardian.children()).stream()
        .map(it -> it.path().name())
        .filter(it -> it.startsWith(MANAGER))
        .map(it -> it.substring(MANAGER.length()))
        .sorted()
        .toList();
  }
}
