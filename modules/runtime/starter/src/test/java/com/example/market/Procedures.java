package com.example.market;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import com.typesafe.config.ConfigUtil;
import dev.troupe.clusterjournal.JournalAdmin;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.resilience.Guard;
import dev.troupe.simulation.Orchestrator;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.disk.SimulatedFolder;
import dev.troupe.transactions.Transactions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;

/** The stages in which an operator follows the manual, or makes one mistake. */
final class Procedures {
  private final Run run;
  private final Operator operator;

  Procedures(Run run) {
    this.run = run;
    this.operator = run.operator;
  }

  Map<Feature, Runnable> stages() {
    return Map.of(
        Feature.DEPLOYS,
        run.has(Feature.RETRY_AFTER_TEN_DAYS)
            ? () -> run.settlements.retryTenDaysAfter(this::deployAndRollBack)
            : this::deployAndRollBack,
        Feature.MONTH_OF_DEPLOYS,
        this::passMonth,
        Feature.FLOW_VERSIONS,
        this::changeFlows,
        Feature.MAINTENANCE,
        () -> withBackup(this::maintain),
        Feature.REPLACED_VOTER,
        this::replaceVoterAndUndo,
        Feature.MORE_GROUPS,
        this::addGroup,
        Feature.DAMAGED_LOG,
        this::emptyDamagedNode,
        Feature.LOST_QUORUM,
        this::forceNewCluster,
        Feature.RESTORE,
        run.has(Feature.CONTINUOUS_BACKUP) ? this::restoreFolder : () -> withBackup(this::restore));
  }

  private void deployAndRollBack() {
    var orchestrator = Orchestrator.of(run.sim);
    if (run.has(Feature.REVERTED_RELEASE)) {
      deployAndRevert(orchestrator);
      return;
    }
    int previous = 1;
    for (int number : Choices.releases(run.swarm)) {
      deploy(orchestrator, number);
      if (number < previous && workNeedsNewerRelease()) {
        deploy(orchestrator, previous);
      }
      previous = number;
      run.auditWithinStage();
    }
  }

  /** Release 4 directly after release 2 would be a renaming without a migration. */
  private void deployAndRevert(Orchestrator orchestrator) {
    deploy(orchestrator, 2);
    run.auditWithinStage();
    deploy(orchestrator, 1);
    boolean isRolledBack = run.instances.values().stream().anyMatch(it -> it.release() == 1);
    if (!workNeedsNewerRelease()) {
      run.auditWithinStage();
    }
    deploy(orchestrator, isRolledBack ? 4 : 5);
    run.sim.reached(
        isRolledBack ? "a release after a reverted one" : "a release after an abandoned rollback");
    run.auditWithinStage();
  }

  private boolean workNeedsNewerRelease() {
    if (run.parts.contains(run.orders) && run.orders.needNewerRelease()) {
      run.sim.reached("sagas wait for a newer release");
      return true;
    } else if (run.parts.contains(run.jobs) && run.jobs.needNewerRelease()) {
      run.sim.reached("jobs wait for a newer release");
      return true;
    }
    return false;
  }

  private void passMonth() {
    var orchestrator = Orchestrator.of(run.sim);
    run.approvals.passMonth(number -> deploy(orchestrator, number));
  }

  private void changeFlows() {
    var orchestrator = Orchestrator.of(run.sim);
    run.shop.passMonths(number -> deploy(orchestrator, number));
  }

  private void deploy(Orchestrator orchestrator, int number) {
    if (run.has(Feature.CRASH_DURING_DEPLOY) && run.swarm.pick("crash", 2, 3, 1) == number) {
      var node = run.sim.node(run.swarm.pick("victim", "n1", "n2", "n3"));
      run.sim.after(
          run.swarm.between("crash after", ofSeconds(5), ofSeconds(40)),
          () -> {
            if (node.isUp()) {
              node.crash();
              node.restart();
            }
          });
    }
    if (run.has(Feature.MANUAL_ROLLOUT)
        && run.has(Feature.FLOW_VERSIONS)
        && number == ShopFlows.FORGETS) {
      operator.deployAndRollBack(number, run.sim.node("n3"));
    } else if (run.has(Feature.MANUAL_ROLLOUT)) {
      operator.deploy(number, run.sim.nodes().reversed());
    } else {
      orchestrator
          .updateInPlace(Releases.of(number, run))
          .awaitCompletion(Run.TIMEOUT.multipliedBy(2));
    }
    run.sim.runFor(ofSeconds(5));
  }

  /** Takes a backup, and passes its file and the time at which it began. */
  private void withBackup(BiConsumer<Path, Duration> use) {
    try {
      Path file = Files.createTempDirectory("market").resolve("journal.gz");
      try {
        if (run.has(Feature.BACKUP_UNDER_LOAD)) {
          burst();
          run.sim.runFor(ofMillis(100));
        } else {
          run.traffic.pause();
          run.sim.runFor(ofSeconds(5));
        }
        Duration began = run.sim.time();
        operator.admin(it -> it.backup(file));
        operator.admin(it -> it.verifyBackup(file).thenCompose(valid -> it.backupCoverage(file)));
        String permissions = PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
        if (!permissions.endsWith("------")) {
          run.broken(Promise.BACKUPS_ARE_PRIVATE, "backup", "its permissions are " + permissions);
        }
        run.traffic.resume();
        use.accept(file, began);
      } finally {
        Files.deleteIfExists(file);
        Files.deleteIfExists(file.resolveSibling("journal.gz.part"));
        Files.delete(file.getParent());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void burst() {
    for (int i = 0; i < 40; i++) {
      run.sim.after(ofMillis(5 * i), run.traffic::round);
    }
  }

  /** The node n3 writes a point every 100 ms, so that some fall into a burst. */
  private void restoreFolder() {
    try {
      Path folder = Files.createTempDirectory("market");
      try {
        var writer = run.sim.node("n3");
        writer.configure(
            "troupe.cluster-journal.backup { folder = %s, increment-interval = 1s }"
                .formatted(ConfigUtil.quoteString(folder.toString())));
        operator.restart(writer);
        writer.configure("troupe.cluster-journal.backup.folder = \"\"");
        Duration covered = run.sim.time();
        awaitBackup(folder, writer);
        if (run.has(Feature.BACKUP_UNDER_LOAD)) {
          burst();
        }
        run.sim.runFor(ofMillis(200));
        if (run.has(Feature.RESTORE_TO_A_TIME)) {
          String until =
              "troupe.cluster-journal.restore-until = \"%s\"".formatted(writer.wall().now());
          run.sim.nodes().forEach(node -> node.configure(until));
        } else {
          covered = run.sim.time();
        }
        awaitBackup(folder, writer);
        restore(folder, covered);
      } finally {
        try (var files = Files.walk(folder)) {
          for (Path file : files.toList().reversed()) {
            Files.delete(file);
          }
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Waits for a point that was begun after now. */
  private void awaitBackup(Path folder, SimulatedNode writer) {
    Instant wanted = writer.wall().now().plusMillis(500);
    run.await(
        Promise.PROCEDURES_WORK,
        "the backup",
        () -> {
          var periods = operator.admin(it -> it.backupCoverage(folder)).periods();
          return Instant.parse(periods.getLast().until()).isAfter(wanted) ? List.of() : periods;
        });
  }

  private void maintain(Path backup, Duration began) {
    if (run.has(Feature.MISTAKE_RESTORES_INTO_LIVE_JOURNAL)) {
      Throwable failure =
          operator.admin(
              it ->
                  it.restore(backup, Instant.EPOCH)
                      .exceptionallyCompose(e -> it.restore(backup))
                      .handle((done, e) -> Guard.cause(e)));
      if (!(failure instanceof RejectedException)) {
        run.broken(Promise.PROBLEMS_ARE_VISIBLE, "restore", "it was not rejected: " + failure);
      }
    }
    operator.admin(JournalAdmin::compact);
    Throwable inUse =
        operator.admin(it -> it.deleteGroup("billing").handle((done, e) -> Guard.cause(e)));
    if (!(inUse instanceof RejectedException)) {
      run.broken(Promise.PROBLEMS_ARE_VISIBLE, "deleteGroup", "it was not rejected: " + inUse);
    }
    List<String> notices = operator.admin(JournalAdmin::notices);
    if (notices.stream().anyMatch(it -> it.contains("delete-group billing"))) {
      run.broken(
          Promise.PROBLEMS_ARE_VISIBLE,
          "notices",
          "a group in use is reported as unused: " + notices);
    }
    checkCommandsThatHaveNothingToDo();
    run.reports.rebuild();
    run.receipts.publishAgain();
  }

  private void checkCommandsThatHaveNothingToDo() {
    operator.admin(JournalAdmin::resetBackups);
    Throwable typo =
        operator.admin(it -> it.evictConsumer("typo").handle((done, e) -> Guard.cause(e)));
    var backups = operator.admin(it -> CompletableFuture.completedStage(it.backupStatus()));
    Throwable promotion = operator.admin(it -> it.promote().handle((done, e) -> Guard.cause(e)));
    if (!(typo instanceof RejectedException)
        || backups.paused()
        || backups.restoredTo().isEmpty() != (promotion instanceof RejectedException)) {
      run.broken(
          Promise.PROBLEMS_ARE_VISIBLE,
          "commands",
          "%s, %s, %s".formatted(typo, backups, promotion));
    }
    var sagas = run.ask("n1", "the operator", it -> Transactions.get(it).inventory().report());
    if (sagas.rows().stream().anyMatch(it -> !it.counted().isDeployed())) {
      run.broken(
          Promise.PROBLEMS_ARE_VISIBLE,
          "versions",
          "running sagas are reported as stranded: " + sagas);
    }
  }

  private void restore(Path backup, Duration began) {
    run.sim.runFor(ofSeconds(3));
    var nodes = new ArrayList<>(run.sim.nodes());
    if (run.has(Feature.MISTAKE_RESTORES_ONLY_ON_VOTERS)) {
      nodes.remove(run.sim.node(Run.CLIENT));
    }
    nodes.forEach(
        node ->
            node.configure(
                "troupe.cluster-journal.restore-from = "
                    + ConfigUtil.quoteString(backup.toString())));
    operator.restartEmpty(run.sim.nodes());
    allowLossSince(began);
    if (run.has(Feature.CRASH_DURING_RESTORE)) {
      run.sim.runFor(run.swarm.between("crash in the restore", ofSeconds(2), ofSeconds(9)));
      var victim = run.sim.node(run.swarm.pick("victim of the restore", "n1", "n2", "n3"));
      victim.crash();
      victim.restart();
    }
    operator.awaitCluster();
    operator.awaitHealthyJournal();
    if (run.parts.contains(run.reports)) {
      run.reports.reset();
    }
  }

  /** Replies that are in flight belong to the lost data too. */
  private void allowLossSince(Duration time) {
    run.sim.runFor(ofMillis(100));
    run.calls.forEach(calls -> calls.allowLossSince(time));
    run.carts.allowLoss();
  }

  /** The survivor has everything, since no traffic has run since the last audit. */
  private void forceNewCluster() {
    run.traffic.pause();
    run.sim.runFor(ofSeconds(5));
    var lost = List.of("n2", "n3");
    operator.restartEmpty(lost.stream().map(run.sim::node).toList());
    allowLossSince(run.sim.time().minusSeconds(1));
    run.traffic.resume();
    operator.awaitCluster();
    operator.admin(it -> it.forceNewCluster(lost, true));
    operator.admin(it -> it.forceNewCluster(lost, false));
    if (run.has(Feature.MISTAKE_OMITS_RESIZE)) {
      run.sim.runFor(ofSeconds(30));
      var status = operator.admin(JournalAdmin::status);
      if (status.toleratedFailures() < 1 && status.problems().isEmpty()) {
        run.broken(
            Promise.PROBLEMS_ARE_VISIBLE,
            "the journal's status",
            "it has one replica, and no problem");
      }
    }
    operator.admin(it -> it.resize(Run.VOTERS, 3, Run.TIMEOUT));
    run.reports.reset();
  }

  private void replaceVoterAndUndo() {
    run.sim
        .nodes()
        .forEach(node -> node.configure(Settings.voters(Immutables.plus(Run.VOTERS, Run.CLIENT))));
    operator.restart(run.sim.node(Run.CLIENT));
    operator.admin(it -> it.replace("n3", Run.CLIENT, Run.TIMEOUT));
    run.sim.runFor(ofSeconds(10));
    operator.admin(it -> it.resize(Run.VOTERS, 3, Run.TIMEOUT));
    run.sim.nodes().forEach(node -> node.configure(Settings.voters(Run.VOTERS)));
    operator.restartEmpty(List.of(run.sim.node(Run.CLIENT)));
  }

  private void addGroup() {
    for (SimulatedNode node : run.sim.nodes().reversed()) {
      node.configure("troupe.cluster-journal.groups = 2");
      operator.restart(node);
    }
    run.auditWithinStage();
    if (run.has(Feature.MISTAKE_ROLLS_BACK_GROUPS)) {
      operator.rollOut(node -> node.configure("troupe.cluster-journal.groups = 1"));
    }
  }

  /** One voter is away when the other two lose power, and the log of one of those is damaged. */
  private void emptyDamagedNode() {
    operator.admin(JournalAdmin::compact);
    run.sim.node("n3").kill();
    run.sim.runFor(ofSeconds(3));
    run.traffic.round();
    run.sim.runFor(ofSeconds(3));
    run.sim.nodes().forEach(SimulatedNode::crash);
    var disk = run.sim.node("n2").disk();
    if (run.has(Feature.MISTAKE_EMPTIES_ONE_FOLDER)) {
      empty(disk.folder("journal"));
    } else {
      disk.replace();
    }
    List.of("n2", "n3", Run.CLIENT).forEach(node -> run.sim.node(node).restart());
    run.sim.runFor(ofSeconds(20));
    run.sim.node("n1").restart();
  }

  private static void empty(SimulatedFolder folder) {
    try {
      for (String file : folder.list()) {
        folder.delete(file);
      }
      folder.forceFolder();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
