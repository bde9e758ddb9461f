package dev.troupe.scenarios.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.replicatedlog.Forwarder;
import dev.troupe.consensus.replicatedlog.Members;
import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.coordination.Coordination;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.ProtocolKey;
import dev.troupe.node.Guardian;
import dev.troupe.node.Roles;
import dev.troupe.replication.partition.Partitioning;
import dev.troupe.replication.partition.Partitioning.Part;
import dev.troupe.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Store nodes on an agreed ring, of which only n1 votes at first. */
class VoteHandoverTest {
  private static final Duration SETTLE = Duration.ofSeconds(8);
  private static final List<String> NODES = List.of("n1", "n2", "n3");

  private Simulation sim;
  private int requests;

  @Test
  @Tag("slow")
  void ringStillChangesAfterItsOnlyInitialVoterHasLeftAndStopped() {
    try (var started = start()) {
      sim = started.runFor(SETTLE);

      leave("n3", "n1");
      assertThat(ring("n1").kept())
          .contains(new Partitioning.Kept(new NodeId("n1"), Part.LEAVING, 0));
      Members members = members("n2");
      assertThat(members.all()).hasSize(1).doesNotContain(new NodeId("n1"));

      // The node that does not vote must find the new voter, even after a restart.
      String client = members.isVoter(new NodeId("n2")) ? "n3" : "n2";
      sim.node("n1").crash();
      sim.node(client).crash();
      sim.node(client).restart();
      sim.runFor(SETTLE.multipliedBy(2));
      leave(client, client);
      assertThat(ring(client).kept())
          .contains(new Partitioning.Kept(new NodeId(client), Part.LEAVING, 0));
    }
  }

  /** The nodes that do not vote may be watching the ring through the first voter that leaves. */
  @Test
  @Tag("slow")
  void votersThatLeaveOneAfterAnotherAreEachReplacedWithinSeconds() {
    try (var started = start()) {
      sim = started.runFor(SETTLE);
      requestLeave("n1", "n1");
      sim.runFor(Duration.ofSeconds(4));
      String second = members("n2").voters().getFirst().name();
      String last = second.equals("n2") ? "n3" : "n2";
      assertThat(second).isNotEqualTo("n1");

      requestLeave(second, second);
      sim.runFor(Duration.ofSeconds(4));

      assertThat(members(last).voters()).containsExactly(new NodeId(last));
    }
  }

  private static Simulation start() {
    var world =
        Simulation.seeded(1)
            .config(
                """
                troupe.store { nodes = [n1, n2, n3], replication-factor = 1, partitions = 3, ring = agreed }
                troupe.replicated-log.groups.coordination.voters = [n1]
                """);
    NODES.forEach(name -> world.node(name, VoteHandoverTest::storeNode));
    return world.start();
  }

  private static Behavior<Void> storeNode(NodeContext node) {
    return Behaviors.setup(
        context -> {
          var config = context.getSystem().settings().config();
          var starters = Roles.standard().starters(node.id(), List.of("store"), config);
          return Guardian.create(
              node,
              starters,
              (name, cause) -> {
                throw new AssertionError(name + " has stopped", cause);
              });
        });
  }

  private void leave(String through, String node) {
    requestLeave(through, node);
    sim.runFor(SETTLE.multipliedBy(2));
  }

  private void requestLeave(String through, String node) {
    this.<Partitioning.Command, Partitioning.Ring>ask(
        through, Partitioning.KEY, to -> new Partitioning.Leave(new NodeId(node), false, to));
  }

  private Partitioning.Ring ring(String node) {
    return ask(node, Partitioning.KEY, Partitioning.GetRing::new);
  }

  private Members members(String node) {
    ReplicatedLog.Reply reply =
        ask(node, Forwarder.key(Coordination.GROUP), to -> new ReplicatedLog.GetStatus(0, to));
    return ((ReplicatedLog.Status) reply).members();
  }

  private <Q, R> R ask(String name, ProtocolKey<Q> protocol, Function<ActorRef<R>, Q> request) {
    var replies = new ArrayList<R>();
    var node = sim.node(name);
    Behavior<R> receiver =
        Behaviors.receiveMessage(
            reply -> {
              replies.add(reply);
              return Behaviors.stopped();
            });
    node.call(
        "request",
        system -> {
          var replyTo = system.systemActorOf(receiver, "request-" + ++requests, Props.empty());
          node.discovery().peers(protocol).tell(node.id(), request.apply(replyTo));
        });
    sim.eventually(SETTLE, "a reply from " + name, () -> !replies.isEmpty());
    return replies.getFirst();
  }
}
