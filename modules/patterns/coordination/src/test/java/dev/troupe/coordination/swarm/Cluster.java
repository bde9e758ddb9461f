package dev.troupe.coordination.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.consensus.state.Ask;
import dev.troupe.consensus.state.Outcome;
import dev.troupe.consensus.state.Outcome.Answered;
import dev.troupe.consensus.state.Outcome.Refused;
import dev.troupe.consensus.state.StateForm;
import dev.troupe.coordination.Coordination;
import dev.troupe.coordination.CoordinationSettings;
import dev.troupe.core.ask.Asks;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.simulation.Check;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.SimulationBuilder;
import dev.troupe.simulation.Swarm;
import dev.troupe.simulation.UserCode;
import dev.troupe.simulation.disk.DiskImage;
import dev.troupe.text.Texts;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Three voters and a client node, with limits scaled down, and an operator's view of them. */
final class Cluster {

  static final List<String> VOTERS = List.of("n1", "n2", "n3");
  static final String CLIENT = "client";
  static final List<String> NODES = List.of("n1", "n2", "n3", CLIENT);
  static final Duration LEASE = Duration.ofSeconds(3);

  private static final Duration POLL = Duration.ofMillis(700);
  private static final int MAX_FRAME_BYTES = 256 * 1024;
  private static final StateForm<?> CODEC =
      Coordination.group(new CoordinationSettings(1, 1, LEASE, LEASE)).form();

  /** What application code has access to on a node. */
  record Host(ActorContext<?> context, Coordination coordination, UserCode code) {
    String name() {
      return coordination.node().id().name();
    }
  }

  private record Task(Consumer<Host> action) {}

  private final Swarm swarm;
  private final Simulation sim;
  private final RandomGenerator random;
  private final int maxEntries;
  private final List<Consumer<Host>> applications = new ArrayList<>();
  private final Map<String, List<ActorRef<?>>> running = new TreeMap<>();
  private final Map<String, String> exits = new TreeMap<>();

  Cluster(SimulationBuilder world, Swarm swarm) {
    this.swarm = swarm;
    random = swarm.random("cluster");
    maxEntries = swarm.pick("max-entries", 100, 1_000_000);
    sim =
        world
            .config(
                """
                troupe.replicated-log {
                  voters = [n1, n2, n3]
                  heartbeat-interval = 170ms
                  snapshot-every-entries = %d
                  snapshot-every-bytes = 500000
                  trailing-entries = 5
                  max-sessions = %d
                }
                troupe.calls.abandon-after = 1s
                troupe.coordination {
                  lease-ttl = 3s, timeout = 6s, job-timeout = 5s, max-entries = %d, history = %d
                }
                troupe.journal { segment-size = 256KiB, checkpoint-interval = 128KiB, reserve = 0 }
                """
                    .formatted(
                        swarm.pick("snapshot interval", 30, 200),
                        swarm.pick("max-sessions", 5, 10_000),
                        maxEntries,
                        swarm.pick("history", 3, 10_000)))
            .settingsChanges(
                "troupe.coordination { max-entries = 90, history = 1 }",
                "troupe.coordination.lease-ttl = 2s",
                "troupe.replicated-log.snapshot-every-entries = 15")
            .idlePeriod(Duration.ofSeconds(15))
            .longAbsence(Duration.ofSeconds(15))
            .check(Check.values())
            // A member stops when its disk fails. If it stays down, the health check says why.
            .allowFailure(IOException.class)
            .allowFailure(UserCode.InjectedFailure.class)
            .allowFailure(ElectionWorkload.LeaderFailure.class)
            .onExit((node, reason) -> exits.put(node.id().name(), reason))
            .nodes(VOTERS.size(), this::guardian)
            .client(CLIENT, this::guardian)
            .start();
  }

  private Behavior<Task> guardian(NodeContext node) {
    return Behaviors.setup(
        context -> {
          var host = new Host(context, Coordination.start(context, node), UserCode.of(node));
          running.put(host.name(), new ArrayList<>());
          applications.forEach(application -> application.accept(host));
          return Behaviors.receiveMessage(
              task -> {
                task.action().accept(host);
                return Behaviors.same();
              });
        });
  }

  Simulation simulation() {
    return sim;
  }

  Swarm swarm() {
    return swarm;
  }

  int maxEntries() {
    return maxEntries;
  }

  long nanos() {
    return sim.time().toNanos();
  }

  String anyNode() {
    return NODES.get(random.nextInt(NODES.size()));
  }

  /** Runs an action on a node, unless the node is down. */
  void on(String node, Consumer<Host> action) {
    sim.node(node).tell(new Task(action));
  }

  /** Runs a supervised actor on each of the nodes, and again after every restart of a node. */
  void deploy(List<String> nodes, Function<Host, Behavior<?>> behavior) {
    Consumer<Host> application =
        host -> {
          if (nodes.contains(host.name())) {
            spawn(host, behavior.apply(host));
          }
        };
    sim.runFor(Duration.ofMillis(1)); // so that no guardian starts it a second time
    applications.add(application);
    nodes.forEach(node -> on(node, application));
  }

  /** Starts a supervised actor that runs until its node or the applications stop. */
  ActorRef<?> spawn(Host host, Behavior<?> behavior) {
    ActorRef<?> actor = host.context().spawnAnonymous(host.code().supervised(behavior));
    running.get(host.name()).add(actor);
    return actor;
  }

  void stopApplications() {
    applications.clear();
    NODES.forEach(node -> on(node, host -> running.get(node).forEach(host.context()::stop)));
  }

  /** Sends a request from a node. The callback is not called if the node stops first. */
  <R> void send(String node, Ask<R> request, Consumer<Outcome<R>> callback) {
    on(
        node,
        host ->
            host.coordination()
                .ask(request)
                .thenAccept(
                    outcome ->
                        // A step of its own, in which a failed assertion fails the run.
                        sim.after(Duration.ZERO, () -> received(request, outcome, callback))));
  }

  private <R> void received(Ask<R> request, Outcome<R> outcome, Consumer<Outcome<R>> callback) {
    if (outcome instanceof Answered<R>(R reply)) {
      assertThat(CODEC.bytes(reply).length)
          .as("bytes of the reply to a %s", request.getClass().getSimpleName())
          .isLessThan(MAX_FRAME_BYTES);
    } else if (outcome instanceof Refused<R>(String reason) && reason.contains("max-entries")) {
      sim.reached("limit-reached");
    }
    callback.accept(outcome);
  }

  /** Sends a request from the client, and waits for the outcome. */
  <R> Outcome<R> call(Ask<R> request) {
    var outcomes = new ArrayList<Outcome<R>>();
    send(CLIENT, request, outcomes::add);
    sim.eventually(Duration.ofSeconds(12), "a request completes", () -> !outcomes.isEmpty());
    return outcomes.getFirst();
  }

  /** Repeats a request until it has a reply. */
  <R> R reply(Ask<R> request) {
    String name = "a healthy group answers a " + request.getClass().getSimpleName();
    return eventually(Duration.ofSeconds(20), name, request, reply -> true);
  }

  /** Repeats a request until its reply meets the condition. */
  <R> R eventually(Duration timeout, String name, Ask<R> request, Predicate<R> condition) {
    long deadline = nanos() + timeout.toNanos();
    while (true) {
      Outcome<R> outcome = call(request);
      if (outcome instanceof Answered<R>(R reply) && condition.test(reply)) {
        return reply;
      }
      if (nanos() > deadline) {
        throw new AssertionError(
            "not true in time: %s%n%s".formatted(name, Texts.cut(outcome.toString(), 500)));
      }
      sim.runFor(POLL);
    }
  }

  /** Lets an idle period or an outage of days pass. */
  void skipIdleTime() {
    sim.runUntil(Duration.ofDays(10), () -> !sim.isIdle());
  }

  /** Does what the manual tells an operator to do with a member whose files are damaged. */
  void replaceUnreadableDisks() {
    for (NodeId id : sim.damagedNodes()) {
      var node = sim.node(id.name());
      node.kill();
      node.restart();
      sim.runFor(Duration.ofSeconds(1));
      if (!node.isUp()) {
        node.disk().restore(DiskImage.EMPTY);
        node.restart();
      }
    }
  }

  /** Waits until all nodes are up, and all three members vote and have caught up. */
  void awaitHealth(Duration timeout) {
    long deadline = nanos() + timeout.toNanos();
    for (var problem = problem(); problem.isPresent(); problem = problem()) {
      if (nanos() > deadline) {
        throw new AssertionError("health did not return: " + problem.get());
      }
    }
  }

  private Optional<String> problem() {
    var statuses = new ArrayList<ReplicatedLog.Status>();
    VOTERS.forEach(node -> on(node, host -> status(host, statuses::add)));
    sim.runFor(POLL);
    for (var node : sim.nodes()) {
      if (!node.isUp()) {
        return Optional.of("a node is down: " + Texts.cut("" + exits.get(node.id().name()), 300));
      }
    }
    var leader = statuses.stream().filter(status -> !status.followers().isEmpty()).findFirst();
    if (leader.isEmpty() || statuses.size() < VOTERS.size()) {
      return Optional.of("there is no leader");
    }
    var status = leader.get();
    if (!status.missing().isEmpty() || status.members().voters().size() < VOTERS.size()) {
      return Optional.of("a member has no vote\n" + status);
    }
    return statuses.stream()
        .filter(member -> member.last() < status.commit() - 2)
        .findFirst()
        .map(member -> "a member lags\n" + member);
  }

  private static void status(Host host, Consumer<ReplicatedLog.Status> callback) {
    NodeContext node = host.coordination().node();
    node.discovery()
        .peers(ReplicatedLog.key(Coordination.GROUP))
        .find(node.id())
        .ifPresent(
            member ->
                Asks.get(host.context().getSystem())
                    .ask(
                        member,
                        (ActorRef<ReplicatedLog.Reply> to) -> new ReplicatedLog.GetStatus(1, to),
                        POLL)
                    .thenAccept(reply -> callback.accept((ReplicatedLog.Status) reply)));
  }

  /** Shows that every member can read its own data. */
  void restartOneByOne(Duration timeout) {
    for (String voter : VOTERS) {
      sim.node(voter).kill();
      sim.node(voter).restart();
      awaitHealth(timeout);
    }
  }
}
