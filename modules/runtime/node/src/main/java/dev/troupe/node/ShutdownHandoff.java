package dev.troupe.node;

import com.typesafe.config.Config;
import dev.troupe.core.ask.Asks;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.settings.RenamedSettings;
import dev.troupe.replication.hints.Hints;
import dev.troupe.replication.hints.Hints.HandedOver;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hands off a node's hints during a graceful shutdown, after its API has stopped and before it
 * leaves the cluster. Hints that remain after the timeout stay on disk.
 */
record ShutdownHandoff(ActorSystem<?> system, NodeContext node, Duration timeout) {

  /** Pekko sets no value for this key. */
  static final String PHASE = "pekko.coordinated-shutdown.phases.before-cluster-shutdown.timeout";

  private static final Logger LOG = LoggerFactory.getLogger(ShutdownHandoff.class);
  private static final String ANY_PHASE = "pekko.coordinated-shutdown.default-phase-timeout";
  private static final Duration GRACE = Duration.ofSeconds(1);

  /** Returns a timeout for the shutdown phase that is long enough for the handoff. */
  static Duration phase(Config config) {
    Duration own = timeout(config).plus(GRACE);
    Duration usual = config.getDuration(config.hasPath(PHASE) ? PHASE : ANY_PHASE);
    return own.compareTo(usual) > 0 ? own : usual;
  }

  private static Duration timeout(Config config) {
    return RenamedSettings.apply(config).getDuration("troupe.hints.handover-timeout");
  }

  /** Adds the handoff to the coordinated shutdown. */
  static void install(ActorSystem<?> system, NodeContext node, Config config) {
    node.discovery().peers(Hints.KEY).find(node.id()); // start discovery now
    var handOver = new ShutdownHandoff(system, node, timeout(config));
    CoordinatedShutdown.get(system)
        .addTask(
            CoordinatedShutdown.PhaseBeforeClusterShutdown(),
            "hand-over-hints",
            handOver::beforeLeaving);
  }

  private CompletionStage<Done> beforeLeaving() {
    Optional<ActorRef<Hints.Command>> hints = node.discovery().peers(Hints.KEY).find(node.id());
    if (hints.isEmpty() || wasDowned()) {
      return CompletableFuture.completedFuture(Done.getInstance());
    }
    CompletionStage<HandedOver> reply =
        Asks.get(system).ask(hints.get(), Hints.HandOver::new, timeout);
    return reply.handle(
        (done, failure) -> {
          report(Optional.ofNullable(done));
          return Done.getInstance();
        });
  }

  /** Other nodes no longer accept messages from a downed node. */
  private boolean wasDowned() {
    return CoordinatedShutdown.get(system)
        .getShutdownReason()
        .filter(reason -> reason.equals(CoordinatedShutdown.clusterDowningReason()))
        .isPresent();
  }

  private void report(Optional<HandedOver> done) {
    node.trace().emit("hints-handed-over", "left", done.map(HandedOver::left).orElse(-1L));
    if (done.isEmpty()) {
      LOG.warn(
          "Not all hints were handed over in troupe.hints.handover-timeout = {} s: they stay on disk, and are replayed when this node is back",
          timeout.toSeconds());
    } else if (done.get().left() > 0) {
      LOG.warn(
          "No node is available to take {} hints: they stay on disk, and are replayed when this node is back",
          done.get().left());
    }
  }
}
