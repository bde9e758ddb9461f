package dev.troupe.clusterjournal;

import dev.troupe.clusterjournal.protocol.ClusterJournalSettings;
import dev.troupe.clusterjournal.runtime.JournalRuntime;
import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.GetStatus;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Role;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Status;
import dev.troupe.core.ask.Asks;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.SimulationBuilder;
import dev.troupe.simulation.network.Cut;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.internal.JournalFailureException;

/**
 * A simulated cluster journal as its operator sees it. It starts on n1 to n3. The node {@code app}
 * is the only seed node and holds no replica; further nodes are spares.
 */
final class SimulatedJournal {

  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  /** Under load, a healthy follower lags by the entries in flight. */
  private static final int MAX_LAG = 50;

  private final Simulation sim;
  private final Map<Integer, Status> leaders = new TreeMap<>();

  SimulatedJournal(Simulation sim) {
    this.sim = sim;
  }

  static SimulationBuilder builder(long seed, int spares, Consumer<NodeId> onStart) {
    Function<NodeContext, Behavior<?>> guardian =
        node -> {
          onStart.accept(node.id());
          return Behaviors.empty();
        };
    var builder = Simulation.seeded(seed).nodes(3, guardian).client("app", guardian);
    IntStream.range(4, 4 + spares).forEach(i -> builder.client("n" + i, guardian));
    return builder
        .config(
            """
            pekko.actor.provider = cluster
            pekko.cluster.seed-nodes = ["pekko://simulation@node-app:25520"]
            pekko.cluster { seed-node-timeout = 1s, retry-unsuccessful-join-after = 1s, allow-weakly-up-members = 1s }
            pekko.cluster.typed.receptionist.distributed-data.gossip-interval = 500ms
            pekko.persistence.journal.plugin = troupe.cluster-journal
            pekko.persistence.snapshot-store.plugin = troupe.cluster-snapshot-store
            troupe.replicated-log { heartbeat-interval = 200ms, min-election-timeout = 800ms, max-election-timeout = 1600ms, lease = 700ms }
            troupe.cluster-journal { nodes = [node-n1, node-n2, node-n3], groups = 1, snapshot-every = 16KiB }
            """)
        .allowFailure(IOException.class)
        .allowFailure(JournalFailureException.class)
        .allowFailure(SwarmEntity.InjectedFailure.class);
  }

  /** Returns the setting {@code nodes} with these nodes. */
  static String nodes(String... names) {
    return Stream.of(names)
        .map(name -> "node-" + name)
        .collect(Collectors.joining(", ", "troupe.cluster-journal.nodes = [", "]"));
  }

  /** Runs a request on a node, and returns its result. */
  <T> T await(String node, Function<ActorSystem<?>, CompletionStage<T>> request) {
    var result = new CompletableFuture<CompletionStage<T>>();
    sim.node(node).call("request", system -> result.complete(request.apply(system)));
    var reply = result.thenCompose(stage -> stage);
    sim.eventually(Duration.ofMinutes(2), "the request completes", reply::isDone);
    return reply.join();
  }

  /** Waits until each group has a leader and three voters that are up to date and can vote. */
  void awaitHealth(int groups, Duration timeout) {
    awaitHealth("app", groups, timeout);
  }

  /** The same for a cluster without the node {@code app}: the given node queries the members. */
  void awaitHealth(String node, int groups, Duration timeout) {
    long deadline = sim.time().plus(timeout).toNanos();
    do {
      leaders.clear();
      sim.node(node).call("status", system -> askForStatus(system, groups));
      sim.runFor(POLL_INTERVAL);
    } while (problem(groups).isPresent() && sim.time().toNanos() < deadline);
    problem(groups).ifPresent(it -> sim.eventually(Duration.ZERO, it, () -> false));
  }

  private void askForStatus(ActorSystem<?> system, int groups) {
    for (int i = 0; i < groups; i++) {
      int group = i;
      var members =
          JournalRuntime.in(system)
              .node()
              .discovery()
              .peers(ReplicatedLog.key(ClusterJournalSettings.group(group)));
      for (SimulatedNode node : sim.nodes()) {
        members
            .find(new NodeId("node-" + node.id()))
            .ifPresent(
                member ->
                    Asks.get(system)
                        .<ReplicatedLog.Command, ReplicatedLog.Reply>ask(
                            member, to -> new GetStatus(0, to), POLL_INTERVAL)
                        .thenAccept(reply -> record(group, (Status) reply)));
      }
    }
  }

  private void record(int group, Status status) {
    if (status.role() == Role.LEADER) {
      leaders.put(group, status);
    }
  }

  private Optional<String> problem(int groups) {
    if (leaders.size() < groups) {
      return Optional.of("every group has a leader");
    }
    for (Status leader : leaders.values()) {
      if (!leader.missing().isEmpty() || leader.members().voters().size() != 3) {
        return Optional.of("every voter can vote");
      }
      if (leader.followers().stream()
          .anyMatch(it -> it.lag() > MAX_LAG || it.roundTrip().isEmpty())) {
        return Optional.of("every replica catches up");
      }
    }
    return Optional.empty();
  }

  /** Returns the leader of the first group, as of the last {@link #awaitHealth}. */
  SimulatedNode leader() {
    return sim.node(leaders.get(0).node().name().substring("node-".length()));
  }

  /** Returns a follower of the first group, as of the last {@link #awaitHealth}. */
  SimulatedNode follower() {
    return sim.node(
        leaders.get(0).followers().getFirst().node().name().substring("node-".length()));
  }

  void transferLeadership(String to) {
    var target = new NodeId("node-" + to);
    NodeId from = leaders.get(0).node();
    sim.node("app")
        .call(
            "transfer",
            system ->
                JournalRuntime.in(system)
                    .node()
                    .discovery()
                    .peers(ReplicatedLog.key(ClusterJournalSettings.group(0)))
                    .tell(
                        from, new ReplicatedLog.TransferLeadership(0, target, system.ignoreRef())));
    sim.runFor(Duration.ofSeconds(1));
  }

  Cut isolate(SimulatedNode node) {
    var others = sim.nodes().stream().filter(it -> it != node).map(SimulatedNode::id).toList();
    return sim.network().partition(List.of(node.id()), others);
  }

  void restart(String name, String settings) {
    SimulatedNode node = sim.node(name);
    node.kill();
    node.configure(settings);
    node.restart();
    sim.runFor(Duration.ofSeconds(3));
  }

  private static String folder(int group) {
    return ClusterJournalSettings.PATH + "." + ClusterJournalSettings.group(group);
  }

  /** Returns the size of each file in a group's folder. */
  static SortedMap<String, Long> files(SimulatedNode node, int group) {
    try {
      var folder = node.disk().folder(folder(group));
      var sizes = new TreeMap<String, Long>();
      for (String file : folder.list()) {
        sizes.put(file, folder.size(file));
      }
      return sizes;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static void deleteTables(SimulatedNode node) throws IOException {
    for (String file : files(node, 0).keySet()) {
      if (file.endsWith(".table")) {
        node.disk().folder(folder(0)).delete(file);
      }
    }
  }

  /** Flips a bit in every table file of the first group. */
  static void damageTables(SimulatedNode node) throws IOException {
    for (String file : files(node, 0).keySet()) {
      if (file.endsWith(".table")) {
        node.disk().rot(folder(0), file);
      }
    }
  }

  /**
   * Returns the files of this node's replicas, Raft logs and Raft snapshots that contain a text.
   */
  static List<String> filesContaining(SimulatedNode node, int groups, String text)
      throws IOException {
    var folders = new ArrayList<>(List.of("journal", "snapshots"));
    IntStream.range(0, groups).forEach(group -> folders.add(folder(group)));
    var found = new ArrayList<String>();
    for (String name : folders) {
      var folder = node.disk().folder(name);
      for (String file : folder.list()) {
        try (var in = folder.openForRead(file)) {
          var content = ByteBuffer.allocate((int) in.size());
          in.read(content, 0);
          if (new String(content.array(), StandardCharsets.ISO_8859_1).contains(text)) {
            found.add(name + "/" + file);
          }
        }
      }
    }
    return found;
  }
}
