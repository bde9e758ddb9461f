package dev.troupe.scenarios.application;

import dev.troupe.checkers.CheckResult;
import dev.troupe.core.trace.TraceEvent;
import dev.troupe.harness.run.Clients;
import dev.troupe.harness.world.World;
import dev.troupe.scenarios.stage.ClientContext;
import dev.troupe.scenarios.stage.RequestSchedule;
import dev.troupe.workload.Call;
import dev.troupe.workload.Definition;
import dev.troupe.workload.Driver;
import dev.troupe.workload.NodeExits;
import dev.troupe.workload.Reply;
import dev.troupe.workload.Transport;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Runs a workload's clients at the script's rate, and connects them to the nodes of a world. */
final class ApplicationClients implements Clients, Transport {
  /** The workload's setting for how long a client waits for a reply. */
  static final String TIMEOUT = "timeout";

  static final String CALL_ENDED = "call-ended";

  private final ClientContext context;
  private final World world;
  private final Duration timeout;
  private final Driver driver;
  private final BackgroundWork work;
  private final RequestSchedule turns;
  private final JournalFailures journalFailures = new JournalFailures();
  private final NodeExits exits = new NodeExits();
  private List<String> expected = List.of();
  private boolean isWarmingUp;

  ApplicationClients(Definition<?> workload, ClientContext context) {
    this.context = context;
    this.world = context.world();
    this.timeout = context.workload().duration(TIMEOUT, Duration.ofSeconds(5));
    int clients = RequestSchedule.clients(context.workload());
    Duration interval = RequestSchedule.interval(context.workload());
    this.driver = new Driver(workload, this, context.history(), clients, interval, context.seed());
    this.work = new BackgroundWork(context);
    this.turns = new RequestSchedule(world, context.workload(), this::turn);
    driver.onCall(this::report);
    world.onTrace(this::observe);
  }

  private void turn(int number, boolean isTaken) {
    if (isTaken) {
      driver.turn(number);
    }
  }

  private void report(Call<?, ?> call) {
    world.report(
        call.node(),
        CALL_ENDED,
        "operation",
        call.operation().name(),
        "outcome",
        call.outcome().name().toLowerCase(Locale.ROOT),
        "micros",
        ChronoUnit.MICROS.between(call.start(), call.end()));
  }

  private void observe(TraceEvent event) {
    exits.observe(event).ifPresent(driver::addDefect);
    if (event.what().equals(ActorFailures.EVENT)) {
      driver.addDefect("on %s, %s".formatted(event.node(), event.text("error")));
    } else if (!expected.isEmpty()) {
      driver.observe(event);
      journalFailures.observe(event);
    }
  }

  @Override
  public void catchUp(List<TraceEvent> earlier) {
    earlier.forEach(this::observe);
  }

  @Override
  public boolean ready() {
    if (!isWarmingUp) {
      isWarmingUp = true;
      driver.warmUp();
    }
    return driver.isSettled();
  }

  @Override
  public Optional<String> waitingFor() {
    return Optional.of(driver.waitingFor());
  }

  @Override
  public void expect(List<String> checks) {
    expected = checks;
  }

  @Override
  public void begin() {
    exits.begin();
    turns.begin();
  }

  @Override
  public void finish() {
    turns.end();
    driver.finish(expected);
  }

  @Override
  public boolean settled() {
    return driver.isSettled();
  }

  @Override
  public Duration extraTime() {
    return driver.extraTime();
  }

  @Override
  public void giveUp() {
    driver.giveUp();
  }

  @Override
  public List<CheckResult> verdicts() {
    journalFailures.unexcused().ifPresent(driver::addDefect);
    return driver.verdicts(expected);
  }

  @Override
  public List<EndedCall> calls() {
    return driver.calls().stream()
        .map(it -> new EndedCall(inWorld(it.start()), inWorld(it.end()), it.toString()))
        .toList();
  }

  @Override
  public List<String> summary() {
    return Stream.concat(driver.summary().stream(), journalFailures.summary().stream()).toList();
  }

  /** Converts a time of the trace's clock, which is exact to a microsecond. */
  private Duration inWorld(Instant time) {
    return world.now().minus(Duration.between(time, now()));
  }

  @Override
  public List<String> nodes() {
    return world.nodes();
  }

  @Override
  public void send(String node, String operation, String argument, Consumer<Reply> then) {
    context.ask(
        node,
        HttpCalls.question(operation, argument, timeout),
        response -> then.accept(HttpCalls.reply(response)));
  }

  @Override
  public void after(Duration delay, Runnable task) {
    world.after(delay, task);
  }

  @Override
  public void awaitBackgroundWork(Runnable then) {
    work.await(then);
  }

  @Override
  public Optional<String> backgroundWork() {
    return work.unfinished();
  }

  @Override
  public Instant now() {
    return Instant.EPOCH.plus(world.traceMicros(), ChronoUnit.MICROS);
  }

  @Override
  public int newProcess() {
    return context.processes(1);
  }
}
