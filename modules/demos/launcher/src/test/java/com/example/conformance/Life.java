package com.example.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.NullNode;
import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.Verdict;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.assertj.core.api.SoftAssertions;

/**
 * The ordinary life of a service, by the procedures of the manual. Each stage ends with an audit.
 */
final class Life {
  enum Event {
    CRASHES,
    DEPLOYS,
    NEW_NODES,
    REPLACED_VOTER,
    RESTORE
  }

  private static final Duration WORK = Duration.ofSeconds(5);

  /** Long enough for each row to get a request, with any seed that the tests use. */
  private static final Duration FIRST_WORK = Duration.ofSeconds(30);

  /** Longer than the journal's timeout, but too short for the survivor to down itself. */
  private static final Duration WITHOUT_MAJORITY = Duration.ofSeconds(15);

  /** A partition of the sagas stores nothing before its first one. These reach all partitions. */
  private static final int FIRST_SAGAS = 100;

  private final Deployment cluster;
  private final SplittableRandom random;
  private final Path folder;

  /** One run reports all findings, since a run takes minutes. */
  private final SoftAssertions findings = new SoftAssertions();

  private final Set<String> brokenRows = new TreeSet<>();
  private String stage = "the first start";

  private Life(Deployment cluster, long seed, Path folder) {
    this.cluster = cluster;
    this.random = new SplittableRandom(seed);
    this.folder = folder;
  }

  static void run(Deployment cluster, long seed, Path folder, Event... events) {
    var life = new Life(cluster, seed, folder);
    try (cluster) {
      life.firstStart();
      for (Event event : events) {
        life.undergo(event);
      }
    } catch (RuntimeException | AssertionError failure) {
      life.findings.fail("%s: %s".formatted(life.stage, failure), failure);
    }
    life.findings.assertAll();
  }

  private void firstStart() {
    cluster.startFirstNodes();
    work(FIRST_WORK);
    audit();
  }

  private void undergo(Event event) {
    stage = event.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    work(WORK.plusMillis(random.nextInt(1000)));
    switch (event) {
      case CRASHES -> crashes();
      case DEPLOYS -> deploys();
      case NEW_NODES -> newNodes();
      case REPLACED_VOTER -> replacedVoter();
      case RESTORE -> restore();
    }
    work(WORK);
    audit();
  }

  /** One node crashes. Later two crash, then the last one, and they come back one by one. */
  private void crashes() {
    List<String> nodes = cluster.nodes();
    String victim = nodes.get(random.nextInt(nodes.size()));
    cluster.kill(victim);
    work(Duration.ofSeconds(random.nextInt(1, 60)));
    cluster.start(victim, "");
    awaitHealth();
    work(WORK);
    nodes.stream().skip(1).forEach(cluster::kill);
    work(WITHOUT_MAJORITY);
    cluster.kill(nodes.getFirst());
    for (String node : nodes) {
      cluster.start(node, "");
      work(Duration.ofSeconds(random.nextInt(15)));
    }
    awaitHealth();
  }

  /**
   * The first deploy may add state, because each replica then writes for the first time. In the
   * last one, each node keeps its name and gets a new address, as a rescheduled pod does.
   */
  private void deploys() {
    for (int i = 0; i < FIRST_SAGAS; i++) {
      cluster.operate("node-1", "saga", "first-" + i, Void.class);
    }
    deploy();
    Operator.Footprint before = query("footprint", Operator.Footprint.class);
    deploy();
    cluster.nodes().forEach(cluster::move);
    deploy();
    findings
        .assertThat(query("footprint", Operator.Footprint.class))
        .as("%s: what is stored after two more deploys", stage)
        .isEqualTo(before);
  }

  private void deploy() {
    for (String node : cluster.nodes()) {
      cluster.stop(node);
      cluster.nodes().forEach(it -> cluster.operate(it, "write-rare-key", node, Void.class));
      cluster.start(node, "");
      awaitHealth();
    }
  }

  /** A node that is no voter is succeeded by one with another name and address. */
  private void newNodes() {
    cluster.start("node-5", "");
    work(WORK.multipliedBy(3));
    audit();
    work(WORK);
    cluster.start("node-6", "");
    cluster.stop("node-5");
    work(WORK.multipliedBy(3));
    audit();
    work(WORK);
    cluster.stop("node-6");
  }

  private void replacedVoter() {
    cluster.destroy("node-3");
    work(WORK);
    String both = "troupe.voters = [node-1, node-2, node-3, node-4]";
    cluster.nodes().forEach(it -> cluster.configure(it, both));
    cluster.start("node-4", both);
    cluster.operate("node-1", "replace", new Operator.Replacement("node-3", "node-4"), Void.class);
    work(Duration.ofSeconds(60));
    Operator.Status status = status();
    findings
        .assertThat(status.hasProblemWith(StoreRows.PART) && status.toleratedFailures() == 0)
        .as("%s: the store lacks a replica, and the status is %s", stage, status)
        .isTrue();

    // The store, and the participants that are bound to a node, need a new machine of that name.
    String voters = "troupe.voters = [node-1, node-2, node-4]";
    cluster.start("node-3", voters);
    work(WORK.multipliedBy(3));
    for (String node : List.of("node-1", "node-2", "node-4")) {
      cluster.stop(node);
      cluster.start(node, voters);
      awaitStatus(it -> it.toleratedFailures() == 1);
    }
    awaitHealth();
  }

  /** The providers are down before the backup, so that it has unfinished work of every kind. */
  private void restore() {
    audit();
    cluster.ledger.setOutage(true);
    work(WORK.multipliedBy(2));
    cluster.setLoad(false);
    cluster.runFor(Duration.ofSeconds(20));
    Path backup = folder.resolve("base.gz").toAbsolutePath();
    String time = cluster.operate("node-1", "backup", backup.toString(), String.class);

    List<String> nodes = cluster.nodes();
    nodes.forEach(cluster::destroy);
    cluster.ledger.setOutage(false);
    int calls = cluster.ledger.calls().size();
    String restore =
        "troupe.cluster-journal { journal-id = 0, restore-from = \"%s\", restore-to = \"%s\" }"
            .formatted(backup, time);
    nodes.forEach(it -> cluster.start(it, restore));
    awaitStatus(it -> it.hasProblemWith("promote"));
    cluster.runFor(Duration.ofSeconds(70));
    findings
        .assertThat(cluster.ledger.calls().stream().skip(calls))
        .as("%s: the calls of the paused copy", stage)
        .isEmpty();
    if (status().namesLossOf(StoreRows.PART)) {
      cluster.acceptLossOf(StoreRows.PART);
    }
    cluster.operate("node-1", "promote", "", Void.class);
    work(FIRST_WORK);
  }

  private void work(Duration time) {
    cluster.setLoad(true);
    cluster.runFor(time);
  }

  private <T> T query(String name, Class<T> result) {
    return cluster.operate(cluster.nodes().getFirst(), name, NullNode.instance, result);
  }

  private Operator.Status status() {
    return query("status", Operator.Status.class);
  }

  private void awaitHealth() {
    awaitStatus(it -> it.problems().isEmpty() && it.toleratedFailures() == 1);
  }

  /** Asks every node, which shows that each has joined the cluster. */
  private void awaitStatus(Predicate<Operator.Status> isAwaited) {
    Duration deadline = cluster.world.now().plus(Deployment.RECOVERY);
    for (String node : cluster.nodes()) {
      while (true) {
        var status = cluster.operate(node, "status", NullNode.instance, Operator.Status.class);
        if (isAwaited.test(status)) {
          break;
        }
        assertThat(cluster.world.now()).as("%s has %s", node, status).isLessThan(deadline);
        cluster.runFor(Duration.ofSeconds(1));
      }
    }
  }

  private void audit() {
    for (CheckResult row : cluster.audit()) {
      if (row.verdict() != Verdict.HOLDS && brokenRows.add(row.name())) {
        findings.fail(
            "%s: '%s' is %s: %s %s",
            stage,
            row.name(),
            row.verdict().label(),
            row.detail(),
            row.evidence().stream().limit(3).toList());
      }
    }
    List<String> late = cluster.ledger.effects(CoordinationRows.LATE_DEREGISTRATION);
    if (!late.isEmpty() && brokenRows.add(CoordinationRows.LATE_DEREGISTRATION)) {
      findings.fail("%s: %s stopped serving while still ready or in the registry", stage, late);
    }
    System.out.printf("%6d s  audited %s%n", cluster.world.now().toSeconds(), stage);
  }
}
