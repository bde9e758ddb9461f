package dev.troupe.simulation;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import com.typesafe.config.Config;
import dev.troupe.core.node.NodeId;
import dev.troupe.simulation.fault.FaultAction;
import dev.troupe.simulation.fault.ProcessFault;
import dev.troupe.simulation.pekko.Substitutions;
import dev.troupe.simulation.sweep.FaultLog;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * Runs the stages of a {@link ClusterCheck}. Each counts as one fault, which shrinking can leave
 * out, and has its own random stream.
 *
 * <p>Failed requests can be sent again only at the end of a run, and a restart or passivation may
 * have repaired a stuck entity by then. So if requests have failed during an audit, the seed is
 * replayed, and ends right after the last of them.
 */
final class ClusterSeries {
  private static final Duration RESTART_DELAY = ofSeconds(2);

  /** An audit, by its number, in which some requests have failed. */
  private record FailedAudit(int number, Instant lastFailure) {}

  private final ClusterCheck check;
  private final Simulation sim;
  private final ClusterHealth health;
  private final Orchestrator orchestrator;
  private final List<String> exits;
  private final Optional<AuditedClients> workload;

  /** Where a replay ends. It leaves out the later stages. */
  private final Optional<FailedAudit> end;

  private final List<FailedAudit> failedAudits = new ArrayList<>();
  private int audits;
  private String report = "";

  /** Whether the run is in the test's own code, whose failures get no advice. */
  private boolean isInTestCode;

  private ClusterSeries(
      ClusterCheck check, Simulation sim, List<String> exits, Optional<FailedAudit> end) {
    this.end = end;
    this.check = check;
    this.sim = sim;
    this.exits = exits;
    health = new ClusterHealth(sim, check.workload.map(it -> it.apply(sim)), check.recoveryTimeout);
    health.workload().ifPresent(it -> sim.always("the workload's assertions", it::checkAssertions));
    var failures = sim.context().sharedState().handledFailures();
    health.workload().ifPresent(it -> it.onFailure(failures::add));
    orchestrator = Orchestrator.of(sim);
    workload = check.clients.map(it -> it.apply(sim));
  }

  static void run(ClusterCheck check, long seed) {
    if (check.previous.isPresent() && !check.stages.contains(ClusterStage.UPDATE)) {
      throw new IllegalStateException(
          "without the stage UPDATE only the previous release would run: remove previousRelease(...)");
    }
    ClusterSeries whole = play(check, seed, Optional.empty());
    for (FailedAudit audit : whole.failedAudits) {
      whole.print(
          "ClusterCheck replays seed %d up to audit %d of %d, in which a request failed, to send it again.%n"
              .formatted(seed, audit.number, whole.audits));
      if (!play(check, seed, Optional.of(audit)).failedAudits.contains(audit)) {
        throw new IllegalStateException(
            "a request failed in audit %d, but not when the seed was replayed to send it again. Reset static fields, and any other state that outlives a simulation, in onStart(...)"
                .formatted(audit.number));
      }
    }
    whole.print(whole.report);
  }

  private void print(String text) {
    var attempt = sim.context().attempt();
    if (attempt.plan().isEmpty() && !attempt.isRecorded()) { // not while a failure is explained
      System.out.print(text);
    }
  }

  private static ClusterSeries play(ClusterCheck check, long seed, Optional<FailedAudit> end) {
    List<String> exits = new ArrayList<>();
    var builder =
        Simulation.seeded(seed)
            .nodes(check.nodes, check.previous.orElse(check.release))
            .check(Check.READ_BACK, Check.TIMER_LIMIT, Check.RESTART_LOOP)
            .instantTestDiskAccess()
            .config(Substitutions.KEEP_WEAKNESSES + " = on")
            .onExit((node, reason) -> exits.add(node + " exited because " + reason))
            .onExit((node, reason) -> node.restartAfter(RESTART_DELAY));
    builder.runsWholeApplication = true;
    check.customizations.accept(builder);
    try (var sim = builder.start()) {
      var invariants = new ClusterInvariants(sim);
      var series = new ClusterSeries(check, sim, exits, end);
      try {
        series.runStages();
        return series;
      } catch (SimulationFailure failure) {
        if (series.isInTestCode && !failure.isOfLastStep()) {
          throw failure;
        }
        throw failure.withAdvice(new ClusterRemedies(sim, invariants).find(failure));
      }
    }
  }

  private void runStages() {
    health.requireWorkingSettings();
    check.onStart.accept(sim);
    if (check.stages.contains(ClusterStage.LATE_NODES)
        && begins("LATE_NODES", "the nodes start at different times")) {
      servers().forEach(SimulatedNode::kill);
      startApart(sim.faultLog().stream("LATE_NODES-1")); // the id of this fault
    }
    health.awaitFormation();
    health.requireWorkingSettings();
    audit();
    check.stages.forEach(stage -> run(stage, sim.faultLog().stream("stage/" + stage)));
    check.ownStages.forEach(
        (name, action) ->
            stage(name, "the test's stage begins", () -> runTestCode(() -> action.accept(sim))));
    if (!hasEnded()) {
      finish();
    }
  }

  private void finish() {
    health.requireWorkingSettings(); // of the new release
    List<String> unfinished =
        new QuietMinute(
                sim,
                exits,
                new StuckWork(sim, check.allowsParkedSagas, check.mayBeStuck),
                check.recoveryTimeout)
            .await();
    health.awaitRecovery();
    audit(true);
    report = new CheckReport(check, sim, requests(), unfinished).text();
    repeatFailedRequests();
  }

  private Optional<String> requests() {
    return workload.map(AuditedClients::summary).or(() -> health.workload().map(Outages::summary));
  }

  private void audit() {
    audit(false);
    if (hasEnded()) {
      repeatFailedRequests();
    } else {
      runTestCode(() -> check.afterEachStage.accept(sim));
    }
  }

  private void audit(boolean isLast) {
    audits++;
    workload.ifPresent(clients -> runTestCode(() -> audit(clients, isLast)));
  }

  private void audit(AuditedClients clients, boolean isLast) {
    if (hasEnded()) {
      clients.auditUntil(end.orElseThrow().lastFailure, check.recoveryTimeout);
    } else {
      clients.audit(check.recoveryTimeout, isLast);
    }
    clients.lastFailureInAudit().ifPresent(it -> failedAudits.add(new FailedAudit(audits, it)));
  }

  private boolean hasEnded() {
    return end.filter(it -> audits >= it.number).isPresent();
  }

  /** A request may take effect twice, which an invariant of the test need not allow. */
  private void repeatFailedRequests() {
    sim.dropInvariants();
    runTestCode(() -> workload.ifPresent(it -> it.repeatFailedRequests(check.recoveryTimeout)));
  }

  private void runTestCode(Runnable code) {
    isInTestCode = true;
    code.run();
    isInTestCode = false;
  }

  private void run(ClusterStage stage, RandomGenerator random) {
    String name = stage.name();
    // The long one outlasts the split brain resolver's default stable-after.
    var durations = List.of(between(0, 10, random), between(30, 90, random));
    switch (stage) {
      case LATE_NODES -> {}
      case UPDATE -> updateAndRollBack(!hasIdentities() && random.nextBoolean());
      case KILL ->
          fault(
              name,
              victim(random),
              "is killed and stays down",
              ProcessFault.KILL,
              durations.getFirst());
      case FAILOVER -> {
        var node = singletonHost(random.nextInt());
        stage(
            name,
            node + " loses power, and stays down until the others serve",
            () -> {
              Runnable restart = sim.executor().inject(node, ProcessFault.POWER_CUT);
              health.awaitFailover(node);
              restart.run();
            });
      }
      case PARTITION -> durations.forEach(time -> partition(time, random));
      case SCALING -> {
        int size = servers().size();
        int more = size + 1 + random.nextInt(2);
        stage(
            name,
            "the cluster grows to %d nodes, and shrinks to %d".formatted(more, size),
            () -> {
              complete(orchestrator.scaleTo(more));
              health.awaitRecovery();
              sim.runFor(durations.getFirst().multipliedBy(3)); // lets shards rebalance
              complete(orchestrator.scaleTo(size));
            });
      }
      case LOST_VOLUME -> {
        var node = victim(random);
        stage(
            name,
            node + " returns with an empty disk",
            () -> complete(orchestrator.loseVolume(node)));
      }
      case FULL_RESTART -> stage(name, "all nodes restart", () -> restartAll(random));
      case PAUSE ->
          durations.forEach(
              time -> fault(name, victim(random), "is paused", ProcessFault.PAUSE, time));
      case MIXED_FAULTS ->
          stage(
              name,
              "random faults begin",
              () -> sim.nemesis(Nemesis.cluster().until(ofMinutes(2))).runUntilFaultsEnd());
      case DATABASE_FAULTS ->
          stages(name, new StorageFaults(sim, random).ofDatabase(victim(random)));
      case INTERRUPTED_WRITES -> stages(name, new StorageFaults(sim, random).ofWrites());
    }
  }

  /** Records the start of a stage. Returns false if shrinking or a replay leaves it out. */
  private boolean begins(String name, String description) {
    Optional<String> id = hasEnded() ? Optional.empty() : sim.faultLog().due(name);
    if (id.isPresent()) {
      sim.faultLog().injected(id.get(), () -> description, false);
      sim.reached(name);
    }
    return id.isPresent();
  }

  private void stage(String name, String description, Runnable action) {
    if (begins(name, description)) {
      action.run();
      health.awaitRecovery();
      audit();
    }
  }

  private void stages(String name, List<StorageFaults.Action> actions) {
    actions.forEach(it -> stage(name, it.description(), it.run()));
  }

  private void fault(
      String name, SimulatedNode node, String what, FaultAction fault, Duration time) {
    stage(
        name,
        node + " " + what + " for " + FaultLog.seconds(time),
        () -> {
          Runnable heal = sim.executor().inject(node, fault);
          sim.runFor(time);
          heal.run();
        });
  }

  private void partition(Duration time, RandomGenerator random) {
    NodeId first = victim(random).id();
    var others = new ArrayList<>(servers().stream().map(SimulatedNode::id).toList());
    others.remove(first);
    Collections.shuffle(others, random);
    var minority = new TreeSet<>(others.subList(0, random.nextInt(others.size() / 2)));
    minority.add(first);
    String what = minority + " is partitioned from " + sim.executor().othersThan(minority);
    stage(
        ClusterStage.PARTITION.name(),
        what + " for " + FaultLog.seconds(time),
        () -> {
          sim.executor().isolate(minority);
          sim.runFor(time).network().healAll();
        });
  }

  private void updateAndRollBack(boolean replacesNodes) {
    List<Release> releases =
        check
            .previous
            .map(old -> List.of(check.release, old, check.release))
            .orElseGet(
                () ->
                    List.of(Release.of(orchestrator.nextVersion(), check.release), check.release));
    for (Release release : releases) {
      String version = release.version();
      Function<SimulatedNode, Release> byNode =
          node -> runsCheckedCode(node) ? release : Release.of(version, node.guardian());
      stage(
          ClusterStage.UPDATE.name(),
          "the nodes are %s one by one, with version %s"
              .formatted(replacesNodes ? "replaced" : "restarted", release),
          () -> {
            complete(
                replacesNodes
                    ? orchestrator.rollingUpdate(version, byNode)
                    : orchestrator.updateInPlace(version, byNode));
            if (check.previous.isPresent()) {
              sim.database().activity().projections().forgetStopped();
            }
          });
    }
  }

  /** A node that the test has added with another guardian keeps that. */
  private boolean runsCheckedCode(SimulatedNode node) {
    return check.release.isCodeOf(node.guardian())
        || check.previous.filter(it -> it.isCodeOf(node.guardian())).isPresent();
  }

  /** Returns whether a node cannot be replaced by one with another name and an empty disk. */
  private boolean hasIdentities() {
    Config common = sim.registry().common();
    Config settings = servers().getFirst().incarnation().system().settings().config();
    return !sim.database().isJournal()
        || !settings.getStringList("troupe.voters").isEmpty()
        || servers().stream().anyMatch(node -> node.config() != common);
  }

  private void restartAll(RandomGenerator random) {
    servers().forEach(node -> node.blockRestart(true));
    if (random.nextBoolean()) {
      servers().forEach(SimulatedNode::stop);
      sim.runUntil(ofSeconds(30), () -> servers().stream().noneMatch(SimulatedNode::isUp));
    }
    servers().forEach(SimulatedNode::crash);
    sim.runFor(RESTART_DELAY.multipliedBy(2));
    servers().forEach(node -> node.blockRestart(false));
    startApart(random);
  }

  private void startApart(RandomGenerator random) {
    servers().forEach(node -> sim.after(between(0, 30, random), node::restart));
    sim.runUntil(ofSeconds(30), () -> servers().stream().allMatch(SimulatedNode::isUp));
  }

  private void complete(Orchestrator operation) {
    operation.awaitCompletion(check.recoveryTimeout.multipliedBy(servers().size()));
  }

  /** Prefers the nodes that Pekko treats differently: the first seed node and the oldest member. */
  private SimulatedNode victim(RandomGenerator random) {
    int choice = random.nextInt();
    return switch (random.nextInt(3)) {
      case 0 -> servers().getFirst();
      case 1 -> singletonHost(choice);
      default -> oneOf(servers(), choice);
    };
  }

  private SimulatedNode singletonHost(int choice) {
    var hosts = sim.cluster().ofSingletons().stream().filter(servers()::contains).toList();
    return oneOf(hosts.isEmpty() ? servers() : hosts, choice);
  }

  private static SimulatedNode oneOf(List<SimulatedNode> nodes, int choice) {
    return nodes.get(Math.floorMod(choice, nodes.size()));
  }

  private List<SimulatedNode> servers() {
    return sim.registry().servers();
  }

  private static Duration between(int minSeconds, int maxSeconds, RandomGenerator random) {
    return ofMillis(random.nextInt(minSeconds * 1000, maxSeconds * 1000));
  }
}
