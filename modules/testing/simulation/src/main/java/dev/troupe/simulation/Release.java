package dev.troupe.simulation;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import dev.troupe.core.node.NodeContext;
import dev.troupe.simulation.pekko.ReleaseClassLoader;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.japi.function.Effect;
import org.apache.pekko.japi.function.Procedure;
import org.apiguardian.api.API;

/**
 * One version of an application: its guardian or main method, its settings and, optionally, its own
 * classes. It can be used wherever a guardian can, so old and new code can run in one cluster.
 * Immutable; load it once for all seeds.
 *
 * <p>A node that is added later takes its roles from its release, since the builder's {@code roles}
 * and {@code nodeConfig} belong to one node id. All nodes share static fields, so a main method
 * must not keep its system in one.
 *
 * <p>These rules apply to a main method that:
 *
 * <ul>
 *   <li>passes its own {@code Config}. It replaces {@code application.conf}, and the test's
 *       settings override it. If only that {@code Config} selects the cluster provider, add {@code
 *       config("pekko.actor.provider = cluster")}.
 *   <li>reads {@code ConfigFactory.load()}. The result lacks the test's settings. {@code
 *       system.settings().config()} has them.
 *   <li>binds Pekko HTTP, also in an actor. Binding succeeds, but no port opens. Call the code
 *       behind the routes with {@code sim.node("n1").call(...)}.
 *   <li>waits for the system's termination, its own thread, {@code System.in.read()} or {@code
 *       StdIn.readLine()}. The method ends there, and the node runs on. Its {@code finally} blocks
 *       run at once, so they must not close anything.
 *   <li>waits for anything else that takes time. The run fails. Continue in a callback instead.
 *   <li>adds a shutdown hook. The hook is ignored. {@code stop()} runs Pekko's coordinated
 *       shutdown.
 *   <li>throws, exits, or creates no or several systems. The run fails and says so.
 * </ul>
 */
@API(status = API.Status.EXPERIMENTAL)
public final class Release implements Function<NodeContext, Behavior<?>> {

  private static final String VERSION = "pekko.cluster.app-version";

  /** Takes the place of the guardian, which only the main method knows. */
  private record Main(Procedure<NodeContext> method) implements Function<NodeContext, Behavior<?>> {
    @Override
    public Behavior<?> apply(NodeContext node) {
      throw new IllegalStateException(
          "this release creates its own ActorSystem, so it has no guardian: give the node the Release itself, not a function that calls it");
    }
  }

  private final Function<NodeContext, Behavior<?>> guardian;
  private final Config settings;
  private final ClassLoader classes;

  private Release(
      Function<NodeContext, Behavior<?>> guardian, Config settings, ClassLoader classes) {
    this.guardian = guardian;
    this.settings = settings;
    this.classes = classes;
  }

  /**
   * Returns a release that uses the test's classes.
   *
   * @param version the nodes' {@code pekko.cluster.app-version}, such as {@code 2.0.0}
   */
  public static Release of(String version, Function<NodeContext, Behavior<?>> guardian) {
    var release =
        guardian instanceof Release other
            ? other
            : new Release(guardian, ConfigFactory.empty(), ReleaseClassLoader.ofTest());
    return release.withVersion(version);
  }

  /**
   * Returns a release whose nodes run a main method at every start, such as {@code () ->
   * Main.main(args)}. The one ActorSystem that it creates, typed or classic, becomes the node's. A
   * {@code Config} that it passes takes the place of {@code application.conf}.
   *
   * <p>The method runs as one step, and ends where it waits for the system's termination. It may
   * bind Pekko HTTP, which opens no port, and add shutdown hooks, which are ignored. The run fails
   * if it throws, exits, or waits for something that takes time.
   */
  public static Release ofMain(String version, Effect main) {
    return ofMainPerNode(version, node -> main.apply());
  }

  /** Like {@link #ofMain}, for arguments or stand-ins that depend on the node. */
  public static Release ofMainPerNode(String version, Procedure<NodeContext> main) {
    return of(version, new Main(main));
  }

  /**
   * Returns a release whose nodes have a classic ActorSystem.
   *
   * @param start creates the top-level actors, at every start of a node
   */
  public static Release ofClassic(String version, Procedure<ActorSystem> start) {
    return ofMain(version, () -> start.apply(ActorSystem.create()));
  }

  /**
   * Like {@link #load}, for a build that starts as described at {@link #ofMain}.
   *
   * @throws IllegalArgumentException if there is no such class, or it has no main method
   */
  public static Release loadMain(
      String version, Path classes, String mainClass, String... arguments) {
    var loader = new ReleaseClassLoader(classes, mainClass);
    try {
      Effect call = MainLookup.find(loader.loadClass(mainClass), arguments.clone());
      return new Release(new Main(node -> call.apply()), ConfigFactory.empty(), loader)
          .withVersion(version);
    } catch (ReflectiveOperationException absent) {
      throw new IllegalArgumentException(
          "%s has no 'static void main(String[])' or other main method in the class %s (%s): name the class that starts the application"
              .formatted(classes, mainClass, absent),
          absent);
    }
  }

  /**
   * Returns a release with its own classes, such as the jar that is in production. The package of
   * {@code mainClass} and its subpackages come only from there. All other classes, and the
   * configuration files, come from the test's class path. The test must reach such nodes through
   * serialized messages from a node that runs its own classes.
   *
   * @param classes a jar or a directory of class files
   * @param method the name of a static method of {@code mainClass} that has no parameters and
   *     returns the guardian
   * @throws IllegalArgumentException if there is no such class or method
   */
  public static Release load(String version, Path classes, String mainClass, String method) {
    var loader = new ReleaseClassLoader(classes, mainClass);
    try {
      Method factory = loader.loadClass(mainClass).getDeclaredMethod(method);
      if (!Modifier.isStatic(factory.getModifiers())
          || !Behavior.class.isAssignableFrom(factory.getReturnType())) {
        throw new NoSuchMethodException(factory.toString());
      }
      factory.setAccessible(true);
      Supplier<?> guardian =
          MethodHandleProxies.asInterfaceInstance(
              Supplier.class, MethodHandles.lookup().unreflect(factory));
      return new Release(node -> (Behavior<?>) guardian.get(), ConfigFactory.empty(), loader)
          .withVersion(version);
    } catch (ReflectiveOperationException absent) {
      throw new IllegalArgumentException(
          "%s has no 'static Behavior<?> %s()' in the class %s (%s): name the method that creates the guardian"
              .formatted(classes, method, mainClass, absent),
          absent);
    }
  }

  /** Returns a copy whose nodes have these settings, which override all others. */
  public Release withSettings(String hocon) {
    return new Release(guardian, ConfigFactory.parseString(hocon).withFallback(settings), classes);
  }

  private Release withVersion(String version) {
    var value = ConfigValueFactory.fromAnyRef(version);
    return new Release(guardian, settings.withValue(VERSION, value), classes);
  }

  public String version() {
    return settings.getString(VERSION);
  }

  /**
   * Creates the guardian.
   *
   * @throws IllegalStateException if this release is classic, or has a main method instead
   */
  @Override
  public Behavior<?> apply(NodeContext node) {
    return guardian.apply(node);
  }

  /** Returns whether a node's guardian is this release, perhaps under another version. */
  boolean isCodeOf(Function<NodeContext, Behavior<?>> running) {
    return running instanceof Release other && other.guardian == guardian;
  }

  Optional<Procedure<NodeContext>> main() {
    return guardian instanceof Main(var method) ? Optional.of(method) : Optional.empty();
  }

  Config settingsOver(Config node) {
    return settings.withFallback(node).resolve();
  }

  ClassLoader classes() {
    return classes;
  }

  @Override
  public String toString() {
    return version();
  }
}
