package dev.troupe.spring;

import java.util.concurrent.CompletableFuture;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;

/** Runs a planned shutdown in two parts, between which the node still serves requests. */
final class NodeShutdown {
  /** Defined by {@code troupe.conf}. */
  private static final String PHASE = "troupe-executors";

  private final CoordinatedShutdown shutdown;
  private final CompletableFuture<Done> mayTerminate = new CompletableFuture<>();

  NodeShutdown(ActorSystem<?> system) {
    this.shutdown = CoordinatedShutdown.get(system);
  }

  boolean hasBegun() {
    return shutdown.getShutdownReason().isPresent();
  }

  /** Blocks until the node's own work has stopped. */
  void drain() {
    var drained = new CompletableFuture<Done>();
    shutdown.addTask(
        PHASE,
        "spring",
        () -> {
          drained.complete(Done.done());
          return mayTerminate;
        });
    CompletableFuture.anyOf(drained, run()).join();
  }

  /** Blocks until the node has terminated. It drains first, if it has not yet. */
  void terminate() {
    mayTerminate.complete(Done.done());
    run().join();
  }

  /** Each phase has a timeout, whereas the termination itself can hang in Artery. */
  private CompletableFuture<Done> run() {
    var planned = CoordinatedShutdown.actorSystemTerminateReason();
    // A node that has failed calls System.exit while it terminates, which waits for this thread.
    return shutdown.getShutdownReason().stream().allMatch(planned::equals)
        ? shutdown.runAll(planned).toCompletableFuture()
        : CompletableFuture.completedFuture(Done.done());
  }
}
