package com.example.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.typesafe.config.ConfigFactory;
import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.history.HistoryRecorder;
import dev.troupe.core.trace.TraceEvent;
import dev.troupe.harness.simulated.SimulatedWorld;
import dev.troupe.harness.world.World;
import dev.troupe.scenarios.ScenarioNode;
import dev.troupe.scenarios.application.ApplicationJob;
import dev.troupe.scenarios.application.HttpCalls;
import dev.troupe.scenarios.stage.Job;
import dev.troupe.scenarios.stage.NodeApi;
import dev.troupe.scenarios.stage.Scene;
import dev.troupe.scenarios.stage.Stage;
import dev.troupe.simulation.fault.DiskChange;
import dev.troupe.simulation.fault.FaultAction;
import dev.troupe.simulation.fault.ProcessFault;
import dev.troupe.workload.Definition;
import dev.troupe.workload.Driver;
import dev.troupe.workload.Reply;
import dev.troupe.workload.Transport;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * {@link EveryPattern} in one of the worlds, with its clients behind a load balancer. Unlike the
 * run of a script, it can change its nodes, and be audited many times.
 */
final class Deployment implements Transport, AutoCloseable {
  static final Duration RECOVERY = Duration.ofMinutes(3);

  private static final List<String> FIRST_NODES = List.of("node-1", "node-2", "node-3");
  private static final int ALL_NODES = 6;
  private static final Duration TURN_INTERVAL = Duration.ofMillis(100);
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(15);
  private static final ObjectMapper JSON = new ObjectMapper();

  final World world;
  final Ledger ledger;
  private final Scene scene;
  private final NodeApi api;
  private final Driver driver;
  private final List<String> expectations;
  private final TreeSet<String> serving = new TreeSet<>(FIRST_NODES);
  private final TreeSet<String> exited = new TreeSet<>();
  private int processes;
  private boolean isSending;

  Deployment(Stage stage, long seed, Optional<Path> folder) {
    Job job = ApplicationJob.of("conformance", EveryPattern.class);
    var cast = ScenarioNode.cast(job, Optional.empty());
    var side = new Stage.Side(job, cast, ALL_NODES, seed, folder);
    scene = stage.open(side, line -> {});
    world = scene.world();
    api = NodeApi.of(scene, seed);
    var database = scene.database().orElseThrow().addUrl(ConfigFactory.empty());
    ledger = new Ledger(database.getString("troupe.scenario.database"), "");
    Definition<?> definition = Definition.of(EveryPattern.class);
    expectations = definition.expectations();
    var history = HistoryRecorder.inMemory(() -> world.now().toNanos());
    driver = new Driver(definition, this, history, 16, TURN_INTERVAL, seed);
  }

  void startFirstNodes() {
    world.nodes().stream().filter(it -> !serving.contains(it)).forEach(world::reserve);
    world.onTrace(this::observe);
    world.start();
    driver.warmUp();
    await(driver::waitingFor, driver::isSettled);
    turn();
  }

  private void observe(TraceEvent event) {
    switch (event.what()) {
      case "node-exited" -> exited.add(event.node());
      case "application-failed" -> driver.addDefect(event.node() + ": " + event.text("error"));
      default -> {}
    }
  }

  private void turn() {
    if (isSending) {
      driver.turn();
    }
    world.after(TURN_INTERVAL, this::turn);
  }

  void setLoad(boolean isOn) {
    isSending = isOn;
  }

  /** Starts a node, with these changes of its settings. */
  void start(String node, String settings) {
    configure(node, settings);
    world.restart(node);
    serving.add(node);
  }

  /** Changes a node's settings from its next start on. */
  void configure(String node, String settings) {
    world.inject(node, new FaultAction.Reconfigure(ConfigFactory.parseString(settings)));
  }

  /** Gives a node another address from its next start on. A real JVM keeps its address. */
  void move(String node) {
    if (world instanceof SimulatedWorld simulated) {
      simulated.node(node).changeAddress();
    }
  }

  void kill(String node) {
    serving.remove(node);
    world.inject(node, ProcessFault.KILL);
  }

  /** Kills a node, and erases its disk. */
  void destroy(String node) {
    kill(node);
    world.inject(node, DiskChange.EMPTY_DISK);
  }

  /** Shuts a node down gracefully, while the clients still send to it. */
  void stop(String node) {
    exited.remove(node);
    world.inject(node, ProcessFault.LEAVE);
    await(() -> node + " has not exited", () -> exited.contains(node));
    kill(node); // so that its supervisor does not start it again
  }

  void runFor(Duration time) {
    world.runUntil(() -> false, time);
  }

  private void await(Supplier<String> otherwise, BooleanSupplier condition) {
    if (!world.runUntil(condition, RECOVERY)) {
      throw new AssertionError("after %s, %s".formatted(RECOVERY, otherwise.get()));
    }
  }

  /** Calls one of {@link Operator}'s operations on a node until it succeeds. */
  <T> T operate(String node, String operation, Object argument, Class<T> result) {
    Duration deadline = world.now().plus(RECOVERY);
    while (true) {
      var reply = new CompletableFuture<Reply>();
      send(node, operation, JSON.valueToTree(argument).toString(), RECOVERY, reply::complete);
      world.runUntil(reply::isDone, RECOVERY.plus(CALL_TIMEOUT));
      if (reply.join().kind() == Reply.Kind.SUCCEEDED) {
        try {
          return JSON.readValue(reply.join().value(), result);
        } catch (JsonProcessingException e) {
          throw new UncheckedIOException(e);
        }
      }
      assertThat(world.now())
          .as("%s on %s: %s", operation, node, reply.join())
          .isLessThan(deadline);
      runFor(Duration.ofSeconds(1));
    }
  }

  /** Lets the rows forget the requests that this part has stored so far. */
  void acceptLossOf(String part) {
    driver.observe(TraceEvent.of(world.traceMicros(), "", Row.LOSS_NAMED, "part", part));
  }

  /** Stops the load, and returns the verdict of each row once all hold, or the time is over. */
  List<CheckResult> audit() {
    setLoad(false);
    driver.settle(expectations);
    world.runUntil(driver::isSettled, RECOVERY);
    driver.giveUp();
    return driver.verdicts(expectations);
  }

  @Override
  public List<String> nodes() {
    return List.copyOf(serving);
  }

  @Override
  public void send(String node, String operation, String argument, Consumer<Reply> then) {
    send(node, operation, argument, CALL_TIMEOUT, then);
  }

  private void send(
      String node, String operation, String argument, Duration timeout, Consumer<Reply> then) {
    api.ask(
        node,
        HttpCalls.question(operation, argument, timeout),
        response -> then.accept(HttpCalls.reply(response)));
  }

  @Override
  public void after(Duration delay, Runnable task) {
    world.after(delay, task);
  }

  @Override
  public Instant now() {
    return Instant.EPOCH.plus(world.traceMicros(), ChronoUnit.MICROS);
  }

  @Override
  public int newProcess() {
    return processes++;
  }

  @Override
  public void close() {
    scene.close();
  }
}
