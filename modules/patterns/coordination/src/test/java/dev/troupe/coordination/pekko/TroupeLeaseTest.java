package dev.troupe.coordination.pekko;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.coordination.Coordination;
import dev.troupe.core.node.NodeContext;
import dev.troupe.simulation.Simulation;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.coordination.lease.javadsl.LeaseProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** However calls interleave, the lease has at most one holder, and none after its release. */
@Tag("slow")
class TroupeLeaseTest {

  private final Map<String, TroupeLease> leases = new TreeMap<>();

  private Behavior<Void> node(NodeContext node) {
    return Behaviors.setup(
        context -> {
          Coordination.start(context, node);
          String name = node.id().name();
          var lease =
              LeaseProvider.get(context.getSystem()).getLease("singleton", "troupe.lease", name);
          leases.put(name, (TroupeLease) lease);
          return Behaviors.empty();
        });
  }

  private Simulation start(long seed) {
    var sim =
        Simulation.seeded(seed)
            .config(
                "troupe.replicated-log.voters = [n1, n2, n3], troupe.coordination.lease-ttl = 3s")
            .nodes(3, this::node)
            .start();
    sim.runFor(Duration.ofSeconds(5));
    return sim;
  }

  private static CompletableFuture<Boolean> future(CompletionStage<Boolean> answer) {
    return answer.toCompletableFuture();
  }

  @Test
  void releaseCancelsAPendingAcquire() {
    try (var sim = start(1)) {
      var first = future(leases.get("n1").acquire());
      var released = future(leases.get("n1").release());
      sim.runFor(Duration.ofSeconds(2));
      assertThat(first).isCompletedWithValue(false);
      assertThat(released).isCompletedWithValue(true);
      var other = future(leases.get("n2").acquire());
      sim.runFor(Duration.ofSeconds(2));
      assertThat(other).isCompletedWithValue(true);
      assertThat(leases.get("n1").checkLease()).isFalse();
      assertThat(leases.get("n2").token()).isPresent();
    }
  }

  /** The first attempt times out. */
  @Test
  void retriedAcquireNeedsOneRelease() {
    try (var sim = start(2)) {
      sim.node("n2").crash();
      sim.node("n3").crash();
      var late = future(leases.get("n1").acquire());
      sim.runFor(Duration.ofSeconds(6));
      assertThat(late).isCompletedExceptionally();
      sim.node("n2").restart();
      sim.node("n3").restart();
      sim.runFor(Duration.ofSeconds(10));
      var again = future(leases.get("n1").acquire());
      sim.runFor(Duration.ofSeconds(2));
      assertThat(again).isCompletedWithValue(true);
      leases.get("n1").release();
      sim.runFor(Duration.ofSeconds(5));
      var other = future(leases.get("n2").acquire());
      sim.runFor(Duration.ofSeconds(2));
      assertThat(other).isCompletedWithValue(true);
    }
  }

  /** The group has no leader at the time of the release. */
  @Test
  void leaseExpiresIfItsReleaseIsLost() {
    try (var sim = start(3)) {
      var first = future(leases.get("n1").acquire());
      sim.runFor(Duration.ofSeconds(2));
      assertThat(first).isCompletedWithValue(true);
      sim.node("n2").crash();
      sim.node("n3").crash();
      leases.get("n1").release();
      sim.runFor(Duration.ofSeconds(8));
      sim.node("n2").restart();
      sim.node("n3").restart();
      sim.runFor(Duration.ofSeconds(15));
      var other = future(leases.get("n2").acquire());
      sim.runFor(Duration.ofSeconds(2));
      assertThat(other).isCompletedWithValue(true);
    }
  }
}
