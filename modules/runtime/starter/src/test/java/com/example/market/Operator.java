package com.example.market;

import static java.time.Duration.ofSeconds;

import dev.troupe.clusterjournal.JournalAdmin;
import dev.troupe.simulation.Release;
import dev.troupe.simulation.SimulatedNode;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** The steps of which the procedures of {@code modules/docs/operate} consist. */
record Operator(Run run) {

  <T> T admin(Function<JournalAdmin, CompletionStage<T>> request) {
    return run.ask("n1", "the operator", system -> request.apply(JournalAdmin.get(system)));
  }

  void awaitHealthyJournal() {
    run.await(Promise.PROCEDURES_WORK, "the journal's status", this::problems);
    awaitReadyNodes();
  }

  private List<?> problems() {
    var status = admin(JournalAdmin::status);
    return status.problems().isEmpty() && status.toleratedFailures() < 1
        ? List.of(status)
        : status.problems();
  }

  private void awaitReadyNodes() {
    run.await(
        Promise.PROCEDURES_WORK,
        "the health checks",
        () -> run.sim.nodes().stream().filter(it -> !isReady(it)).toList());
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

  /**
   * Deploys a release one node at a time. After a rollback or a crash, the status may name an old
   * node that cannot read new work. As the manual says, the operator then gives it the newest
   * release, which must clear the status.
   */
  void deploy(int number, List<SimulatedNode> nodes) {
    Release release = Releases.of(number, run);
    for (SimulatedNode node : nodes) {
      node.deploy(release);
      restart(node);
      var outdated = new LinkedHashSet<SimulatedNode>();
      run.await(
          Promise.PROCEDURES_WORK,
          "the journal's status",
          () -> {
            List<?> problems = problems();
            if (run.hasStartedOldRelease) {
              oldNodes().filter(it -> cannotReadWork(it, problems)).forEach(outdated::add);
            }
            return outdated.isEmpty() ? problems : List.of();
          });
      if (!outdated.isEmpty()) {
        run.sim.reached("the status asks for the newer release");
        oldNodes().forEach(outdated::add);
        deploy(run.newestRelease, List.copyOf(outdated));
        return;
      }
      awaitReadyNodes();
    }
  }

  /**
   * Deploys a release that has changed a flow without a new version. The status must stop that
   * deploy at its first node, and be clean again once that node has its previous release.
   */
  void deployAndRollBack(int number, SimulatedNode first) {
    int previous = run.instances.get(first.toString()).release();
    first.deploy(Releases.of(number, run));
    restart(first);
    String expected = "(?s)" + first + " cannot read the sagas .*Give the change a new version.*";
    run.await(
        Promise.PROBLEMS_ARE_VISIBLE,
        "the journal's status",
        () ->
            problems().stream().anyMatch(it -> it.toString().matches(expected))
                ? List.of()
                : List.of("the changed flow is not reported"));
    run.sim.reached("the status stops a deploy");
    deploy(previous, List.of(first));
  }

  private Stream<SimulatedNode> oldNodes() {
    return run.instances.values().stream()
        .filter(it -> it.release() < run.newestRelease)
        .map(it -> run.sim.node(it.name()));
  }

  private static boolean cannotReadWork(SimulatedNode node, List<?> problems) {
    return problems.stream()
        .anyMatch(
            it -> it.toString().matches("(?s)" + node + " cannot read (a job|the data for) .*"));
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
