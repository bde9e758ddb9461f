package com.example.market;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import dev.troupe.core.extension.Troupe;
import dev.troupe.simulation.ClusterCheck;
import dev.troupe.simulation.ClusterStage;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.Swarm;
import dev.troupe.simulation.kernel.Loop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** One run of the market: its nodes' instances, the world outside them, and the audits. */
public final class Run implements AutoCloseable {
  static final List<String> VOTERS = List.of("n1", "n2", "n3");
  static final String CLIENT = "n4";
  static final Duration TIMEOUT = ofMinutes(3);

  /** The guardian of a loaded release takes no arguments. */
  private static final ThreadLocal<Run> CURRENT = new ThreadLocal<>();

  final Choices choices;
  final Swarm swarm;
  final Downstream downstream = new Downstream(this);
  final Operator operator = new Operator(this);
  final Traffic traffic;
  final List<Calls> calls = new ArrayList<>();
  final Accounts accounts;
  final Jobs jobs;
  final Orders orders;
  final Approvals approvals;
  final Receipts receipts;
  final Reports reports;
  final Carts carts;
  final Payments payments;
  final ShopFlows shop;
  final Settlements settlements;
  final List<Part<?>> parts;
  final Map<String, Instance> instances = new TreeMap<>();
  private final Set<Feature> features;
  private Optional<Feature> stage = Optional.empty();
  private Feature lastStage;
  Simulation sim;

  /** Whether a node has started with an older release than the newest that has run. */
  boolean hasStartedOldRelease;

  int newestRelease;

  private Run(Choices choices) {
    this.choices = choices;
    swarm = choices.swarm();
    features = choices.features();
    traffic = new Traffic(this);
    accounts = new Accounts(this);
    jobs = new Jobs(this);
    orders = new Orders(this);
    approvals = new Approvals(this);
    receipts = new Receipts(this);
    reports = new Reports(this);
    carts = new Carts(this);
    payments = new Payments(this);
    shop = new ShopFlows(this);
    settlements = new Settlements(this);
    parts = chooseParts();
  }

  private List<Part<?>> chooseParts() {
    if (hasOnePart()) {
      return List.of(has(Feature.PAYMENTS) ? payments : shop);
    } else if (has(Feature.RETRY_AFTER_TEN_DAYS)) {
      return List.of(accounts, settlements);
    } else if (has(Feature.SHIPMENTS) && !has(Feature.REVERTED_RELEASE)) {
      return List.of(accounts, jobs, new Shipments(this));
    }
    var area =
        Stream.of(Area.values())
            .filter(it -> choices.only().isPresent() && choices.enables(it, 0))
            .findFirst();
    return Stream.<Part<?>>of(
            accounts,
            orders,
            approvals,
            receipts,
            reports,
            jobs,
            new Statements(this),
            new Credits(this),
            new Prices(this),
            new Locks(this),
            new Leaders(this),
            carts,
            new Quotes(this),
            new Registers(this))
        .filter(part -> area.isEmpty() || area.get().includes(part))
        .filter(
            part ->
                part == approvals
                    ? has(Feature.APPROVALS)
                    : part == accounts || !has(Feature.ONLY_ENTITIES))
        .toList();
  }

  /** Runs the market on three voters and a client. */
  static void check(Choices choices) {
    check(choices, Map.of());
  }

  /** Runs the market with another action for one of its stages, whose promises still apply. */
  static void check(Choices choices, Feature stage, Consumer<Run> action) {
    check(choices, Map.of(stage, action));
  }

  private static void check(Choices choices, Map<Feature, Consumer<Run>> actions) {
    try (var run = new Run(choices)) {
      CURRENT.set(run);
      run.clusterCheck(actions).run(choices.seed());
    }
  }

  private ClusterCheck clusterCheck(Map<Feature, Consumer<Run>> actions) {
    var check =
        ClusterCheck.of(Releases.of(1, this))
            .config(Settings.of(this))
            .customize(new Incidents(this)::prepare)
            .onStart(started -> sim = started)
            .afterEachStage(any -> audit());
    if (!hasOnePart()) {
      check.nodes(4).workload(List.of("probe"), accounts::probe);
    } else if (has(Feature.THIN_CLIENT)) {
      check.nodes(4);
    }
    Stream.of(ClusterStage.values())
        .filter(it -> !choices.enables(it, 0.12))
        .forEach(check::without);
    var stages = new EnumMap<Feature, Runnable>(new Incidents(this).stages());
    stages.putAll(new Procedures(this).stages());
    stages.put(Feature.AGING, new Aging(this)::compare);
    stages.put(Feature.PAYMENTS, new PaymentBursts(this, payments)::send);
    actions.forEach((feature, action) -> stages.put(feature, () -> action.accept(this)));
    stages.keySet().retainAll(features);
    lastStage = Collections.max(stages.keySet());
    stages.forEach(
        (feature, action) ->
            check.stage(
                feature.name(),
                any -> {
                  stage = Optional.of(feature);
                  action.run();
                }));
    return check;
  }

  /** Returns the guardian of a release. */
  public static Behavior<Void> guardian(Code<?, ?, ?> code) {
    Run run = CURRENT.get();
    return Behaviors.setup(
        context -> {
          String name = Troupe.get(context.getSystem()).node().id().name();
          var instance = new Instance(run, run.sim.node(name), context.getSystem(), code);
          run.instances.put(name, instance);
          run.hasStartedOldRelease |= instance.release() < run.newestRelease;
          run.newestRelease = Math.max(run.newestRelease, instance.release());
          run.parts.forEach(part -> part.startOn(instance));
          return Behaviors.empty();
        });
  }

  private void audit() {
    auditWithinStage();
    if (isIn(lastStage)) {
      traffic.pause(); // no audit follows
    }
    stage = Optional.empty();
    sim.runFor(ofMillis(100)); // The next stage begins while work is in progress.
  }

  /** Pauses the traffic, lets all work end, and compares the results with what was acknowledged. */
  void auditWithinStage() {
    traffic.pause();
    operator.awaitHealthyJournal();
    calls.forEach(Calls::awaitCompletion);
    parts.forEach(Part::audit);
    traffic.resume();
  }

  boolean has(Feature feature) {
    return features.contains(feature);
  }

  private boolean hasOnePart() {
    return has(Feature.PAYMENTS) || has(Feature.FLOW_VERSIONS);
  }

  boolean isIn(Feature... stages) {
    return stage.filter(List.of(stages)::contains).isPresent();
  }

  /** Returns whether valid work may have failed, and counts that. It is retried for 12 hours. */
  boolean excusesFailure() {
    return excuses(
        "work that failed in an outage of a day",
        isIn(Feature.DOWNSTREAM_OUTAGE) && has(Feature.DAY_LONG_OUTAGE));
  }

  /** Returns whether an attempt may have been repeated although it succeeded, and counts that. */
  boolean excusesRepetition() {
    return excuses("a success that a fault kept from being recorded", !isUndisturbed());
  }

  private boolean excuses(String what, boolean applies) {
    if (applies) {
      sim.reached("excused: " + what);
    }
    return applies;
  }

  /** Returns whether no node is killed, paused or cut off in this stage. */
  boolean isUndisturbed() {
    return isIn(Feature.CALM, Feature.POISON_ITEMS, Feature.MAINTENANCE, Feature.AGING)
        || isIn(Feature.DEPLOYS) && !has(Feature.CRASH_DURING_DEPLOY)
        || isIn(Feature.DOWNSTREAM_OUTAGE)
            && !has(Feature.DAY_LONG_OUTAGE)
            && !has(Feature.CRASH_DURING_OUTAGE);
  }

  /** Fails the run. */
  void broken(Promise promise, String subject, String details) {
    String name =
        "%s of %s in %s"
            .formatted(promise, subject, stage.map(Enum::name).orElse("a standard stage"));
    if (Loop.running() != null && Loop.running().inStep()) {
      // An exception would only reach the code that has called the application.
      sim.always(
          promise.name(),
          () -> {
            throw new AssertionError(name + ": " + details);
          });
    } else {
      throw new AssertionError(name + ": " + details);
    }
  }

  /** Waits until a collection of problems is empty. */
  void await(Promise promise, String subject, Supplier<? extends Collection<?>> problems) {
    await(promise, subject, TIMEOUT, problems);
  }

  void await(
      Promise promise,
      String subject,
      Duration timeout,
      Supplier<? extends Collection<?>> problems) {
    Duration deadline = sim.time().plus(timeout);
    for (var left = problems.get(); !left.isEmpty(); left = problems.get()) {
      if (sim.time().compareTo(deadline) >= 0) {
        broken(
            promise,
            subject,
            "after %s, %d remain: %s"
                .formatted(timeout, left.size(), left.stream().limit(5).toList()));
        return;
      }
      sim.runFor(ofSeconds(1));
    }
  }

  /** Starts a request in a step of a node. The result never completes if the node stops. */
  <T> CompletableFuture<T> call(String node, Function<ActorSystem<?>, CompletionStage<T>> request) {
    var started = new CompletableFuture<ActorSystem<?>>();
    sim.node(node).call("request", started::complete);
    return started.thenCompose(request);
  }

  /** Repeats an idempotent request of an audit or the operator until it succeeds. */
  <T> T ask(String node, String subject, Function<ActorSystem<?>, CompletionStage<T>> request) {
    Duration deadline = sim.time().plus(TIMEOUT);
    while (true) {
      var reply = call(node, request);
      var asked = sim.node(node);
      Instance caller = instances.get(node);
      // A node that crashes may restart in the same instant, and its request is then gone.
      sim.runUntil(TIMEOUT, () -> reply.isDone() || !asked.isUp() || instances.get(node) != caller);
      if (reply.isDone() && !reply.isCompletedExceptionally()) {
        return reply.join();
      }
      if (sim.time().compareTo(deadline) >= 0) {
        throw new AssertionError(
            "%s did not serve %s within %s: %s"
                .formatted(
                    node, subject, TIMEOUT, reply.isDone() ? reply.exceptionNow() : "no reply"));
      }
      sim.runFor(ofSeconds(1));
    }
  }

  /** Returns the bulk of a request that leaves no live data. */
  String padding() {
    return has(Feature.AGING) ? "x".repeat(Aging.PADDING_BYTES) : "";
  }

  @Override
  public void close() {
    CURRENT.remove();
    reports.dropDatabases();
  }
}
