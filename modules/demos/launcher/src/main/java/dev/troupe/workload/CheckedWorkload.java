package dev.troupe.workload;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.Verdict;
import dev.troupe.checkers.history.HistoryRecorder;
import dev.troupe.core.extension.Handles;
import dev.troupe.core.trace.TraceEvent;
import dev.troupe.simulation.ApplicationRun;
import dev.troupe.simulation.AuditedClients;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Runs a {@link Workload} in a {@code ClusterCheck}, and audits it after each stage. */
final class CheckedWorkload implements AuditedClients, Transport {
  private static final Duration TURN_INTERVAL = Duration.ofMillis(500);
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(20);
  private static final Duration LATENCY = Duration.ofMillis(1);
  private static final int CLIENTS = 8;

  private record Running(Definition.Started started) {}

  private final Simulation sim;
  private final List<String> expected;
  private final Driver driver;
  private int processes;
  private int eventsSeen;
  private boolean isSending;

  CheckedWorkload(Class<?> workload, Simulation sim) {
    var definition = Definition.of(workload);
    this.sim = sim;
    this.expected = definition.expectations();
    var history = HistoryRecorder.inMemory(() -> sim.time().toNanos());
    this.driver = new Driver(definition, this, history, CLIENTS, TURN_INTERVAL, sim.seed());
    turn();
  }

  static Behavior<Void> guardian(Class<?> workload) {
    return Behaviors.setup(
        context -> {
          NodeExits.report(context.getSystem());
          var started = Definition.of(workload).start(context);
          Handles.register(context.getSystem(), "workload", new Running(started));
          return Behaviors.empty();
        });
  }

  private void turn() {
    if (isSending) {
      driver.turn();
    }
    sim.after(TURN_INTERVAL, this::turn);
  }

  @Override
  public void audit(Duration timeout, boolean isLast) {
    isSending = false;
    driver.settle(expected);
    await(this::isSettled, timeout);
    // An inconclusive check may be decided in a later stage. A failed recovery must be reported
    // now, because a later restart would repair a stuck entity.
    requirePass(isLast || driver.isNotRecovered());
    isSending = !isLast;
  }

  @Override
  public Optional<Instant> lastFailureInAudit() {
    return driver.lastFailureOfFurtherTurns();
  }

  @Override
  public void auditUntil(Instant failure, Duration timeout) {
    isSending = false;
    driver.settle(expected);
    await(() -> isSettled() || lastFailureInAudit().equals(Optional.of(failure)), timeout);
  }

  @Override
  public void repeatFailedRequests(Duration timeout) {
    driver.repeatFailedRequests();
    await(this::isSettled, timeout);
    requirePass(true);
  }

  private void await(BooleanSupplier condition, Duration timeout) {
    Duration end = sim.time().plus(timeout).minus(driver.extraTime());
    Duration left = timeout;
    while (left.isPositive() && !sim.runUntil(left, condition)) {
      left = end.plus(driver.extraTime()).minus(sim.time());
    }
    driver.giveUp();
  }

  private void requirePass(boolean mustBeDecided) {
    for (CheckResult result : driver.verdicts(expected)) {
      boolean isBroken = result.verdict() == Verdict.BROKEN;
      if (isBroken || (mustBeDecided && result.verdict() == Verdict.UNKNOWN)) {
        String kind = "'%s' is %s".formatted(result.name(), isBroken ? "broken" : "inconclusive");
        String details = result.evidence().stream().findFirst().orElse(result.detail());
        throw ApplicationRun.failure(
            sim, kind, details.replace("the script's settle", "the check's recoveryTimeout"));
      }
    }
  }

  private boolean isSettled() {
    sim.events().subList(eventsSeen, sim.events().size()).forEach(this::observe);
    eventsSeen = sim.events().size();
    return driver.isSettled();
  }

  private void observe(TraceEvent event) {
    driver.observe(event);
    NodeExits.ownShutdown(event).ifPresent(driver::addDefect);
  }

  @Override
  public String summary() {
    return "calls of the workload: %d, of which %d succeeded; its expectations %s"
        .formatted(
            driver.calls().size(),
            driver.calls().stream().filter(it -> it.outcome() == Call.Outcome.SUCCEEDED).count(),
            expected);
  }

  @Override
  public List<String> nodes() {
    return ApplicationRun.servers(sim).stream().map(SimulatedNode::toString).toList();
  }

  @Override
  public void send(String name, String operation, String argument, Consumer<Reply> then) {
    var reply = new CompletableFuture<Reply>();
    var _ = reply.thenAccept(it -> sim.after(LATENCY, () -> then.accept(it)));
    sim.after(CALL_TIMEOUT, () -> reply.complete(Reply.timedOut(CALL_TIMEOUT)));
    SimulatedNode node = sim.node(name);
    if (!ApplicationRun.isReady(node)) {
      reply.complete(new Reply(Reply.Kind.NOT_SENT, name + " is not ready"));
      return;
    }
    node.call(
        operation,
        system ->
            Handles.<Running>all(system, Running.class).values().stream()
                .map(it -> it.started().call(operation, argument))
                .forEach(stage -> stage.thenAccept(reply::complete)));
  }

  @Override
  public void after(Duration delay, Runnable task) {
    sim.after(delay, task);
  }

  @Override
  public Instant now() {
    return sim.instant();
  }

  @Override
  public int newProcess() {
    return processes++;
  }
}
