package dev.troupe.simulation.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.core.Wire;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.SimulationFailure;
import dev.troupe.simulation.network.Cut;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.pekko.actor.Dropped;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.remote.artery.QuarantinedEvent;
import org.junit.jupiter.api.Test;

/** Which messages Artery drops between cluster nodes, and when it quarantines a node. */
class RemotingTest {

  record Note(int number, String text) implements Wire {}

  private static final String REMOTING = "pekko.remote.artery.advanced.";

  private final List<Integer> heard = new ArrayList<>();
  private final List<Object> events = new ArrayList<>();
  private int watched;

  private Behavior<Object> guardian() {
    return Behaviors.receive(Object.class)
        .onMessage(
            Note.class,
            note -> {
              heard.add(note.number());
              return Behaviors.same();
            })
        .build();
  }

  private Simulation start(String settings) {
    var sim =
        Simulation.seeded(1)
            .nodes(2, node -> guardian())
            .config("pekko.actor.provider = cluster")
            .config(settings)
            .start();
    Shop.awaitWholeCluster(sim);
    sim.node("n1").call("listen", this::listen);
    sim.runFor(Duration.ofSeconds(1));
    return sim;
  }

  private void listen(ActorSystem<?> system) {
    Behavior<Object> listener =
        Behaviors.receiveMessage(
            event -> {
              events.add(event);
              return Behaviors.same();
            });
    var actor = Adapter.toClassic(system.systemActorOf(listener, "listener", Props.empty()));
    var stream = Adapter.toClassic(system).eventStream();
    stream.subscribe(actor, Dropped.class);
    stream.subscribe(actor, QuarantinedEvent.class);
  }

  /** The guardian of n2, or an actor below it. */
  private static ActorRef<Object> n2(String name, ActorSystem<?> asker) {
    return ActorRefResolver.get(asker)
        .resolveActorRef("pekko://simulation@node-n2:25520/user" + name);
  }

  private static void send(Simulation sim, int first, int last, String text) {
    sim.node("n1")
        .call(
            "send",
            system -> {
              var there = n2("", system);
              IntStream.rangeClosed(first, last).forEach(i -> there.tell(new Note(i, text)));
            });
  }

  private static List<Integer> numbers(int first, int last) {
    return IntStream.rangeClosed(first, last).boxed().toList();
  }

  @Test
  void burstOverflowsTheOutboundQueue() {
    try (var sim = start("")) {
      send(sim, 1, 4_000, "");
      sim.runFor(Duration.ofSeconds(1));
      assertThat(heard).isEqualTo(numbers(1, 3_072));
      assertThat(events).hasSize(4_000 - 3_072).hasOnlyElementsOfType(Dropped.class);
      send(sim, 4_001, 4_002, "");
      sim.runFor(Duration.ofSeconds(1));
      assertThat(heard).endsWith(3_072, 4_001, 4_002);
    }
  }

  @Test
  void heldLinkFillsTheOutboundQueue() {
    try (var sim = start(REMOTING + "outbound-message-queue-size = 30")) {
      var n1 = sim.node("n1").id();
      var n2 = sim.node("n2").id();
      sim.network().hold(n1, n2);
      for (int i = 0; i < 5; i++) {
        send(sim, 10 * i, 10 * i + 9, "");
        sim.runFor(Duration.ofMillis(1));
      }
      sim.network().release(n1, n2);
      sim.runFor(Duration.ofSeconds(1));
      assertThat(heard)
          .startsWith(0, 1, 2)
          .hasSizeBetween(20, 30); // Pekko's own messages also occupy the queue
      assertThat(heard).isEqualTo(numbers(0, heard.size() - 1));
    }
  }

  private static Cut cut(Simulation sim) {
    return sim.network().partition(List.of(sim.node("n1").id()), List.of(sim.node("n2").id()));
  }

  /** Lets n1 watch this many actors of n2. Each watch is one system message. */
  private void watch(Simulation sim, int actors) {
    for (int i = 0; i < actors; i++) {
      String name = "/actor-" + ++watched;
      sim.node("n1")
          .call(
              "watch",
              it -> it.systemActorOf(watcher(n2(name, it)), name.substring(1), Props.empty()));
    }
  }

  private static Behavior<Object> watcher(ActorRef<Object> whom) {
    return Behaviors.setup(
        context -> {
          context.watch(whom);
          return Behaviors.receive(Object.class)
              .onSignal(Terminated.class, gone -> Behaviors.same())
              .build();
        });
  }

  @Test
  void unacknowledgedSystemMessageQuarantinesThePeer() {
    try (var sim = start(REMOTING + "give-up-system-message-after = 30 s")) {
      watch(sim, 1);
      sim.runFor(Duration.ofMinutes(1));
      var shortCut = cut(sim);
      watch(sim, 1);
      sim.runFor(Duration.ofSeconds(20));
      shortCut.heal();
      sim.runFor(Duration.ofMinutes(1));
      assertThat(events).as("both were acknowledged").isEmpty();
      cut(sim);
      watch(sim, 1);
      sim.runFor(Duration.ofSeconds(29));
      assertThat(events).isEmpty();
      sim.runFor(Duration.ofSeconds(2));
      assertThat(events).hasSize(1).hasOnlyElementsOfType(QuarantinedEvent.class);
    }
  }

  @Test
  void lostAcknowledgementQuarantinesThePeer() {
    try (var sim = start(REMOTING + "give-up-system-message-after = 30 s")) {
      sim.network().cut(sim.node("n2").id(), sim.node("n1").id());
      watch(sim, 1);
      sim.runFor(Duration.ofSeconds(31));
      assertThat(events).hasSize(1).hasOnlyElementsOfType(QuarantinedEvent.class);
    }
  }

  @Test
  void systemMessageBufferOverflowQuarantinesThePeer() {
    try (var sim = start(REMOTING + "system-message-buffer-size = 10")) {
      cut(sim);
      watch(sim, 10);
      sim.runFor(Duration.ofSeconds(1));
      assertThat(events).isEmpty();
      watch(sim, 1);
      sim.runFor(Duration.ofSeconds(1));
      assertThat(events)
          .hasSize(2)
          .hasAtLeastOneElementOfType(Dropped.class)
          .hasAtLeastOneElementOfType(QuarantinedEvent.class);
    }
  }

  @Test
  void largeMessageNeedsALargeMessageDestination() {
    String large = "very ".repeat(100_000) + "large";
    try (var sim = start("pekko.remote.artery.large-message-destinations = [\"/user\"]")) {
      send(sim, 1, 1, large);
      sim.runFor(Duration.ofSeconds(1));
      assertThat(heard).containsExactly(1);
      send(sim, 2, 2, large.repeat(5));
      assertThatThrownBy(() -> sim.runFor(Duration.ofSeconds(1)))
          .isInstanceOf(SimulationFailure.class)
          .hasMessageContaining("maximum-large-frame-size = 2097152");
    }
  }
}
