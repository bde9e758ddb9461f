package dev.troupe.consensus.replicatedlog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.replicatedlog.ReplicatedLog.Applied;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Propose;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Read;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Reply;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Request;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Value;
import dev.troupe.core.Bytes;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.junit.SimulationTest;
import dev.troupe.simulation.network.Latency;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** A node without a member sends requests. n1 is in its zone, and the others are not. */
class NearReadsTest {

  private static final ReplicatedLogSettings SETTINGS =
      Settings.of("voters = [n1, n2, n3], zones { here = [c, n1], there = [n2, n3] }");

  private static final NodeId CLIENT = new NodeId("c");
  private static final NodeId NEAR = new NodeId("n1");
  private static final List<NodeId> FAR = List.of(new NodeId("n2"), new NodeId("n3"));

  /** Soon after a member's silence was noticed. */
  private static final Duration SOON = SETTINGS.pipeline().resendAfter().plusMillis(100);

  /** Replies with its node's name and its number of words. */
  private record Named(NodeId node, Words words) implements StateMachine {

    @Override
    public byte[] apply(long index, byte[] command) {
      return words.apply(index, command);
    }

    @Override
    public byte[] query(byte[] query) {
      return Bytes.of(node + " " + words.words().size()).array();
    }

    @Override
    public byte[] snapshot() {
      return words.snapshot();
    }

    @Override
    public void restore(byte[] snapshot) {
      words.restore(snapshot);
    }
  }

  private static Behavior<Function<ActorRef<Reply>, Request>> client(
      NodeContext node, List<Reply> told) {
    return Behaviors.setup(
        context -> {
          var forwarder = context.spawn(Forwarder.create(node, "test", SETTINGS), "forwarder");
          ActorRef<Reply> replies =
              context.spawn(
                  Behaviors.receiveMessage(
                      reply -> {
                        told.add(reply);
                        return Behaviors.same();
                      }),
                  "replies");
          return Behaviors.receiveMessage(
              request -> {
                forwarder.tell(request.apply(replies));
                return Behaviors.same();
              });
        });
  }

  /** A group that has one word. */
  private static Simulation group(long seed, List<Reply> told) {
    var sim =
        Simulation.seeded(seed)
            .nodes(
                3,
                node ->
                    Replicator.create(
                        node, "test", () -> new Named(node.id(), new Words()), SETTINGS))
            .node("c", node -> client(node, told))
            .start();
    propose(sim);
    sim.eventually(Duration.ofSeconds(5), "the group has a word", () -> !told.isEmpty());
    assertThat(told.removeFirst()).isInstanceOf(Applied.class);
    return sim.runFor(Duration.ofSeconds(1));
  }

  private static void propose(Simulation sim) {
    ask(sim, to -> new Propose(Propose.NO_SESSION, 1, Bytes.of("word"), to));
  }

  private static void read(Simulation sim, ReadPolicy policy) {
    ask(sim, to -> new Read(2, policy, Bytes.NONE, to));
  }

  private static void ask(Simulation sim, Function<ActorRef<Reply>, Request> request) {
    sim.node("c").tell(request);
  }

  private static List<String> values(List<Reply> told) {
    return told.stream().map(reply -> ((Value) reply).result().text()).toList();
  }

  @SimulationTest(seeds = 3)
  void theNearMemberAnswers(long seed) {
    List<Reply> told = new ArrayList<>();
    try (var sim = group(seed, told)) {
      for (int i = 0; i < 3; i++) {
        read(sim, ReadPolicy.LINEARIZABLE);
        read(sim, ReadPolicy.LOCAL);
      }
      sim.runFor(Duration.ofSeconds(1));
      assertThat(values(told)).hasSize(6).containsOnly("n1 1");
    }
  }

  @SimulationTest(seeds = 3)
  void aFurtherMemberAnswersWhileTheNearOneIsSilent(long seed) {
    List<Reply> told = new ArrayList<>();
    try (var sim = group(seed, told)) {
      sim.node("n1").pause();
      for (int i = 0; i < 3; i++) {
        read(sim, ReadPolicy.LOCAL);
      }
      sim.runFor(SOON);
      assertThat(values(told)).hasSize(3).containsOnly("n2 1", "n3 1");
      sim.node("n1").resume();
      sim.runFor(Duration.ofSeconds(5));
      assertThat(told).as("each is answered once").hasSize(3);
    }
  }

  /** The near member responds but rejects the read, because it is partitioned from the others. */
  @SimulationTest(seeds = 3)
  void aFurtherMemberAnswersWhatTheNearOneCannot(long seed) {
    List<Reply> told = new ArrayList<>();
    try (var sim = group(seed, told)) {
      sim.network().partition(List.of(NEAR), FAR);
      sim.runFor(Duration.ofSeconds(3));
      read(sim, ReadPolicy.bounded(Duration.ofSeconds(1)));
      read(sim, ReadPolicy.LINEARIZABLE);
      sim.runFor(SOON);
      assertThat(values(told)).hasSize(2).containsOnly("n2 1", "n3 1");
    }
  }

  /** A command without a session is sent once, however long the reply takes. */
  @SimulationTest(seeds = 3)
  void aCommandIsNeverSentToAnother(long seed) {
    List<Reply> told = new ArrayList<>();
    try (var sim = group(seed, told)) {
      Stream.concat(Stream.of(NEAR), FAR.stream()).forEach(member -> slow(sim, member));
      propose(sim);
      sim.runFor(Duration.ofSeconds(6));
      read(sim, ReadPolicy.LINEARIZABLE);
      sim.runFor(Duration.ofSeconds(6));
      assertThat(told).hasSize(2);
      assertThat(((Value) told.getLast()).result().text()).endsWith(" 2");
    }
  }

  private static void slow(Simulation sim, NodeId member) {
    var late = Latency.fixed(SETTINGS.pipeline().resendAfter().multipliedBy(2));
    var settings = sim.network().settings(CLIENT, member);
    sim.network().link(CLIENT, member, settings.withLatency(late));
  }
}
