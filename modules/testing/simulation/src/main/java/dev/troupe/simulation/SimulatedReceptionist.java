package dev.troupe.simulation;

import dev.troupe.core.Wire;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.ProtocolKey;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.internal.receptionist.DefaultServiceKey;
import org.apache.pekko.actor.typed.internal.receptionist.LocalReceptionist;
import org.apache.pekko.actor.typed.internal.receptionist.ReceptionistMessages;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.actor.typed.receptionist.Receptionist;
import org.apache.pekko.actor.typed.receptionist.ServiceKey;

/**
 * Simulates Pekko's cluster receptionist: every 500 ms each node sends its registrations to the
 * local receptionists of the others. Pekko creates one per node, and it stays idle until its first
 * use.
 */
final class SimulatedReceptionist extends Receptionist {

  private static final Duration PERIOD = Duration.ofMillis(500);
  private static final ProtocolKey<Object> KEY =
      new ProtocolKey<>("pekko-receptionist", Object.class);

  private final ActorRef<Object> actor;

  /**
   * @param all returns the current nodes of the simulation
   */
  SimulatedReceptionist(ActorSystem<?> system, NodeContext node, Supplier<List<NodeId>> all) {
    Behavior<Object> behavior =
        Behaviors.setup(
            context -> Behaviors.withTimers(timers -> new Body(context, timers, node, all)));
    actor = system.systemActorOf(behavior, LocalReceptionist.name(), Props.empty());
  }

  @Override
  public ActorRef<Command> ref() {
    return actor.narrow();
  }

  private record Tell() {}

  /** An actor, with the parts of the key under which it is registered. */
  record Service(String id, String type, ActorRef<Void> actor) {

    private static Service of(ServiceKey<?> key, ActorRef<?> actor) {
      return new Service(
          key.id(), ((DefaultServiceKey<?>) key).typeName(), actor.<Void>unsafeUpcast());
    }

    private ServiceKey<Void> key() {
      return new DefaultServiceKey<>(id, type);
    }
  }

  /** All registrations of one node. */
  record Registered(String node, List<Service> services) implements Wire {}

  private static final class Body extends AbstractBehavior<Object> {

    private final TimerScheduler<Object> timers;
    private final NodeContext node;
    private final Supplier<List<NodeId>> all;
    private final Set<Service> own = new LinkedHashSet<>();
    private final Map<String, Set<Service>> others = new LinkedHashMap<>();
    private ActorRef<Command> local; // null until the first use

    private Body(
        ActorContext<Object> context,
        TimerScheduler<Object> timers,
        NodeContext node,
        Supplier<List<NodeId>> all) {
      super(context);
      this.timers = timers;
      this.node = node;
      this.all = all;
    }

    private void begin() {
      local = getContext().spawn(LocalReceptionist.behavior(), "local");
      node.discovery().announce(KEY, getContext().getSelf());
      timers.startTimerWithFixedDelay(new Tell(), PERIOD);
    }

    @Override
    public Receive<Object> createReceive() {
      return newReceiveBuilder()
          .onMessage(Tell.class, tick -> tell())
          .onMessage(Registered.class, this::learn)
          .onMessage(Command.class, this::asked)
          .onSignal(Terminated.class, this::ended)
          .build();
    }

    private Behavior<Object> asked(Command command) {
      if (local == null) {
        begin();
      }
      if (command instanceof ReceptionistMessages.Register<?> register) {
        own.add(Service.of(register.key(), register.serviceInstance()));
        getContext().watch(register.serviceInstance());
      } else if (command instanceof ReceptionistMessages.Deregister<?> deregister) {
        own.remove(Service.of(deregister.key(), deregister.serviceInstance()));
      }
      local.tell(command);
      return this;
    }

    private Behavior<Object> ended(Terminated service) {
      own.removeIf(registered -> registered.actor().equals(service.getRef()));
      return this;
    }

    private Behavior<Object> tell() {
      var registered = new Registered(node.id().name(), List.copyOf(own));
      var peers = node.discovery().peers(KEY);
      all.get().stream()
          .filter(other -> !other.equals(node.id()))
          .forEach(other -> peers.tell(other, registered));
      return this;
    }

    private Behavior<Object> learn(Registered news) {
      var now = new LinkedHashSet<>(news.services());
      Set<Service> before = others.put(news.node(), now);
      if (before != null) {
        before.stream()
            .filter(service -> !now.contains(service))
            .forEach(gone -> local.tell(deregister(gone.key(), gone.actor())));
      }
      now.stream()
          .filter(service -> before == null || !before.contains(service))
          .forEach(found -> local.tell(register(found.key(), found.actor())));
      return this;
    }
  }
}
