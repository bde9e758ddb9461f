package dev.troupe.simulation;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.core.node.Discovery;
import dev.troupe.core.node.MonotonicClock;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.WallClock;
import dev.troupe.core.trace.Trace;
import dev.troupe.simulation.disk.SimulatedDisk;
import dev.troupe.simulation.kernel.Task;
import dev.troupe.simulation.pekko.Incarnation;
import dev.troupe.simulation.pekko.NodeNames;
import dev.troupe.simulation.pekko.substitutes.Directory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apiguardian.api.API;

/**
 * A simulated node: the {@link NodeContext} for its behaviors, and the faults that a test can
 * inject. Its disk and clocks survive crashes.
 */
public final class SimulatedNode implements NodeContext {

  private final Simulation simulation;
  private final NodeId id;
  private String systemName;
  private Function<NodeContext, Behavior<?>> guardian;
  private Config config;
  private final List<Config> changes = new ArrayList<>(); // already applied to config
  private final Clocks clocks;
  private final SimulatedDisk disk;
  private final Directory.View discovery;
  private final Map<String, Integer> streamsByPurpose = new TreeMap<>();
  private final UserCode userCode = new UserCode(this);
  private final RestartLoop restartLoop;
  private Incarnation incarnation;
  private Incarnation lastPaused;
  private int incarnations;
  private long nanosPerStep;
  private boolean movesAtNextStart;
  private boolean isRemoved;
  private boolean isKeptDown;
  private boolean isRestartBlocked;

  SimulatedNode(
      Simulation simulation,
      NodeId id,
      Function<NodeContext, Behavior<?>> guardian,
      Config config) {
    this.simulation = simulation;
    this.id = id;
    this.systemName = NodeNames.systemName(id);
    this.guardian = guardian;
    this.config = config;
    this.restartLoop = new RestartLoop(simulation, this);
    this.clocks = new Clocks(simulation.loop(), id.name());
    this.discovery = simulation.directory().of(id, () -> incarnation);
    this.disk =
        new SimulatedDisk(
            simulation.loop(),
            simulation.seeds().stream("disk/latency/" + id),
            simulation.seeds().stream("disk/damage/" + id),
            id.name(),
            simulation.settings().disks,
            this::crash);
  }

  String systemName() {
    return systemName;
  }

  Incarnation incarnation() {
    return incarnation;
  }

  UserCode userCode() {
    return userCode;
  }

  // Operations for tests.

  /** Returns whether the process exists. A paused node is up. */
  public boolean isUp() {
    return incarnation != null && incarnation.alive();
  }

  public boolean isPaused() {
    return isUp() && incarnation.paused();
  }

  /**
   * Cuts the power. The node stops at once without notifying other nodes, and writes that were not
   * fsynced can be lost. See {@link #kill()} for stopping only the process.
   */
  public void crash() {
    if (isUp()) {
      simulation.runLog().fault("crash", id.name());
      end();
      disk.crash();
    }
  }

  /**
   * Kills the process, like {@code kill -9}. The node stops at once without notifying other nodes.
   * The machine keeps running, so all writes survive, whether or not they were fsynced.
   */
  public void kill() {
    if (isUp()) {
      simulation.runLog().fault("kill", id.name());
      end();
      disk.unmount();
    }
  }

  /**
   * Asks the process to exit, like SIGTERM. This starts Pekko's coordinated shutdown, in which a
   * cluster member leaves. The node exits some time later.
   */
  public void stop() {
    if (isUp()) {
      simulation.runLog().fault("stop", id.name());
      restartLoop.askedToStop();
      call("stop", it -> CoordinatedShutdown.get(it).runAll(CoordinatedShutdown.jvmExitReason()));
    }
  }

  /** Records that the process has exited on its own. No write is lost. */
  void ended(Incarnation ending, String why) {
    if (ending == incarnation && isUp()) {
      String reason = why.lines().findFirst().orElse("");
      simulation.runLog().fault("ended", reason);
      if (simulation.context().recorder() != null) {
        simulation.context().recorder().exited(id.name(), reason);
      }
      end();
      disk.unmount();
      restartLoop.exited(reason);
    }
  }

  private void end() {
    Incarnation dead = incarnation;
    dead.die();
    simulation.after(simulation.settings().deathNoticedAfter, dead::notifyWatchers);
    restartLoop.ended();
  }

  /**
   * Changes the settings of this node from its next start on, as in a rolling upgrade.
   *
   * @param hocon overrides the current settings; it must not change dispatchers or plugins, which
   *     the simulation has replaced
   */
  public void configure(String hocon) {
    Config change = ConfigFactory.parseString(hocon);
    config = change.withFallback(config).resolve();
    changes.add(change);
  }

  /**
   * Runs this guardian or {@link Release} from the node's next start on, as when new code is
   * deployed.
   */
  @API(status = API.Status.EXPERIMENTAL)
  public void deploy(Function<NodeContext, Behavior<?>> newGuardian) {
    guardian = newGuardian;
  }

  /**
   * Gives the node a new address at its next start, as a rescheduled pod gets. It keeps its id and
   * disk. Messages to the old address are lost.
   *
   * @throws IllegalStateException if the nodes form no Pekko Cluster
   */
  @API(status = API.Status.EXPERIMENTAL)
  public void changeAddress() {
    simulation.cluster();
    movesAtNextStart = true;
  }

  /**
   * Removes the node permanently, and kills it if it is up. It is no longer among {@link
   * Simulation#nodes()}, and cannot be restarted. For a graceful exit, {@link #stop()} it first.
   */
  @API(status = API.Status.EXPERIMENTAL)
  public void remove() {
    if (!isRemoved) {
      kill();
      simulation.runLog().fault("remove", id.name());
      isRemoved = true;
      keepDown();
      simulation.registry().changed();
    }
  }

  /** Makes {@link #restart} and {@link #resume} do nothing from now on. */
  void keepDown() {
    isKeptDown = true;
  }

  /** Sets whether {@link #restart} does nothing, because a fault decides when the node returns. */
  void blockRestart(boolean blocked) {
    isRestartBlocked = blocked;
  }

  /** Returns whether the node would pass a readiness probe: it runs, and is a cluster member. */
  boolean isReady() {
    return simulation.registry().isCluster()
        ? simulation.cluster().isMember(this)
        : isUp() && !isPaused();
  }

  Function<NodeContext, Behavior<?>> guardian() {
    return guardian;
  }

  Config config() {
    return config;
  }

  boolean wasPaused() {
    return lastPaused == incarnation;
  }

  /** Restarts the node like a supervisor, unless something else has taken over by then. */
  void restartAfter(Duration delay) {
    Incarnation exited = incarnation;
    simulation.after(
        delay,
        () -> {
          if (incarnation == exited && !simulation.isIdle()) {
            restart();
          }
        });
  }

  boolean isRemoved() {
    return isRemoved;
  }

  /**
   * Starts the node on its existing disk. Does nothing if it is up or has been removed, or while
   * {@link Fault#ROLLING_RESTART} keeps it down.
   */
  public void restart() {
    if (!isUp() && !isKeptDown && !isRestartBlocked) {
      simulation.runLog().fault("start", id.name());
      start();
    }
  }

  /**
   * Simulates a single slow processor: each step takes the given time and steps queue up, so
   * messages and timers are handled late. A message from another node takes two steps, one to
   * receive and one to handle it. Zero restores the default, in which steps take no time.
   *
   * @throws IllegalArgumentException if the time is negative
   */
  public void slowCpu(Duration perStep) {
    if (perStep.isNegative()) {
      throw new IllegalArgumentException(
          "the time per step is " + perStep + ": it must not be negative");
    }
    simulation.runLog().fault("cpu", id.name() + " " + perStep);
    nanosPerStep = perStep.toNanos();
    if (isUp()) {
      incarnation.nanosPerStep(nanosPerStep);
    }
  }

  /** Pauses the node while time goes on, as in a long garbage collection. */
  public void pause() {
    if (isUp()) {
      simulation.runLog().fault("pause", id.name());
      incarnation.pause();
      lastPaused = incarnation;
    }
  }

  /** Resumes a paused node. Overdue timers fire in a burst. */
  public void resume() {
    if (isPaused() && !isKeptDown) {
      simulation.runLog().fault("resume", id.name());
      incarnation.resume();
    }
  }

  public Clocks clocks() {
    return clocks;
  }

  public SimulatedDisk disk() {
    return disk;
  }

  /**
   * Sends a message to the guardian from within the node. The message is lost if the node is down.
   * Its type is not checked. A classic system has no such guardian: use {@link #call}.
   */
  public <M> void tell(M message) {
    if (isUp()) {
      Incarnation target = incarnation;
      simulation.loop().as(target, () -> target.system().<M>unsafeUpcast().tell(message));
    }
  }

  /**
   * Runs an action as a step of the node, like a request from outside the cluster. A pause delays
   * the action, and a crash cancels it.
   *
   * @return false if the node is down
   */
  public boolean call(String what, Consumer<ActorSystem<?>> action) {
    if (!isUp()) {
      return false;
    }
    Incarnation target = incarnation;
    simulation.loop().submit(new Task(target, "call", what, () -> action.accept(target.system())));
    return true;
  }

  void start() {
    if (incarnation != null) {
      simulation.network().reconnect(id);
      incarnation.notifyWatchers(); // a new incarnation tells the cluster that the old one is gone
    }
    if (movesAtNextStart) {
      movesAtNextStart = false;
      systemName = simulation.registry().newHost(this);
      simulation.registry().changed();
    }
    incarnations++;
    restartLoop.started();
    discovery.clear();
    streamsByPurpose.clear();
    userCode.nodeRestarted();
    incarnation =
        new Incarnation(
            simulation.loop(), new NodeEnvironment(simulation, this), systemName, stream("pekko"));
    incarnation.nanosPerStep(nanosPerStep);
    if (simulation.settings().application.isPresent()) { // A workload runs.
      incarnation.useAsLoadedSettings(simulation.registry().settingsOf(id, config));
    }
    if (guardian instanceof Release release) {
      startRelease(release);
    } else {
      incarnation.start(guardian.apply(this), simulation.registry().settingsOf(id, config));
    }
  }

  private void startRelease(Release release) {
    incarnation.useClasses(release.classes());
    if (simulation.context().recorder() != null) {
      simulation.context().recorder().startsRelease(id.name(), release.version());
    }
    Function<Optional<Config>, Config> settings =
        own ->
            simulation
                .registry()
                .settingsOf(id, release.settingsOver(own.map(this::adapt).orElse(config)));
    release
        .main()
        .ifPresentOrElse(
            main -> incarnation.startMain(() -> main.apply(this), settings),
            () -> incarnation.start(release.apply(this), settings.apply(Optional.empty())));
  }

  private Config adapt(Config ofMain) {
    Config all = simulation.registry().insteadOfCommon(ofMain);
    for (Config change : changes) {
      all = change.withFallback(all).resolve();
    }
    return all;
  }

  private RandomGenerator stream(String purpose) {
    return simulation.seeds().stream("node/" + id + "/" + incarnations + "/" + purpose);
  }

  // The NodeContext.

  @Override
  public NodeId id() {
    return id;
  }

  @Override
  public MonotonicClock monotonic() {
    return clocks::monotonicNanos;
  }

  @Override
  public WallClock wall() {
    return () -> Instant.EPOCH.plusNanos(clocks.wallNanos());
  }

  /** Returns a stream that is specific to the purpose, the incarnation and the call. */
  @Override
  public RandomGenerator random(String purpose) {
    return stream("own/" + purpose + "/" + streamsByPurpose.merge(purpose, 1, Integer::sum));
  }

  @Override
  public Discovery discovery() {
    return discovery;
  }

  @Override
  public Trace trace() {
    return (what, details) -> {
      var event = simulation.runLog().event(clocks.wallNanos() / 1_000, id.name(), what, details);
      simulation.settings().onEvent.accept(event);
    };
  }

  @Override
  public String toString() {
    return id.name();
  }
}
