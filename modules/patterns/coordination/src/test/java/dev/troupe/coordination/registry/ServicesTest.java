package dev.troupe.coordination.registry;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.state.Ask;
import dev.troupe.consensus.state.Outcome.Answered;
import dev.troupe.consensus.state.StateClient;
import dev.troupe.coordination.Coordination;
import dev.troupe.coordination.config.Key;
import dev.troupe.coordination.lease.HeldLease;
import dev.troupe.coordination.lease.Lease;
import dev.troupe.coordination.lease.LeaseHolder;
import dev.troupe.simulation.Simulation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ServicesTest {
  private static final String KEY = "services/mail/a";

  private final Map<String, Coordination> nodes = new TreeMap<>();
  private final Simulation sim =
      Simulation.seeded(1)
          .config("troupe.replicated-log.voters = [n1]")
          .nodes(
              2,
              node ->
                  Behaviors.setup(
                      context -> {
                        nodes.put(node.id().name(), Coordination.start(context, node));
                        return Behaviors.empty();
                      }))
          .start();
  private boolean hasHeld;

  @AfterEach
  void close() {
    sim.close();
  }

  private <R> R ask(Ask<R> request) {
    var reply = nodes.get("n1").ask(request).toCompletableFuture();
    sim.eventually(ofSeconds(30), "a reply", reply::isDone);
    return ((Answered<R>) reply.join()).reply();
  }

  /** Passes the news of n2's leases on, and from the first one delays all messages to n2. */
  private Behavior<LeaseHolder.News> delaying(ActorRef<LeaseHolder.News> subscriber, int millis) {
    return Behaviors.receiveMessage(
        news -> {
          if (!hasHeld) {
            hasHeld = true;
            sim.network().hold(sim.node("n1").id(), sim.node("n2").id());
            sim.after(
                ofMillis(millis),
                () -> sim.network().release(sim.node("n1").id(), sim.node("n2").id()));
          }
          subscriber.tell(news);
          return Behaviors.same();
        });
  }

  /** A lease that has just run out is valid again if a renewal's reply precedes the next check. */
  @ParameterizedTest
  @ValueSource(ints = {9_510, 9_560, 9_610, 9_800})
  void instanceReplacesItsFormerRegistrationWhileItsLeaseIsInDoubt(int delayMillis) {
    sim.runFor(ofSeconds(5));
    long former = ask(new Lease.Grant("former process", 20_000)).lease();
    ask(new Key.Write(former, List.of(), List.of(Key.Operation.put(KEY, "old"))));
    Coordination real = nodes.get("n2");
    Behavior<LeaseHolder.Message> leases =
        Behaviors.receive(
            (context, message) -> {
              var subscriber = ((LeaseHolder.Subscribe) message).subscriber();
              var proxy = context.spawnAnonymous(delaying(subscriber, delayMillis));
              real.leases().tell(new LeaseHolder.Subscribe(proxy));
              return Behaviors.same();
            });

    sim.node("n2")
        .call(
            "register",
            system -> {
              var holder = system.systemActorOf(leases, "leases", Props.empty());
              var coordination =
                  new Coordination(system, real.node(), real.group(), holder, real.patience());
              var registration = Services.register(coordination, "mail", "a", "new");
              system.systemActorOf(registration, "registration", Props.empty());
            });
    sim.runFor(ofSeconds(40));

    assertThat(ask(new Key.Get(KEY)).value()).contains("new");
  }

  @Test
  void instanceIsDeregisteredBeforeItsServerStopsAcceptingConnections() {
    sim.runFor(ofSeconds(5));
    spawn("registration", Services.register(nodes.get("n2"), "mail", "a", "address"));
    sim.runFor(ofSeconds(5));
    assertThat(ask(new Key.Get(KEY)).value()).contains("address");

    shutDownUntilUnbind();

    assertThat(ask(new Key.Get(KEY)).value()).isEmpty();
  }

  @Test
  void instanceThatShutsDownSparesItsSuccessorsRegistration() {
    sim.runFor(ofSeconds(5));
    spawn("registration", Services.register(nodes.get("n2"), "mail", "a", "address"));
    sim.runFor(ofSeconds(5));
    ask(new Key.Write(0, List.of(), List.of(Key.Operation.put(KEY, "successor"))));

    shutDownUntilUnbind();

    assertThat(ask(new Key.Get(KEY)).value()).contains("successor");
  }

  /** The shutdown of n2 then waits in that phase. */
  private void shutDownUntilUnbind() {
    var reached = new CompletableFuture<Done>();
    CoordinatedShutdown.get(nodes.get("n2").system())
        .addTask(
            CoordinatedShutdown.PhaseServiceUnbind(),
            "unbind",
            () -> {
              reached.complete(Done.done());
              return new CompletableFuture<>();
            });
    sim.node("n2").stop();
    sim.eventually(ofSeconds(10), "the phase service-unbind", reached::isDone);
  }

  /** A holder reports a lease as lost while the group still accepts writes under it. */
  @Test
  void lateWriteUnderALostLeaseLeavesTheInstanceRegistered() {
    sim.runFor(ofSeconds(5));
    HeldLease lost = acquireLease("lost");
    HeldLease current = acquireLease("current");
    var writes = new ArrayList<StateClient.Message>();
    var subscriptions = new ArrayList<LeaseHolder.Message>();
    Coordination real = nodes.get("n2");
    var intercepted =
        new Coordination(
            real.system(),
            real.node(),
            probe("group", writes),
            probe("leases", subscriptions),
            real.patience());
    spawn("registration", Services.register(intercepted, "mail", "a", "address"));
    sim.eventually(ofSeconds(1), "a subscription", () -> !subscriptions.isEmpty());
    var registration = ((LeaseHolder.Subscribe) subscriptions.getFirst()).subscriber();

    deliver(registration, new LeaseHolder.Held(lost));
    deliver(registration, new LeaseHolder.Lost(lost));
    deliver(registration, new LeaseHolder.Held(current));
    assertThat(writes).as("one write per lease").hasSize(2);
    deliver(real.group(), writes.removeLast());
    assertThat(ask(new Key.Get(KEY)).value()).contains("address");
    deliver(real.group(), writes.removeLast());
    assertThat(writes).as("retries under the lost lease").isEmpty();
    assertThat(ask(new Lease.Revoke(lost.number())).lived()).isTrue();

    assertThat(ask(new Key.Get(KEY)).value())
        .as("the registration after the lost lease is revoked")
        .contains("address");
  }

  private HeldLease acquireLease(String name) {
    var events = new ArrayList<LeaseHolder.News>();
    deliver(nodes.get("n2").leases(), new LeaseHolder.Subscribe(probe(name, events)));
    sim.eventually(ofSeconds(5), "a lease", () -> !events.isEmpty());
    return ((LeaseHolder.Held) events.getFirst()).lease();
  }

  private <M> void deliver(ActorRef<M> recipient, M message) {
    sim.node("n2").call("deliver", system -> recipient.tell(message));
    sim.runFor(ofMillis(500));
  }

  private <M> ActorRef<M> probe(String name, List<M> received) {
    return spawn(
        name,
        Behaviors.receiveMessage(
            message -> {
              received.add(message);
              return Behaviors.same();
            }));
  }

  private <M> ActorRef<M> spawn(String name, Behavior<M> behavior) {
    var actor = new CompletableFuture<ActorRef<M>>();
    sim.node("n2")
        .call("spawn", it -> actor.complete(it.systemActorOf(behavior, name, Props.empty())));
    sim.eventually(ofSeconds(1), "the start of " + name, actor::isDone);
    return actor.join();
  }
}
