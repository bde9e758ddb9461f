package dev.troupe.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.node.NodeContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.receptionist.Receptionist;
import org.apache.pekko.actor.typed.receptionist.ServiceKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Pekko's receptionist lists the actors of all nodes, as in a cluster. */
@Timeout(60)
class ReceptionistTest {

  private static final ServiceKey<String> KEY = ServiceKey.create(String.class, "bell");

  private final List<String> rung = new ArrayList<>();
  private final List<Integer> listed = new ArrayList<>();

  /** Registers a service that stops on "stop" and deregisters on "deregister". */
  private Behavior<Object> server(NodeContext node) {
    return Behaviors.setup(
        context -> {
          ActorRef<String> bell =
              context.spawn(
                  Behaviors.receiveMessage(
                      word -> {
                        rung.add(word + " on " + node.id());
                        return word.equals("stop") ? Behaviors.stopped() : Behaviors.same();
                      }),
                  "bell");
          ActorRef<Receptionist.Command> receptionist = context.getSystem().receptionist();
          receptionist.tell(Receptionist.register(KEY, bell));
          return Behaviors.receiveMessage(
              message -> {
                receptionist.tell(Receptionist.deregister(KEY, bell));
                return Behaviors.same();
              });
        });
  }

  /** Forwards each message to all listed services. */
  private Behavior<Object> client() {
    return Behaviors.setup(
        context -> {
          context
              .getSystem()
              .receptionist()
              .tell(Receptionist.subscribe(KEY, context.getSelf().narrow()));
          List<ActorRef<String>> bells = new ArrayList<>();
          return Behaviors.receiveMessage(
              message -> {
                if (message instanceof Receptionist.Listing listing) {
                  bells.clear();
                  bells.addAll(listing.getServiceInstances(KEY));
                  listed.add(bells.size());
                } else {
                  bells.forEach(bell -> bell.tell(message.toString()));
                }
                return Behaviors.same();
              });
        });
  }

  private Simulation start() {
    Simulation sim =
        Simulation.seeded(1)
            .node("s1", this::server)
            .node("s2", this::server)
            .node("client", node -> client())
            .start();
    sim.runFor(Duration.ofSeconds(5));
    assertThat(listed.getLast()).isEqualTo(2);
    return sim;
  }

  @Test
  void remoteActorsAreListedAndReachable() {
    try (Simulation sim = start()) {
      sim.node("client").tell("ding");
      sim.runFor(Duration.ofSeconds(5));
      assertThat(rung).containsExactlyInAnyOrder("ding on s1", "ding on s2");
    }
  }

  @Test
  void deregisteredOrStoppedActorIsNoLongerListed() {
    try (Simulation sim = start()) {
      sim.node("s1").tell("deregister");
      sim.runFor(Duration.ofSeconds(5));
      assertThat(listed.getLast()).isEqualTo(1);
      sim.node("client").tell("stop");
      sim.runFor(Duration.ofSeconds(5));
      assertThat(rung).containsExactly("stop on s2");
      assertThat(listed.getLast()).isZero();
    }
  }

  @Test
  void crashedNodeIsUnlistedUntilItRestarts() {
    try (Simulation sim = start()) {
      sim.node("s1").crash();
      sim.runFor(Duration.ofMinutes(1));
      assertThat(listed.getLast()).isEqualTo(1);
      sim.node("s1").restart();
      sim.runFor(Duration.ofSeconds(5));
      assertThat(listed.getLast()).isEqualTo(2);
    }
  }
}
