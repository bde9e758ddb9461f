package dev.troupe.simulation.pekko;

import com.typesafe.config.Config;
import dev.troupe.core.Wire;
import dev.troupe.core.clock.ClockStamp;
import dev.troupe.core.clock.HybridClock;
import dev.troupe.core.node.NodeContext;
import dev.troupe.log.storage.Storage;
import dev.troupe.simulation.kernel.Cpu;
import dev.troupe.simulation.kernel.Host;
import dev.troupe.simulation.kernel.Label;
import dev.troupe.simulation.kernel.Loop;
import dev.troupe.simulation.kernel.Names;
import dev.troupe.simulation.kernel.Task;
import dev.troupe.simulation.network.Packet;
import dev.troupe.simulation.network.Route;
import dev.troupe.simulation.pekko.serialization.FrameLimits;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.InternalActorRef;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.receptionist.Receptionist;
import org.apache.pekko.dispatch.sysmsg.SystemMessage;
import org.apache.pekko.event.Logging;
import org.apache.pekko.japi.function.Effect;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import org.apiguardian.api.API;

/** One incarnation of a node: an ActorSystem from its start until it crashes or exits. */
@API(status = API.Status.INTERNAL)
public final class Incarnation extends Label implements Host {

  /** What an incarnation needs from its node and the world. */
  public interface Environment {

    /** Returns the node's clocks, randomness and trace. */
    NodeContext context();

    long monotonicNanos();

    long wallMillis();

    long toLoopNanos(long nanos);

    Storage folder(String name);

    /** Records a line of this node's operator log, and returns it with time and node. */
    String log(String level, String line);

    /** Returns the state that all nodes of the run share. */
    SharedState sharedState();

    /** Returns the link to the node with this system name. */
    Route route(String systemName);

    /** Returns the current incarnation of the node with this system name, or {@code null}. */
    Incarnation incarnationOf(String systemName);

    /** Returns the hosts of the nodes that are up. */
    List<String> runningHosts();

    /** Returns the replacement for Pekko's receptionist. */
    Receptionist receptionist(ActorSystem<?> system);

    /** Reports that the process exited, because its guardian stopped or its journal failed. */
    void ended(Incarnation incarnation, String why);
  }

  private final Loop loop;
  private final Environment node;
  private final String systemName;
  private final RandomGenerator ambient;
  private final Codec codec;
  private final Failures failures;
  private final SystemSetup setup;
  private final List<Task> held = new ArrayList<>();
  private final Watches watches = new Watches(this);
  private Map<ActorRef, String> systemSpawnSites; // never iterated; null until first used
  private Cpu cpu; // null unless the node has been slowed down
  private MainMethod main; // null if the node was given a guardian
  private boolean dead;
  private boolean paused;
  private ActorSystem<?> system;
  private ExtendedActorSystem classic;
  private Remoting remoting;
  private FrameLimits frames; // null if sizes are not checked
  private Serialization serialization;
  private Optional<Config> loadedSettings = Optional.empty();

  /**
   * @param systemName the node's ActorSystem and host name: letters, digits and hyphens
   * @param ambient the randomness for Pekko itself, such as actor uids and jitter
   */
  public Incarnation(Loop loop, Environment node, String systemName, RandomGenerator ambient) {
    super(loop, node.context().id().name());
    this.loop = loop;
    this.node = node;
    this.systemName = systemName;
    this.ambient = ambient;
    this.codec = node.sharedState().codec();
    this.setup = new SystemSetup(this, node);
    this.failures = new Failures(loop, name(), node.sharedState());
  }

  /** Gives this incarnation the classes and serializers of a release. Call it before the start. */
  public void useClasses(ClassLoader ofRelease) {
    setup.useClasses(ofRelease);
    codec.stopSharingSerializers();
  }

  /** Makes {@code ConfigFactory.load()} return these on this node. Call it before the start. */
  public void useAsLoadedSettings(Config config) {
    loadedSettings = Optional.of(config);
  }

  Optional<Config> loadedSettings() {
    return loadedSettings;
  }

  /** Starts the ActorSystem. */
  public void start(Behavior<?> guardian, Config config) {
    ActorSystemSetup all = setup.over(ActorSystemSetup.empty(), config);
    loop.as(this, () -> started(ActorSystem.create(guardian, setup.systemName(config), all)));
  }

  /**
   * Runs a main method, which creates the ActorSystem.
   *
   * @param settings returns the node's configuration, given any that the main method passes
   */
  public void startMain(Effect method, Function<Optional<Config>, Config> settings) {
    main = new MainMethod(this, setup, settings);
    loop.as(this, () -> main.run(method));
  }

  MainMethod main() {
    return main;
  }

  @Override
  public boolean isInMain() {
    return main != null && main.isCaller();
  }

  /** Returns the incarnation whose step is running on this thread, or {@code null}. */
  public static Incarnation running() {
    Loop loop = Loop.running();
    return loop != null && loop.host() instanceof Incarnation node ? node : null;
  }

  /** Called while the ActorSystem is being created, before any actor can send. */
  void attach(ExtendedActorSystem starting, Remoting made) {
    classic = starting;
    remoting = made;
    boolean isInCluster = SystemConfig.isCluster(starting.settings().config());
    if (isInCluster || node.sharedState().checks().frameSize()) {
      frames = new FrameLimits(starting.settings().config());
    }
  }

  void started(ActorSystem<?> created) {
    system = created;
    classic.eventStream().subscribe(failures, Logging.Error.class);
    PekkoLog.subscribe(this);
    system.getWhenTerminated().thenRun(() -> node.ended(this, "its guardian stopped"));
  }

  /** Returns the ActorSystem, which is also the guardian's reference. */
  public ActorSystem<?> system() {
    return system;
  }

  public ExtendedActorSystem classic() {
    return classic;
  }

  public Loop loop() {
    return loop;
  }

  Failures failures() {
    return failures;
  }

  /** Returns the lines that spawned system actors which have not started yet. */
  Map<ActorRef, String> systemSpawnSites() {
    if (systemSpawnSites == null) {
      systemSpawnSites = new IdentityHashMap<>(4);
    }
    return systemSpawnSites;
  }

  public Environment node() {
    return node;
  }

  /** Returns the node's host name. */
  public String host() {
    return systemName;
  }

  /** Stops all steps at once, without notifying other nodes. */
  public void die() {
    dead = true;
    loop.hostDied();
    held.clear();
  }

  /** Notifies remote watchers, once, that this incarnation's actors have terminated. */
  public void notifyWatchers() {
    watches.notifyWatchers();
  }

  /** Defers all further steps. */
  public void pause() {
    paused = true;
  }

  /** Makes all deferred steps ready at once. */
  public void resume() {
    paused = false;
    List<Task> late = List.copyOf(held);
    held.clear();
    late.forEach(loop::submit);
  }

  /** Returns the serialized path of a local actor, for other nodes. */
  public String publish(org.apache.pekko.actor.typed.ActorRef<?> actor) {
    return fullPath(Adapter.toClassic(actor));
  }

  /** Resolves the serialized path of a local or remote actor. */
  public org.apache.pekko.actor.typed.ActorRef<Object> find(String published) {
    return Adapter.toTyped(resolve(published));
  }

  InternalActorRef resolve(String path) {
    return (InternalActorRef) remoting.resolveActorRef(path);
  }

  Remoting remoting() {
    return remoting;
  }

  Serialization serialization() {
    if (serialization == null) {
      serialization = SerializationExtension.get(classic);
    }
    return serialization;
  }

  /** Converts a reference held by another incarnation into one that this one can use. */
  org.apache.pekko.actor.typed.ActorRef<?> translate(
      org.apache.pekko.actor.typed.ActorRef<?> reference, Incarnation from) {
    return find(from.publish(reference));
  }

  Serialization.Information information() {
    return remoting.serializationInformation();
  }

  /** Sends a message to a remote actor: it is serialized here and deserialized there. */
  void sendAcross(Target target, Consumer<Packet> route, Object message, ActorRef sender) {
    String what = Names.of(message instanceof Wire wire ? wire.content() : message);
    if (dead || !maySend(what, target)) {
      return;
    }
    Codec.InTransit inTransit;
    try {
      inTransit = codec.encode(message, this);
    } catch (Exception | LinkageError notSerializable) {
      failUnserializable(target, message, notSerializable);
      return;
    }
    String limit = frames == null ? null : frames.exceededBy(inTransit.length(), target.path());
    if (limit != null) {
      loop.fail(
          "a message of %s to %s has %d bytes, so it would be lost in a real cluster: %s. Send smaller messages, or raise %s"
              .formatted(name(), target.path(), inTransit.length(), what, limit),
          new Throwable("it was sent here"));
      return;
    }
    String from = sender == null || sender.equals(classic.deadLetters()) ? "" : fullPath(sender);
    // Propagates the hybrid clock, as ClockStamps does on real remoting.
    Optional<ClockStamp> stamp = hybridClock().map(HybridClock::stamp);
    Runnable delivery =
        () -> {
          var there = (Incarnation) loop.host();
          if (there.host().equals(target.systemName())) { // it may have a new address
            there.hybridClock().ifPresent(clock -> stamp.ifPresent(clock::hear));
            there.receive(this, target, from, what, inTransit);
          }
        };
    ActorRecorder recorder = ActorRecorder.of(this);
    if (recorder != null) {
      delivery = recorder.sentAcross(this, message, target.path(), delivery);
    }
    route.accept(new Packet(what, message instanceof SystemMessage, delivery));
  }

  /** Sends a packet that is no actor message. It is lost if the link is cut. */
  public void sendPacket(String host, String what, Consumer<Incarnation> arrival) {
    Runnable delivery =
        () -> {
          var there = (Incarnation) loop.host();
          if (there.host().equals(host)) { // it may have a new address
            arrival.accept(there);
          }
        };
    node.route(host).accept(new Packet(what, false, delivery));
  }

  /** A cluster node already sends while its ActorSystem is being created. */
  private Optional<HybridClock> hybridClock() {
    return system == null ? Optional.empty() : HybridClock.of(system);
  }

  private boolean maySend(String what, Target target) {
    return Thread.currentThread() == loop.runningThread()
        || loop.admit(what + " to " + target.path());
  }

  private void failUnserializable(Target target, Object message, Throwable cause) {
    loop.fail(
        ("a message of %s to %s cannot be serialized, so it would be lost in a real cluster: %s."
                + " Let it implement dev.troupe.core.Wire, or bind its class to a serializer. Cause: %s")
            .formatted(name(), target.path(), message.getClass().getName(), cause.getMessage()),
        cause);
  }

  private void receive(
      Incarnation sender, Target target, String from, String what, Codec.InTransit inTransit) {
    Object message;
    try {
      message = codec.decode(inTransit, this);
    } catch (Exception notReadable) {
      loop.fail(
          "a message of class %s to %s cannot be deserialized on %s: %s"
              .formatted(what, target.path(), name(), notReadable),
          notReadable);
      return;
    }
    ActorRef who = from.isEmpty() ? ActorRef.noSender() : resolve(from);
    remoting.deliver(sender, target.in(this), message, who);
  }

  String fullPath(ActorRef actor) {
    return actor.path().toSerializationFormatWithAddress(remoting.address());
  }

  void watchAcross(RemoteRef target, SystemMessage message) {
    if (!dead && loop.admit(Names.of(message))) {
      watches.send(target, message);
    }
  }

  Watches watches() {
    return watches;
  }

  @Override
  public String name() {
    return node.context().id().name();
  }

  @Override
  public Label label() {
    return this;
  }

  @Override
  public boolean alive() {
    return !dead;
  }

  @Override
  public boolean paused() {
    return paused;
  }

  @Override
  public void hold(Task task) {
    if (cpu != null) {
      cpu.forget(task);
    }
    held.add(task);
  }

  @Override
  public boolean admits(Task task) {
    return cpu == null || cpu.admits(task);
  }

  @Override
  public Task takeQueued(Predicate<Task> wanted) {
    return cpu == null ? null : cpu.takeSystemActor(wanted);
  }

  /** Sets the duration of each further step; 0 is the default. */
  public void nanosPerStep(long nanos) {
    if (cpu == null && nanos > 0) {
      cpu = new Cpu(loop);
    }
    if (cpu != null) {
      cpu.nanosPerStep(nanos);
    }
  }

  @Override
  public long monotonicNanos() {
    return node.monotonicNanos();
  }

  @Override
  public long wallMillis() {
    return node.wallMillis();
  }

  @Override
  public long toLoopNanos(long nanos) {
    return node.toLoopNanos(nanos);
  }

  @Override
  public RandomGenerator ambient() {
    return ambient;
  }
}
