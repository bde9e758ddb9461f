package dev.troupe.simulation;

import java.io.IOException;
import java.io.InputStream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Spawns a child as Troupe's main code would: from a class that is in no directory of tests. */
public final class TroupeLibrary {

  private TroupeLibrary() {}

  /** Public, like its method, because the copy has another class loader. */
  public static final class Spawner {
    public static <T> void spawn(ActorContext<T> context, Behavior<T> child, boolean watch) {
      var actor = context.spawn(child, "child");
      if (watch) {
        context.watch(actor);
      }
    }

    public static <T> void spawnSystemActor(
        ActorContext<T> context, Behavior<T> child, boolean watch) {
      var actor = context.getSystem().systemActorOf(child, "extension", Props.empty());
      if (watch) {
        context.watch(actor);
      }
    }
  }

  private static final class Loader extends ClassLoader {
    Loader() {
      super(TroupeLibrary.class.getClassLoader());
    }

    Class<?> copyOf(Class<?> type) throws IOException {
      try (InputStream in = getResourceAsStream(type.getName().replace('.', '/') + ".class")) {
        byte[] bytes = in.readAllBytes();
        return defineClass(
            type.getName(), bytes, 0, bytes.length, Simulation.class.getProtectionDomain());
      }
    }
  }

  static <T> Behavior<T> spawn(ActorContext<T> context, Behavior<T> child, boolean watch) {
    return call("spawn", context, child, watch);
  }

  static <T> Behavior<T> spawnSystemActor(
      ActorContext<T> context, Behavior<T> child, boolean watch) {
    return call("spawnSystemActor", context, child, watch);
  }

  private static <T> Behavior<T> call(
      String method, ActorContext<T> context, Behavior<T> child, boolean watch) {
    try {
      new Loader()
          .copyOf(Spawner.class)
          .getMethod(method, ActorContext.class, Behavior.class, boolean.class)
          .invoke(null, context, child, watch);
    } catch (IOException | ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
    return Behaviors.ignore();
  }
}
