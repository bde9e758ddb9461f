package dev.troupe.clusterjournal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.clusterjournal.JournalStatus.Replica;
import dev.troupe.clusterjournal.protocol.Failures;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.SimulationBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Down;
import org.apache.pekko.stream.javadsl.Sink;

/**
 * A simulated journal under load, operated through {@link JournalAdmin}. Four {@link Counting}
 * actors on the node {@code app} write five times a second each, and every acknowledgement is
 * audited. The nodes n1 to n5 can hold replicas.
 */
final class OperatedJournal implements AutoCloseable {

  static final Duration TIMEOUT = Duration.ofSeconds(90);

  /** One in each quarter of the slices. */
  private static final List<String> IDS =
      Stream.of(100, 400, 700, 1000).map(Character::toString).toList();

  final Simulation sim;
  final SimulatedJournal journal;

  /** Why each node last exited by itself. */
  final SortedMap<String, String> exits = new TreeMap<>();

  private final SortedMap<String, Long> acknowledged = new TreeMap<>();
  private final List<String> violations = new ArrayList<>();
  private boolean isPaused;

  OperatedJournal(long seed, String settings) {
    this(SimulatedJournal.builder(seed, 2, node -> {}).config(settings));
  }

  OperatedJournal(SimulationBuilder builder) {
    sim = builder.onExit((node, reason) -> exits.put(node.id().name(), reason.toString())).start();
    journal = new SimulatedJournal(sim);
    sim.always("each acknowledged event follows the last one", violations::isEmpty);
    IDS.forEach(id -> acknowledged.put(id, 0L));
    startLoad();
  }

  /** Returns the journal's names of these simulated nodes. */
  static List<String> names(String... nodes) {
    return Stream.of(nodes).map(it -> "node-" + it).toList();
  }

  /** Starts the actors; needed again after a restart of {@code app}. */
  void startLoad() {
    for (String id : IDS) {
      var load = Behaviors.supervise(load(id)).onFailure(SupervisorStrategy.resume());
      sim.node("app")
          .call("load", on -> on.systemActorOf(load, "load-" + IDS.indexOf(id), Props.empty()));
    }
  }

  private Behavior<Object> load(String id) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers -> {
                  timers.startTimerWithFixedDelay("tick", Duration.ofMillis(200));
                  var running = new ArrayList<ActorRef<Counting.Command>>();
                  return Behaviors.receiveMessage(
                      message -> {
                        if (message instanceof Long number) {
                          acknowledged(id, number);
                        } else if (message.equals("stopped")) {
                          running.clear();
                        } else if (running.isEmpty()) {
                          running.add(context.spawnAnonymous(new Counting(id, false)));
                          context.watchWith(running.getFirst(), "stopped");
                        } else if (!isPaused) {
                          running.getFirst().tell(new Counting.Next(context.getSelf().narrow()));
                        }
                        return Behaviors.same();
                      });
                }));
  }

  private void acknowledged(String id, long number) {
    if (number <= acknowledged.put(id, number)) {
      violations.add(id + " acknowledged " + number + " again");
    }
  }

  /** Keeps the actors running, but idle. Returns once their writes have reached all replicas. */
  void pauseLoad() {
    isPaused = true;
    sim.runFor(Duration.ofSeconds(2));
  }

  void resumeLoad() {
    isPaused = false;
  }

  SortedMap<String, Long> acknowledged() {
    return new TreeMap<>(acknowledged);
  }

  /** Makes the audit accept the loss of everything that was acknowledged after this. */
  void rewindTo(SortedMap<String, Long> earlier) {
    acknowledged.putAll(earlier);
  }

  /** Waits until every actor has written again. */
  void awaitWrites() {
    var before = acknowledged();
    sim.eventually(
        TIMEOUT,
        "every actor writes",
        () -> IDS.stream().allMatch(id -> acknowledged.get(id) > before.get(id) + 1));
  }

  /** Asserts that every actor can write, and that the journal has its events without a gap. */
  void audit() {
    awaitWrites();
    for (String id : IDS) {
      long atLeast = acknowledged.get(id);
      List<Object> events =
          journal.await(
              "app",
              on ->
                  SwarmWorkload.queries(on)
                      .currentEventsByPersistenceId(id, 0, Long.MAX_VALUE)
                      .map(it -> it.event())
                      .runWith(Sink.seq(), on));
      assertThat(events.size()).isGreaterThanOrEqualTo((int) atLeast);
      assertThat(events).isEqualTo(LongStream.rangeClosed(1, events.size()).boxed().toList());
    }
  }

  <T> T admin(Function<JournalAdmin, CompletionStage<T>> request) {
    return journal.await("app", on -> request.apply(JournalAdmin.get(on)));
  }

  /** Returns the failure of a request, or null if it succeeds. */
  Throwable failure(Function<JournalAdmin, CompletionStage<?>> request) {
    return admin(it -> request.apply(it).handle((result, failure) -> Failures.cause(failure)));
  }

  JournalStatus status() {
    return admin(JournalAdmin::status);
  }

  JournalStatus awaitStatus(Predicate<JournalStatus> condition) {
    Duration deadline = sim.time().plus(TIMEOUT);
    JournalStatus status = status();
    while (!condition.test(status) && sim.time().compareTo(deadline) < 0) {
      sim.runFor(Duration.ofMillis(500));
      status = status();
    }
    assertThat(status).matches(condition);
    return status;
  }

  /** Waits until every group has this many voters, and all of them are up. */
  JournalStatus awaitRedundancy(int factor) {
    return awaitStatus(
        status ->
            status.resizing().isEmpty()
                && status.toleratedFailures() == (factor - 1) / 2
                && status.groups().stream()
                    .allMatch(
                        group ->
                            group.learners().isEmpty()
                                && group.voters().size() == factor
                                && group.voters().stream()
                                    .allMatch(it -> it.state() == JournalStatus.State.UP)));
  }

  static SortedSet<String> voters(JournalStatus status) {
    var all = new TreeSet<String>();
    status.groups().forEach(it -> it.voters().stream().map(Replica::node).forEach(all::add));
    return all;
  }

  /** Cuts the power of these nodes, and downs them so that Pekko admits others. */
  void crash(String... nodes) {
    Stream.of(nodes).forEach(node -> sim.node(node).crash());
    for (String node : nodes) {
      var address = new Address("pekko", "simulation", "node-" + node, 25520);
      sim.node("app").call("down", on -> Cluster.get(on).manager().tell(new Down(address)));
    }
    sim.runFor(Duration.ofSeconds(3));
  }

  void startEmpty(String... nodes) {
    for (String node : nodes) {
      sim.node(node).disk().replace();
      sim.node(node).restart();
    }
  }

  /** Waits until these nodes reply. */
  void awaitRunning(String... nodes) {
    awaitStatus(
        status ->
            status.nodes().stream()
                .filter(it -> it.reachable() && it.freeBytes() > 0)
                .map(JournalStatus.Node::name)
                .toList()
                .containsAll(names(nodes)));
    sim.runFor(Duration.ofSeconds(2)); // until their members are discovered too
  }

  /** Loses all disks, and starts every node with these settings. */
  void rebuild(String settings) {
    sim.nodes().forEach(node -> node.crash());
    for (var node : sim.nodes()) {
      node.disk().replace();
      node.configure(settings);
      node.restart();
    }
    startLoad();
  }

  @Override
  public void close() {
    sim.close();
  }
}
