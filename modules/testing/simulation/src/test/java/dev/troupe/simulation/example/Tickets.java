package dev.troupe.simulation.example;

import dev.troupe.core.Wire;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.ProtocolKey;
import dev.troupe.simulation.Fault;
import dev.troupe.simulation.Nemesis;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.junit.SimulationTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** The example of this module's README; {@link TicketsTest} runs it. */
final class Tickets {

  record Next(ActorRef<Ticket> replyTo) implements Wire {}

  record Ticket(int number) implements Wire {}

  record Given() implements Wire {}

  static final ProtocolKey<Next> KEY = new ProtocolKey<>("tickets", Next.class);

  /** Issues numbered tickets. The bug is that it replies before it persists. */
  static final class Counter extends EventSourcedBehavior<Next, Given, Integer> {

    Counter() {
      super(PersistenceId.ofUniqueId("counter"));
    }

    static Behavior<Next> create(NodeContext node) {
      return Behaviors.setup(
          context -> {
            node.discovery().announce(KEY, context.getSelf());
            return new Counter();
          });
    }

    @Override
    public Integer emptyState() {
      return 0;
    }

    @Override
    public CommandHandler<Next, Given, Integer> commandHandler() {
      return (count, next) -> {
        next.replyTo().tell(new Ticket(count + 1));
        return Effect().persist(new Given());
      };
    }

    @Override
    public EventHandler<Integer, Given> eventHandler() {
      return (count, given) -> count + 1;
    }
  }

  /** Runs on another node, requests a ticket every 10 ms, and records duplicates. */
  static Behavior<Object> client(NodeContext node, List<Ticket> twice) {
    Set<Ticket> tickets = new HashSet<>();
    return Behaviors.withTimers(
        timers -> {
          timers.startTimerAtFixedRate("ask", Duration.ofMillis(10));
          return Behaviors.receive(
              (context, message) -> {
                if (message instanceof Ticket ticket) {
                  if (!tickets.add(ticket)) {
                    twice.add(ticket);
                  }
                } else {
                  var next = new Next(context.getSelf().narrow());
                  node.discovery().peers(KEY).tell(new NodeId("counter"), next);
                }
                return Behaviors.same();
              });
        });
  }

  @SimulationTest(seeds = 150, mustReach = "crash")
  void noTicketIsGivenTwice(long seed) {
    List<Ticket> twice = new ArrayList<>();
    var world = Simulation.seeded(seed).node("counter", Counter::create);
    try (var sim = world.node("client", node -> client(node, twice)).start()) {
      sim.always("no ticket is given twice", twice::isEmpty);
      sim.nemesis(Nemesis.chaos().with(Fault.POWER_CUT).every(Duration.ofSeconds(1)).maxDown(1));
      sim.runFor(Duration.ofSeconds(10));
    }
  }
}
