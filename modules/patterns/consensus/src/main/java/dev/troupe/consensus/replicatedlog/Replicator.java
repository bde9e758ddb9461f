package dev.troupe.consensus.replicatedlog;

import dev.troupe.consensus.replicatedlog.Internal.Flush;
import dev.troupe.consensus.replicatedlog.Internal.Recovered;
import dev.troupe.consensus.replicatedlog.Internal.SnapshotFailed;
import dev.troupe.consensus.replicatedlog.Internal.SnapshotSaved;
import dev.troupe.consensus.replicatedlog.Internal.StoreEnded;
import dev.troupe.consensus.replicatedlog.Internal.Stored;
import dev.troupe.consensus.replicatedlog.Internal.Unsubscribe;
import dev.troupe.consensus.replicatedlog.Internal.Wakeup;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Command;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Following;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Leadership;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Request;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Subscribe;
import dev.troupe.consensus.replicatedlog.raft.GroupMonitor;
import dev.troupe.consensus.replicatedlog.raft.LeaderTimeout;
import dev.troupe.consensus.replicatedlog.raft.LogAccess;
import dev.troupe.consensus.replicatedlog.raft.Observer;
import dev.troupe.consensus.replicatedlog.raft.ProtocolTrace;
import dev.troupe.consensus.replicatedlog.raft.ReplicatedLogState;
import dev.troupe.consensus.replicatedlog.raft.TokenFloor;
import dev.troupe.consensus.replicatedlog.storage.LogStore;
import dev.troupe.consensus.replicatedlog.storage.LogStore.Store;
import dev.troupe.core.calendar.ClusterCalendar;
import dev.troupe.core.cluster.PlannedAbsences;
import dev.troupe.core.cluster.RecordedPeers;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.Peers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.PreRestart;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.StashBuffer;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apiguardian.api.API;

/**
 * The actor of a member. It passes messages to the protocol state and runs the resulting effects.
 * It never blocks on the disk: its child, the {@link LogStore}, writes one batch while the next is
 * collected here.
 */
public final class Replicator {

  private static final int MAX_BEFORE_RECOVERY = 10_000;
  private static final long RETAIN_INTERVAL = Duration.ofSeconds(1).toNanos();

  private final NodeContext node;
  private final ActorContext<Command> context;
  private final TimerScheduler<Command> timers;
  private final ActorRef<LogStore.Message> store;
  private final Peers<Command> peers;
  private final Observer observer;
  private final FrameLimit frame;
  private final ReplicatedLogState protocol;
  private final GroupMonitor monitor;
  private final List<ActorRef<Leadership>> subscribers = new ArrayList<>();
  private Leadership leadership;

  // Shared heartbeats

  private final Optional<ActorRef<SharedHeartbeats.Message>> heartbeats;

  /** The interval of the rounds in which this member takes part; empty unless it leads. */
  private Optional<Duration> heartbeatInterval = Optional.empty();

  /** Present only while the command of an {@link Internal.InRound} is handled. */
  private Optional<HeartbeatRound> round = Optional.empty();

  // The next batch for the store

  private List<Event> gathered = new ArrayList<>();
  private long gatheredUpTo;
  private Optional<Taken> keep = Optional.empty();
  private boolean storing;

  private boolean flushing;
  private LogStore.Retain retained = LogStore.Retain.NOTHING;
  private long retainAt = Long.MIN_VALUE;
  private long wakeupAt = Long.MAX_VALUE;

  /**
   * The ids of the persistence plugins that hold a member's log. The journal must be on this node's
   * own disk.
   *
   * @param journal empty for the system's default journal
   * @param snapshots empty for the system's default snapshot store
   */
  public record Plugins(String journal, String snapshots) {
    static final Plugins OF_THE_SYSTEM = new Plugins("", "");
  }

  /**
   * Creates this node's member of a group. It announces itself under {@link ReplicatedLog#key} once
   * it has recovered. If a write to its journal fails, it stops, because it cannot vote safely
   * without durable state. Watch it, and stop the node when it terminates. Spawn it on the
   * dispatcher {@code troupe.dispatcher}, so that your actors cannot delay its heartbeats.
   *
   * @param group see {@link ReplicatedLog#key}
   * @param machine creates an empty state machine
   */
  public static Behavior<Command> create(
      NodeContext node,
      String group,
      Supplier<StateMachine> machine,
      ReplicatedLogSettings settings) {
    return create(node, group, machine, settings, Plugins.OF_THE_SYSTEM);
  }

  /** Creates a member that uses the given persistence plugins instead of the system's defaults. */
  public static Behavior<Command> create(
      NodeContext node,
      String group,
      Supplier<StateMachine> machine,
      ReplicatedLogSettings settings,
      Plugins plugins) {
    return create(
        node, group, machine, settings, plugins, Incarnation.first(group), Optional.empty());
  }

  /**
   * Creates a member that opens its log once it is known which incarnation the name stands for.
   *
   * @param heartbeats empty if a leader sends its heartbeats by itself
   */
  @API(status = API.Status.INTERNAL)
  public static Behavior<Command> create(
      NodeContext node,
      String group,
      Supplier<StateMachine> machine,
      ReplicatedLogSettings settings,
      Plugins plugins,
      CompletableFuture<Incarnation> incarnation,
      Optional<ActorRef<SharedHeartbeats.Message>> heartbeats) {
    var trace = node.trace();
    var observer =
        settings.protocolTrace()
            ? new ProtocolTrace(line -> trace.emit("protocol-step", "line", line, "group", group))
            : Observer.NONE;
    return new Startup(node, group, machine, settings, incarnation, heartbeats, observer)
        .behavior(plugins);
  }

  @API(status = API.Status.INTERNAL)
  public static Behavior<Command> create(
      NodeContext node,
      String group,
      Supplier<StateMachine> machine,
      ReplicatedLogSettings settings,
      Observer observer) {
    return new Startup(
            node, group, machine, settings, Incarnation.first(group), Optional.empty(), observer)
        .behavior(Plugins.OF_THE_SYSTEM);
  }

  /** The member until its log is recovered. */
  private record Startup(
      NodeContext node,
      String group,
      Supplier<StateMachine> machine,
      ReplicatedLogSettings settings,
      CompletableFuture<Incarnation> incarnation,
      Optional<ActorRef<SharedHeartbeats.Message>> heartbeats,
      Observer observer) {

    Behavior<Command> behavior(Plugins plugins) {
      ReplicatedLog.key(group); // rejects an invalid name before the actor starts
      return Behaviors.setup(
          context -> {
            requireFrameFor(settings.waiting().commandBytes(), context);
            var self = context.getSelf();
            var log =
                LogStore.create(
                    incarnation, node.id().name(), plugins.journal(), plugins.snapshots(), self);
            var store = context.spawn(log, "store", DispatcherSelector.sameAsParent());
            context.watchWith(store, new StoreEnded());
            return Behaviors.withStash(MAX_BEFORE_RECOVERY, early -> recovering(store, early));
          });
    }

    private Behavior<Command> recovering(
        ActorRef<LogStore.Message> store, StashBuffer<Command> early) {
      return Behaviors.receive(
          (context, message) -> {
            if (message instanceof Recovered recovered) {
              var protocol = protocol(recovered, context.getSystem());
              node.discovery().announce(ReplicatedLog.key(group), context.getSelf());
              return Behaviors.withTimers(
                  timers -> new Replicator(this, context, timers, store, protocol).begin(early));
            } else if (message instanceof StoreEnded) {
              return end(node, group);
            } else if (!early.isFull()) {
              early.stash(message);
            }
            return Behaviors.same();
          });
    }

    private ReplicatedLogState protocol(Recovered recovered, ActorSystem<?> system) {
      var empty = machine.get();
      long now = node.monotonic().nanos();
      var random = node.random("replicated-log-" + group);
      var protocol =
          new ReplicatedLogState(
              group, node.id(), settings, empty, recovered.stored(), now, random);
      long run = node.random("run-" + group).nextLong();
      protocol.server().provenance.started(run, recovered.sequenceNr());
      protocol.server().journal.recovered(recovered.loss());
      protocol.server().belongTo(incarnation.resultNow());
      protocol
          .server()
          .allowLeader(LeaderTimeout.grace(system.settings().config(), group, settings.timing()));
      if (system.settings().config().getBoolean(TokenFloor.SETTING)) {
        protocol.server().tokenFloor.follow(() -> ClusterCalendar.correctedWallTime(system, node));
      }
      return protocol;
    }
  }

  /** The settings cannot check this: whether large frames apply depends on this actor's path. */
  private static void requireFrameFor(int commandBytes, ActorContext<Command> context) {
    var frame = FrameLimit.of(context.getSystem().settings().config());
    long max = frame.maxFor(context.getSelf());
    if (commandBytes > max && max < frame.maxForAnyRecipient()) {
      throw new IllegalArgumentException(
          "troupe.replicated-log.max-command-bytes is %d, but a message to this member carries at most %d bytes: lower it, raise %s, or add %s to %s"
              .formatted(
                  commandBytes,
                  max,
                  FrameLimit.FRAME_SIZE,
                  context.getSelf().path().toStringWithoutAddress(),
                  FrameLimit.LARGE_DESTINATIONS));
    }
  }

  private static Behavior<Command> end(NodeContext node, String group) {
    node.trace().emit("log-store-ended", "group", group);
    return Behaviors.stopped();
  }

  private Replicator(
      Startup startup,
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      ActorRef<LogStore.Message> store,
      ReplicatedLogState protocol) {
    this.node = startup.node;
    this.context = context;
    this.timers = timers;
    this.store = store;
    this.peers = node.discovery().peers(ReplicatedLog.key(startup.group));
    this.heartbeats = startup.heartbeats;
    this.observer = startup.observer;
    this.frame = FrameLimit.of(context.getSystem().settings().config());
    this.protocol = protocol;
    this.monitor =
        new GroupMonitor(
            protocol,
            node.trace(),
            GroupErrors.get(context.getSystem()),
            PlannedAbsences.of(context.getSystem()).among(peers));
    this.leadership = new Following(protocol.server().term(), Optional.empty());
  }

  private Behavior<Command> begin(StashBuffer<Command> early) {
    // Backups, downing and leadership transfer need these actors, and a first lookup returns none.
    protocol.server().members().all().forEach(peers::find);
    if (!protocol.server().isBlank()) {
      RecordedPeers.add(context.getSystem(), protocol.server().members().all());
    }
    protocol.server().bootstrap().ignoredSettings().forEach(context.getLog()::warn);
    enact();
    return early.unstashAll(
        Behaviors.receive(Command.class)
            .onAnyMessage(this::receive)
            .onSignal(PostStop.class, stop -> stopped())
            .onSignal(PreRestart.class, restart -> stopped())
            .build());
  }

  private Behavior<Command> receive(Command command) {
    long now = node.monotonic().nanos();
    switch (command) {
      case Letter letter -> {
        monitor.heard(letter.from(), now);
        observer.received(letter);
        protocol.receive(letter, now);
      }
      case Request request -> protocol.request(request, now);
      case Stored(long upTo) -> {
        storing = false;
        protocol.stored(upTo, now);
      }
      case Flush flush -> {
        flushing = false;
        protocol.flush(now);
      }
      case Wakeup wakeup -> {
        wakeupAt = Long.MAX_VALUE;
        protocol.wakeup(now);
      }
      case Internal.AwaitTopics(var topics) -> protocol.awaitTopics(topics);
      case Internal.Beat beat -> protocol.beat(now);
      case Internal.InRound(Command inner, HeartbeatRound current) -> {
        round = Optional.of(current);
        var next = receive(inner);
        round = Optional.empty();
        current.done(protocol.server().group);
        return next;
      }
      case Internal.Load(var range, var replyTo) -> store.tell(new LogStore.Read(range, replyTo));
      case Internal.Loaded page -> protocol.loaded(page, now);
      case SnapshotSaved(long index) -> protocol.snapshotSaved(index);
      case SnapshotFailed(String why) -> {
        report("snapshot-failed", "reason", why);
        context
            .getLog()
            .warn(
                "A snapshot of group {} failed ({}). Its log grows until a later snapshot succeeds.",
                protocol.server().group,
                why);
        protocol.snapshotFailed();
      }
      case Subscribe(var subscriber) -> {
        subscribers.add(subscriber);
        context.watchWith(subscriber, new Unsubscribe(subscriber));
        subscriber.tell(leadership);
      }
      case Internal.Access run -> ((LogAccess.Run) run).function().accept(protocol, now);
      case Unsubscribe(var subscriber) -> subscribers.remove(subscriber);
      case StoreEnded ended -> {
        protocol.end(now);
        protocol.takeEffects().forEach(this::answer);
        return end(node, protocol.server().group);
      }
      case Recovered recovered -> throw new IllegalStateException("the log was already recovered");
    }
    protocol.server().provenance.storeIfDue(now);
    if (now >= retainAt) {
      retainAt = now + RETAIN_INTERVAL;
      retain();
    }
    monitor.observe(now);
    enact();
    return Behaviors.same();
  }

  /** Whatever stopped this member, a subscriber must not go on believing that it leads. */
  private Behavior<Command> stopped() {
    monitor.stopped();
    joinRounds(Optional.empty());
    var last = new Following(protocol.server().term(), Optional.empty());
    if (!last.equals(leadership)) {
      subscribers.forEach(subscriber -> subscriber.tell(last));
    }
    return Behaviors.same();
  }

  private void enact() {
    List<Effect> effects = protocol.takeEffects();
    observer.stepped(protocol, effects);
    for (Effect effect : effects) {
      switch (effect) {
        case Effect.Persist(long number, Event event) -> {
          gathered.add(event);
          gatheredUpTo = number;
        }
        case Effect.Keep(Taken snapshot) -> {
          keep = Optional.of(snapshot);
          retain();
        }
        case Effect.Load range -> store.tell(new LogStore.Read(range, context.getSelf()));
        case Effect.Send(var to, Letter letter) ->
            send(to, protocol.server().provenance.stamp(letter));
        case Effect.Answer answer -> answer(answer);
        case Effect.Tell(var news) -> {
          leadership = news;
          subscribers.forEach(subscriber -> subscriber.tell(news));
        }
        case Effect.Warn(String message) -> context.getLog().warn(message);
        case Effect.Report(var what, var details) -> report(what, details);
      }
    }
    joinRounds(protocol.heartbeatInterval());
    store();
    flushLater();
    sleep();
  }

  private void send(NodeId to, Letter letter) {
    if (round.isEmpty() || !round.get().offer(to, letter)) {
      peers.tell(to, letter);
    }
  }

  private void joinRounds(Optional<Duration> interval) {
    if (!heartbeatInterval.equals(interval)) {
      heartbeatInterval.ifPresent(former -> reportRole(former, false));
      interval.ifPresent(next -> reportRole(next, true));
      heartbeatInterval = interval;
    }
  }

  private void reportRole(Duration interval, boolean leads) {
    var change =
        new SharedHeartbeats.RoleChanged(
            protocol.server().group, context.getSelf(), interval, leads);
    heartbeats.ifPresent(it -> it.tell(change));
  }

  /** Emits a trace event, with the group's name as its last detail. */
  private void report(String what, Object... details) {
    var all = Arrays.copyOf(details, details.length + 2);
    all[details.length] = "group";
    all[details.length + 1] = protocol.server().group;
    node.trace().emit(what, all);
  }

  private void answer(Effect effect) {
    if (effect instanceof Effect.Answer(var to, var reply)) {
      to.tell(frame.deliverable(reply, to));
    }
  }

  /**
   * Followers keep entries for a lagging member too, because one of them may lead when it returns.
   */
  private void retain() {
    long maxBytes = protocol.server().machine.user.maxCatchUpBytes();
    var next =
        maxBytes == 0
            ? LogStore.Retain.NOTHING
            : new LogStore.Retain(List.copyOf(protocol.server().needed().values()), maxBytes);
    if (!next.equals(retained)) {
      retained = next;
      store.tell(next);
    }
  }

  private void store() {
    if (!storing && !gathered.isEmpty()) {
      storing = true;
      store.tell(new Store(gatheredUpTo, gathered, keep));
      gathered = new ArrayList<>();
      keep = Optional.empty();
    }
  }

  /** Queues the flush behind the messages in the mailbox, so that a burst becomes one batch. */
  private void flushLater() {
    if (!flushing && protocol.wantsFlush()) {
      flushing = true;
      context.getSelf().tell(new Flush());
    }
  }

  /**
   * Leaves a timer running if it fires too early, which is cheaper than resetting it for each
   * message.
   */
  private void sleep() {
    long at = protocol.wakeAt();
    if (at < wakeupAt) {
      wakeupAt = at;
      long delay = Math.max(0, at - node.monotonic().nanos());
      timers.startSingleTimer(Wakeup.class, new Wakeup(), Duration.ofNanos(delay));
    }
  }
}
