package dev.troupe.harness.cluster;

import dev.troupe.core.trace.TraceEvent;
import dev.troupe.harness.injection.FaultyClocks.Change;
import dev.troupe.harness.injection.FaultyDisk;
import dev.troupe.harness.proxy.Endpoint;
import dev.troupe.harness.proxy.FaultProxy;
import dev.troupe.harness.proxy.LinkCounters;
import dev.troupe.harness.world.FaultEvent;
import dev.troupe.harness.world.Traffic;
import dev.troupe.harness.world.World;
import dev.troupe.harness.world.WorldException;
import dev.troupe.simulation.fault.DiskChange;
import dev.troupe.simulation.fault.DiskCondition;
import dev.troupe.simulation.fault.FaultAction;
import dev.troupe.simulation.fault.FaultAction.ClockDrift;
import dev.troupe.simulation.fault.FaultAction.ClockJump;
import dev.troupe.simulation.fault.FaultAction.Reconfigure;
import dev.troupe.simulation.fault.LinkRule;
import dev.troupe.simulation.fault.ProcessFault;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * A world of processes on this machine: one JVM per node, with TCP through a {@link FaultProxy}.
 *
 * <p>Trace listeners receive these events besides the nodes' own: {@code crashed}, {@code
 * restarted}, {@code paused}, {@code resumed}, {@code link} (of the sender; {@code to}, {@code
 * rule}, and for a slow link {@code latency-ms} and {@code jitter-ms}), {@code clock-jumped}
 * ({@code by-ms}), {@code clocks-drift} ({@code rate}), {@code disk} ({@code full}, {@code
 * failing}, {@code latency-ms}), {@code disk-changed} ({@code change}), {@code reconfigured},
 * {@code node-ready} (after each start), {@code node-restarted} ({@code reason = downed}) and
 * {@code node-exited} ({@code code}).
 *
 * <p>A node that exits is restarted with increasing backoff, whether it was downed (exit code 255)
 * or failed. The exception is exit code 2, which another start would only repeat. A crashed node
 * stays down until {@link #restart}.
 *
 * <p>Pausing a paused node, restarting a running one, and resuming one that is not paused have no
 * effect and report no event. Crashing a node that is down keeps it down, and is reported. All
 * nodes are killed by {@link #close}, and when this JVM exits or is killed.
 */
public final class ClusterWorld implements World {

  private final ClusterSpec spec;
  private final Consumer<String> progress;
  private final RandomGenerator random;
  private final WorldLoop loop = new WorldLoop();
  private final List<Consumer<TraceEvent>> listeners = new ArrayList<>();
  private final Map<String, Member> members = new LinkedHashMap<>();
  private final Loopback loopback;
  private final FaultProxy proxy;
  private final Supervisor supervisor;
  private final TraceTail tail;
  private final MessageFiles messages;
  private final Thread hook;
  private boolean idle;
  private boolean closed;

  private ClusterWorld(ClusterSpec spec, Consumer<String> progress, RandomGenerator random) {
    this.spec = spec;
    this.progress = progress;
    this.random = random;
    loopback = Loopback.claim(random);
    try {
      for (NodeSpec node : spec.nodes()) {
        members.put(node.id(), new Member(node, loopback.node(members.size()), spec));
      }
      List<Endpoint> endpoints = members.values().stream().map(this::endpoint).toList();
      // The proxy has its own thread, so it needs its own generator.
      proxy = FaultProxy.open(endpoints, new SplittableRandom(random.nextLong()));
    } catch (WorldException e) {
      loopback.close();
      throw e;
    }
    List<Member> all = List.copyOf(members.values());
    supervisor = new Supervisor(spec, all, loop, this::report, progress);
    listeners.add(supervisor::see);
    tail = new TraceTail(all.stream().map(member -> member.trace).toList(), this::report);
    messages = new MessageFiles(all);
    hook = Thread.ofPlatform().name("troupe-end-of-nodes").unstarted(this::close);
    Runtime.getRuntime().addShutdownHook(hook);
  }

  /**
   * Claims addresses and ports, without starting any node.
   *
   * @param progress receives one line per step, on the thread that causes it
   * @param random chooses the run's network, and seeds the jitter of slow links
   * @throws WorldException if an address, a port or a folder is unavailable
   */
  public static ClusterWorld open(
      ClusterSpec spec, Consumer<String> progress, RandomGenerator random) {
    return new ClusterWorld(spec, progress, random);
  }

  /**
   * Builds the class-data archive that {@link #start} needs, unless it exists or the specification
   * has no cache. This starts the nodes once.
   */
  public static void prepare(ClusterSpec spec, Consumer<String> progress, RandomGenerator random) {
    spec.archiveCache()
        .ifPresent(cache -> Training.archive(spec, cache, ClassPath.ofThisJvm(), progress, random));
  }

  private Optional<Path> archive() {
    return spec.archiveCache()
        .flatMap(cache -> Training.archive(spec, cache, supervisor.classPath(), progress, random));
  }

  @Override
  public List<String> nodes() {
    return List.copyOf(members.keySet());
  }

  /** The base address of a node's HTTP API. */
  public URI http(String node) {
    return member(node).http;
  }

  /** The process id of a node, or empty when it is down. */
  public Optional<Long> pid(String node) {
    Member member = member(node);
    return member.up() ? Optional.of(member.process.pid()) : Optional.empty();
  }

  /** Returns the link's traffic since this world was opened. */
  public LinkCounters figures(String from, String to) {
    return proxy.figures(from, to);
  }

  @Override
  public void start() {
    archive().ifPresent(supervisor::useArchive);
    progress.accept(
        "%d nodes on %s, their files in %s"
            .formatted(members.size(), loopback.network(), spec.runFolder().toAbsolutePath()));
    supervisor.startAll();
  }

  @Override
  public void reserve(String node) {
    member(node).isReserved = true;
  }

  @Override
  public void apply(String node, FaultAction action, boolean active) {
    Member member = member(node);
    Runnable report = () -> report(FaultEvent.of(traceMicros(), node, action, active));
    switch (action) {
      case ProcessFault fault -> {
        applyToProcess(member, fault, active, report);
        return;
      }
      case ClockJump(var by) -> change(member, new Change(by, member.clocks.sum().rate()));
      case ClockDrift(var rate) -> change(member, new Change(Duration.ZERO, rate));
      case DiskCondition condition -> {
        member.disk = condition;
        send(member, FaultyDisk.command(condition));
      }
      case DiskChange change -> changeDisk(member, change);
      case Reconfigure(var settings) -> member.settings = settings.withFallback(member.settings);
      default -> throw WorldException.needsSimulation(action);
    }
    report.run();
  }

  private void applyToProcess(Member member, ProcessFault fault, boolean active, Runnable report) {
    if (fault == ProcessFault.PAUSE) {
      setPaused(member, active, report);
    } else if (fault == ProcessFault.LEAVE) {
      if (member.up()) {
        report.run();
        member.process.terminate();
      }
    } else if (active) {
      NodeProcess process = member.release(); // first, so that the supervisor does not restart it
      if (process != null) {
        process.kill();
        member.trace.writerDied(this::report);
      }
      report.run();
      if (fault == ProcessFault.POWER_CUT) {
        discardUnsynced(member);
      }
    } else if (!member.up()) {
      report.run();
      supervisor.spawn(member);
    }
  }

  /** Changes of file names survive, as they mostly do on real file systems. */
  private void discardUnsynced(Member member) {
    try {
      FaultyDisk.cutPower(member.folder.data(), random);
    } catch (IOException e) {
      throw new WorldException(
          "Cannot discard the data that %s had not fsynced: %s".formatted(member.id(), e), e);
    }
  }

  private void setPaused(Member member, boolean paused, Runnable report) {
    if (paused && !member.up()) {
      throw new WorldException(member.id() + " cannot be paused: it is down");
    }
    if (paused && !member.paused) {
      member.process.pause();
      member.paused = true;
      member.trace.poll(this::report); // report its earlier events before the pause
      report.run();
    } else if (!paused && member.paused) {
      member.paused = false;
      report.run();
      member.process.resume();
    }
  }

  @Override
  public void link(String from, String to, LinkRule rule) {
    proxy.link(from, to, rule);
    report(event(from, "link", rule.details(to)));
  }

  private static void change(Member member, Change clocks) {
    member.clocks.change(clocks);
    send(member, clocks.toString());
  }

  /** A paused node reads the command when it resumes. */
  private static void send(Member member, String command) {
    if (member.up()) {
      member.process.say(command);
    }
  }

  /** A running process is stopped meanwhile, so that a backup shows its files at one moment. */
  private void changeDisk(Member member, DiskChange change) {
    boolean running = member.up() && !member.paused;
    if (running) {
      member.process.pause();
    }
    try {
      member.folder.change(change, random);
    } finally {
      if (running) {
        member.process.resume();
      }
    }
  }

  @Override
  public void idle(boolean on) {
    idle = on;
  }

  @Override
  public boolean isIdle() {
    return idle;
  }

  @Override
  public Duration now() {
    return loop.now();
  }

  @Override
  public long traceMicros() {
    return ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
  }

  @Override
  public void after(Duration delay, Runnable task) {
    loop.after(delay, task);
  }

  @Override
  public void post(Runnable task) {
    loop.post(task);
  }

  @Override
  public void onTrace(Consumer<TraceEvent> listener) {
    listeners.add(listener);
  }

  @Override
  public void report(String node, String what, Object... details) {
    report(event(node, what, details));
  }

  @Override
  public void watchMessages() {
    supervisor.watchMessages();
  }

  @Override
  public Traffic traffic() {
    return messages.traffic();
  }

  @Override
  public boolean runUntil(BooleanSupplier condition, Duration limit) {
    return loop.runUntil(condition, limit);
  }

  /** Runs the loop until the world is closed, for example by Ctrl-C. For interactive use. */
  public void run() {
    loop.runUntil(() -> false, ChronoUnit.FOREVER.getDuration());
  }

  @Override
  public synchronized void close() {
    if (closed) {
      return;
    }
    closed = true;
    loop.stop();
    supervisor.close();
    tail.close();
    messages.close();
    proxy.close();
    loopback.close();
    if (Thread.currentThread() != hook) {
      try {
        Runtime.getRuntime().removeShutdownHook(hook);
      } catch (IllegalStateException e) {
        // The JVM is shutting down; the hook will have nothing left to do.
      }
    }
  }

  /** For a training run: makes the first node list the classes that it loads. */
  void recordClasses(Path file) {
    supervisor.recordClasses(file);
  }

  /** For a training run: stops a node gracefully, so that it completes its class list. */
  void endGently(String node) {
    NodeProcess process = member(node).release();
    if (process != null) {
      process.endGently();
    }
  }

  private Endpoint endpoint(Member member) {
    loopback.requireFree(member.address, spec.httpPort(), "the HTTP API of " + member.id());
    loopback.requireFree(member.address, NodeFolder.BIND_PORT, "the remoting of " + member.id());
    return new Endpoint(
        member.id(),
        member.address,
        new InetSocketAddress(member.address, NodeFolder.ARTERY_PORT),
        new InetSocketAddress(member.address, NodeFolder.BIND_PORT));
  }

  private Member member(String node) {
    Member member = members.get(node);
    if (member == null) {
      throw new WorldException("There is no node " + node + ": the nodes are " + nodes());
    }
    return member;
  }

  /** Thread-safe. The listeners receive the event on the loop. */
  private void report(TraceEvent event) {
    loop.post(() -> listeners.forEach(listener -> listener.accept(event)));
  }

  /** Creates an event of the launcher. The details are alternating names and values. */
  static TraceEvent event(String node, String what, Object... details) {
    return TraceEvent.of(
        ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now()), node, what, details);
  }
}
