package dev.troupe.benchmarks.month;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.benchmarks.load.Wait;
import dev.troupe.benchmarks.month.JournalCli.Status;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Follows the procedures of {@code modules/docs/operate}. Every node in {@code nodes} is a voter of
 * every group.
 */
final class Operator {

  private static final int MAX_GROUPS = 4;
  private static final int MAX_DOWNTIME_MILLIS = 4000;

  private record Backup(String file, Instant startedAt) {}

  private final Pods pods;
  private final JournalCli cli;
  private final Clients clients;
  private final RandomGenerator random;
  private final Settings settings;
  private Optional<Backup> manualBackup = Optional.empty();
  private int names;
  private int backups;

  Operator(Settings settings, Pods pods, JournalCli cli, Clients clients, RandomGenerator random) {
    this.pods = pods;
    this.cli = cli;
    this.clients = clients;
    this.random = random;
    this.settings = settings;
  }

  void install() throws Exception {
    startJournal(newNames(3));
  }

  /** Returns a summary of what was done. */
  String perform(Operation operation) throws Exception {
    String node = some(1).getFirst();
    return switch (operation) {
      case RESTART -> {
        pods.stop(node);
        pods.start(node);
        yield "restarted " + node + " with SIGTERM";
      }
      case KILL -> {
        kill(List.of(node));
        pods.start(node);
        yield "restarted " + node + " after kill -9";
      }
      case NEW_ADDRESS -> {
        kill(List.of(node));
        pods.changeAddress(node);
        pods.start(node);
        yield "killed " + node + ", and started it at another address";
      }
      case LOST_VOLUME -> {
        List<String> lost = some(settings.replicationFactor / 2);
        kill(lost);
        startEmpty(lost);
        yield "started " + lost + " with empty folders";
      }
      case POWER_FAILURE -> {
        List<String> all = pods.names();
        kill(all);
        for (String name : all) {
          pods.changeAddress(name);
          pods.start(name);
        }
        yield "killed all nodes, and started them at other addresses";
      }
      case COMPACT -> {
        cli.run(node, "compact");
        yield "compacted through " + node;
      }
      case BACKUP -> "wrote and verified " + Path.of(backUp(node).file()).getFileName();
      case RESIZE -> resize(node);
      case REPLACE -> replace();
      case MORE_GROUPS -> moreGroups();
      case LOST_QUORUM -> loseQuorum();
      case RESTORE -> restore(node);
    };
  }

  /**
   * Waits until all nodes are ready, and each reports a healthy journal that matches the settings.
   */
  void awaitFullRedundancy() throws Exception {
    for (String node : pods.names()) {
      awaitReady(node);
      cli.await(node, "full redundancy", this::hasFullRedundancy);
    }
  }

  private boolean hasFullRedundancy(Status status) {
    JsonNode groups = status.json().path("groups");
    long journalGroups =
        groups.findValuesAsText("name").stream()
            .filter(it -> it.startsWith("cluster-journal-"))
            .count();
    var voters = new TreeSet<>(settings.nodes);
    return status.isHealthy()
        && status.toleratedFailures() == settings.replicationFactor / 2
        && journalGroups == settings.groups
        && groups
            .valueStream()
            .allMatch(
                it -> voters.equals(new TreeSet<>(it.path("voters").findValuesAsText("node"))));
  }

  private void awaitReady(String node) throws Exception {
    Wait.until(node + " is ready", pods.get(node)::isReady);
  }

  /** Starts three nodes with empty folders, and pins the identity of their journal. */
  private void startJournal(List<String> nodes) throws Exception {

    settings.nodes = nodes;
    settings.replicationFactor = nodes.size();
    settings.journalId = 0;
    pods.configure(settings.text());
    startEmpty(nodes);
    awaitFullRedundancy();
    Status status = cli.await(nodes.getFirst(), "a healthy journal", Status::isHealthy);
    settings.journalId = status.json().path("journal_id").asLong();
    pods.configure(settings.text());
  }

  private String resize(String caller) throws Exception {
    List<String> nodes = settings.nodes.size() == 3 ? union(settings.nodes, newNames(2)) : some(3);
    startNewNodes(nodes, caller);
    resizeTo(nodes, caller);
    finishResizing(nodes);
    return "resized to " + nodes;
  }

  private void resizeTo(List<String> nodes, String caller) throws Exception {
    String factor = Integer.toString(nodes.size());
    cli.run(caller, "resize", String.join(",", nodes), "--replication-factor", factor);
  }

  private String replace() throws Exception {
    String old = some(1).getFirst();
    String by = newNames(1).getFirst();
    List<String> others = without(settings.nodes, List.of(old));
    List<String> nodes = union(others, List.of(by));
    pods.kill(old);
    startNewNodes(nodes, others.getFirst());
    cli.run(others.getFirst(), "replace", old, by);
    finishResizing(nodes);
    return "replaced %s with %s".formatted(old, by);
  }

  /** Adds the new names to the settings of all nodes, and only then starts those nodes. */
  private void startNewNodes(List<String> nodes, String caller) throws Exception {
    List<String> added = without(nodes, settings.nodes);
    settings.nodes = union(settings.nodes, added);
    pods.configure(settings.text());
    startEmpty(added);
    awaitRunning(added, caller);
  }

  /** Removes the nodes that were left out, and restarts the others with the final settings. */
  private void finishResizing(List<String> nodes) throws Exception {
    for (String node : without(settings.nodes, nodes)) {
      if (pods.names().contains(node)) {
        pods.stop(node);
      }
      pods.remove(node);
    }
    settings.nodes = nodes;
    settings.replicationFactor = nodes.size();
    restartAll();
  }

  private String moreGroups() throws Exception {
    settings.groups = Math.min(MAX_GROUPS, 2 * settings.groups);
    restartAll();
    return "restarted the nodes one at a time with %d groups".formatted(settings.groups);
  }

  private void restartAll() throws Exception {
    pods.configure(settings.text());
    for (String node : pods.names()) {
      pods.stop(node);
      pods.start(node);
      awaitReady(node);
      cli.await(
          node, "all voters up", it -> it.toleratedFailures() == settings.replicationFactor / 2);
    }
  }

  /** The audit accepts the loss of only those writes that the survivors were not known to have. */
  private String loseQuorum() throws Exception {
    List<String> lost = some(settings.replicationFactor / 2 + 1);
    List<String> survivors = without(settings.nodes, lost);
    String caller = survivors.getFirst();
    Instant replicated = awaitReplication(caller);
    kill(lost);
    clients.allowLossSince(replicated);
    boolean startsFirst = random.nextBoolean();
    if (startsFirst) {
      startEmpty(lost);
    }
    cli.await(
        caller,
        "no quorum, and all survivors",
        it -> it.toleratedFailures() < 0 && running(it).containsAll(survivors));
    String gone = String.join(",", lost);
    cli.run(caller, "force-new-cluster", "--gone", gone);
    cli.run(caller, "force-new-cluster", "--gone", gone, "--yes");
    if (!startsFirst) {
      startEmpty(lost);
    }
    awaitRunning(lost, caller);
    resizeTo(settings.nodes, caller);
    return "lost the volumes of %s, forced a new cluster, and resized it".formatted(lost);
  }

  /** Returns a time such that all voters have what was acknowledged before it. */
  private Instant awaitReplication(String node) throws Exception {
    Instant start = Instant.now();
    JsonNode before = cli.await(node, "a healthy journal", Status::isHealthy).json().path("groups");
    for (int i = 0; i < before.size(); i++) {
      String group = "/groups/" + i;
      long commit = before.get(i).path("commit").asLong();
      cli.await(
          node,
          "that all voters have caught up",
          it -> it.isHealthy() && replicated(it.json().at(group)) >= commit);
    }
    return start;
  }

  private static long replicated(JsonNode group) {
    long lag = group.findValues("lag").stream().mapToLong(JsonNode::asLong).max().orElseThrow();
    return group.path("commit").asLong() - lag;
  }

  private Backup backUp(String node) throws Exception {
    String file = settings.backups.resolve("manual-%d.gz".formatted(++backups)).toString();
    manualBackup = Optional.of(new Backup(file, Instant.now()));
    cli.run(node, "backup", file);
    cli.run(node, "verify", file);
    return manualBackup.orElseThrow();
  }

  /** Loses all volumes, and restores the newest manual or scheduled backup to three nodes. */
  private String restore(String node) throws Exception {
    Backup backup =
        random.nextBoolean() && manualBackup.isPresent()
            ? manualBackup.get()
            : scheduledBackup(node);
    List<String> all = pods.names();
    List<String> nodes = some(3);
    kill(all);
    clients.allowLossSince(backup.startedAt());
    for (String name : all) {
      pods.remove(name);
    }
    settings.restoreFrom = backup.file();
    settings.groups = 1;
    startJournal(nodes);
    return "lost all volumes, and restored " + Path.of(backup.file()).getFileName();
  }

  private Backup scheduledBackup(String node) throws Exception {
    JsonNode last =
        cli.await(node, "a backup", it -> it.json().has("last_backup")).json().path("last_backup");
    return new Backup(last.path("file").asText(), Instant.parse(last.path("started_at").asText()));
  }

  /** Kills these nodes, and waits for a time that may be too short to down them. */
  private void kill(List<String> nodes) throws InterruptedException {
    nodes.forEach(pods::kill);
    Thread.sleep(random.nextInt(MAX_DOWNTIME_MILLIS));
  }

  private void startEmpty(List<String> nodes) throws IOException {
    for (String node : nodes) {
      pods.deleteVolume(node);
      pods.start(node);
    }
  }

  private void awaitRunning(List<String> nodes, String caller) throws Exception {
    for (String node : nodes) {
      awaitReady(node);
    }
    cli.await(caller, nodes + " as running", it -> running(it).containsAll(nodes));
  }

  private static List<String> running(Status status) {
    return status
        .json()
        .path("nodes")
        .valueStream()
        .filter(it -> it.path("reachable").asBoolean())
        .map(it -> it.path("name").asText())
        .toList();
  }

  private List<String> newNames(int count) {
    return Stream.generate(() -> "app-%d.app".formatted(names++)).limit(count).toList();
  }

  /** Returns random nodes of the journal, in the order of the settings. */
  private List<String> some(int count) {
    var shuffled = new ArrayList<>(settings.nodes);
    Collections.shuffle(shuffled, random);
    return settings.nodes.stream().filter(shuffled.subList(0, count)::contains).toList();
  }

  private static List<String> union(List<String> some, List<String> more) {
    return Stream.concat(some.stream(), more.stream()).toList();
  }

  private static List<String> without(List<String> all, List<String> some) {
    return all.stream().filter(it -> !some.contains(it)).toList();
  }
}
