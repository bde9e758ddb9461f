package dev.troupe.coordination.lease;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.state.Outcome.Answered;
import dev.troupe.consensus.state.StateClient;
import dev.troupe.coordination.Coordination;
import dev.troupe.coordination.lease.LeaseHolder.Held;
import dev.troupe.coordination.lease.LeaseHolder.News;
import dev.troupe.coordination.lease.LeaseHolder.Subscribe;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.junit.SimulationTest;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A holder stops before the group releases what is attached to its lease. */
class LeaseHolderTest {

  private static final NodeId HOLDER = new NodeId("n4");

  private final Map<String, Coordination> nodes = new TreeMap<>();
  private final List<HeldLease> held = new ArrayList<>();

  private Behavior<News> node(NodeContext node) {
    return Behaviors.setup(
        context -> {
          var coordination = Coordination.start(context, node);
          nodes.put(node.id().name(), coordination);
          if (node.id().equals(HOLDER)) {
            coordination.leases().tell(new Subscribe(context.getSelf()));
          }
          return Behaviors.receiveMessage(
              news -> {
                if (news instanceof Held(HeldLease lease)) {
                  held.add(lease);
                }
                return Behaviors.same();
              });
        });
  }

  /** Renewals arrive but their replies are delayed. Then the holder is cut off. */
  @Tag("slow")
  @SimulationTest(seeds = 5)
  void lateRenewalReplyDoesNotExtendTheLease(long seed) {
    nodes.clear();
    held.clear();
    var others = List.of(new NodeId("n1"), new NodeId("n2"), new NodeId("n3"));
    try (var sim =
        Simulation.seeded(seed)
            .config(
                "troupe.replicated-log.voters = [n1, n2, n3], troupe.coordination.lease-ttl = 3s")
            .nodes(4, this::node)
            .start()) {
      sim.eventually(Duration.ofSeconds(20), "a lease", () -> !held.isEmpty());
      HeldLease lease = held.getFirst();
      sim.runFor(Duration.ofSeconds(2));
      others.forEach(other -> sim.network().hold(other, HOLDER));
      sim.runFor(Duration.ofMillis(1_500));
      others.forEach(other -> sim.network().cut(HOLDER, other));
      others.forEach(other -> sim.network().release(other, HOLDER));
      boolean ended = false;
      for (int i = 0; i < 100 && !ended; i++) {
        var asked = nodes.get("n1").ask(new Lease.Browse(0, 10)).toCompletableFuture();
        sim.runFor(Duration.ofMillis(50));
        ended =
            asked.isDone()
                && asked.join() instanceof Answered<Lease.Page>(Lease.Page page)
                && page.leases().stream().noneMatch(it -> it.lease() == lease.number());
        assertThat(ended && lease.isValid()).as("ended, and held").isFalse();
      }
      assertThat(ended).isTrue();
    }
  }

  /** As on a node that has just started, whose first requests take seconds. */
  @Test
  @SuppressWarnings("unchecked") // each reply has the type of its request
  void leaseThatIsGrantedJustAfterARenewalAndLateIsNotLost() {
    var delays = new ArrayDeque<>(List.of(6_800L, 7_200L));
    Behavior<StateClient.Message> group =
        Behaviors.receive(
            (context, message) -> {
              var asked = (StateClient.Asked<Object>) message;
              boolean isGrant = Lease.Grant.class.isInstance(asked.ask());
              long delay = isGrant && !delays.isEmpty() ? delays.remove() : 1;
              Object reply = isGrant ? new Lease.Granted(delay) : new Lease.Renewed(List.of());
              context.scheduleOnce(
                  Duration.ofMillis(delay), asked.replyTo(), new Answered<>(reply));
              return Behaviors.same();
            });
    Function<NodeContext, Behavior<?>> guardian =
        node ->
            Behaviors.<News>setup(
                context -> {
                  var holder =
                      context.spawnAnonymous(
                          LeaseHolder.create(
                              node, context.spawnAnonymous(group), Duration.ofSeconds(10), 0.01));
                  delays.forEach(
                      delay -> LeaseHolder.subscribe(context, holder, (child, news) -> news));
                  return Behaviors.receiveMessage(
                      news -> {
                        if (news instanceof Held(HeldLease lease)) {
                          held.add(lease);
                        }
                        return Behaviors.same();
                      });
                });
    try (var sim = Simulation.seeded(1).nodes(1, guardian).start()) {
      sim.runFor(Duration.ofSeconds(30));

      assertThat(held).hasSize(2).allMatch(HeldLease::isValid);
    }
  }
}
