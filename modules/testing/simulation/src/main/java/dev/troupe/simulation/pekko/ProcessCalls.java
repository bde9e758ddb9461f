package dev.troupe.simulation.pekko;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.IntConsumer;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apiguardian.api.API;

/**
 * Applies the calls that start, keep alive and end a process to the simulated node instead of the
 * JVM. {@code ProcessSites} inserts them. Outside a node they have their usual effect.
 */
@API(status = API.Status.INTERNAL)
public final class ProcessCalls {

  private ProcessCalls() {}

  /** Returns the main method that started the running node. */
  static Optional<MainMethod> main() {
    return Optional.ofNullable(Incarnation.running()).map(Incarnation::main);
  }

  /** Returns the setup of an ActorSystem that is about to be created. */
  public static ActorSystemSetup setup(ActorSystemSetup own) {
    return main().map(main -> main.creating(own)).orElse(own);
  }

  /** Returns the name of that ActorSystem. */
  public static String name(String own) {
    return main().map(MainMethod::systemName).orElse(own);
  }

  public static void created(ClassicActorSystemProvider system) {
    if (main().isPresent()) {
      Incarnation.running().started(Adapter.toTyped(system.classicSystem()));
    }
  }

  /** Called before application code blocks on a future, a latch, a thread or an input. */
  public static void await(Object awaited) {
    main().filter(MainMethod::isCaller).ifPresent(main -> main.await(awaited));
  }

  public static Object get(CompletableFuture<?> future, long time, TimeUnit unit)
      throws InterruptedException, ExecutionException, TimeoutException {
    await(future);
    return future.get(time, unit);
  }

  /** A node's hook would run when the test's JVM exits, and keep the node in memory until then. */
  public static void addShutdownHook(Runtime runtime, Thread hook) {
    if (Incarnation.running() == null) {
      runtime.addShutdownHook(hook);
    }
  }

  public static void exit(int status) {
    exit(Runtime.getRuntime(), status);
  }

  public static void exit(Runtime runtime, int status) {
    end(status, runtime::exit);
  }

  public static void halt(Runtime runtime, int status) {
    end(status, runtime::halt);
  }

  private static void end(int status, IntConsumer real) {
    Incarnation node = Incarnation.running();
    if (node == null) {
      real.accept(status);
    } else if (node.alive() && node.isInMain()) {
      throw node.main().failure("exits with status " + status, MainMethod.CHECK_ARGUMENTS);
    } else {
      node.failures().exited();
      node.node().ended(node, "it exited with status " + status);
    }
  }
}
