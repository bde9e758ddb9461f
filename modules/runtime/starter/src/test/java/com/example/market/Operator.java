package com.example.market;

import static java.time.Duration.ofSeconds;

import dev.troupe.clusterjournal.JournalAdmin;
import dev.troupe.simulation.SimulatedNode;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;

/** The steps of which the procedures of {@code modules/docs/operate} consist. */
record Operator(Run run) {

  <T> T admin(Function<JournalAdmin, CompletionStage<T>> request) {
    return run.ask("n1", "the operator", system -> request.apply(JournalAdmin.get(system)));
  }

  void awaitHealthyJournal() {
    run.await(
        Promise.PROCEDURES_WORK,
        "the journal's status",
        () -> {
          var status = admin(JournalAdmin::status);
          var problems = status.problems().stream().filter(it -> !awaitsNewerRelease(it)).toList();
          return problems.isEmpty() && status.toleratedFailures() < 1 ? List.of(status) : problems;
        });
    run.await(
        Promise.PROCEDURES_WORK,
        "the health checks",
        () -> run.sim.nodes().stream().filter(it -> !isReady(it)).toList());
  }

  /**
   * The operator accepts that an old release, after a rollback or a crash, leaves new jobs and
   * sagas waiting.
   */
  private boolean awaitsNewerRelease(String problem) {
    return run.excuses(
        "work that a restarted old release cannot read",
        run.hasStartedOldRelease
            && run.instances.values().stream()
                .filter(it -> it.release() < run.newestRelease)
                .anyMatch(
                    it ->
                        problem.matches(
                            "(?s)" + it.name() + " cannot read (a job|the data for) .*")));
  }

  boolean isReady(SimulatedNode node) {
    return run.ask(
        node.toString(),
        "a probe",
        system -> {
          var admin = JournalAdmin.get(system);
          return admin.readiness().thenApply(it -> it.healthy() && admin.liveness().healthy());
        });
  }

  void awaitCluster() {
    run.await(
        Promise.PROCEDURES_WORK,
        "the cluster",
        () -> run.sim.cluster().isWhole() ? List.of() : List.of("it is not whole"));
  }

  /** Changes and restarts the nodes one at a time, and waits for the status after each. */
  void rollOut(Consumer<SimulatedNode> change) {
    for (SimulatedNode node : run.sim.nodes().reversed()) {
      change.accept(node);
      restart(node);
      awaitHealthyJournal();
    }
  }

  void restart(SimulatedNode node) {
    node.stop();
    run.sim.runUntil(ofSeconds(30), () -> !node.isUp());
    node.kill();
    node.restart();
    awaitCluster();
  }

  void restartEmpty(List<SimulatedNode> nodes) {
    nodes.forEach(SimulatedNode::crash);
    nodes.forEach(node -> node.disk().replace());
    nodes.forEach(SimulatedNode::restart);
  }
}
