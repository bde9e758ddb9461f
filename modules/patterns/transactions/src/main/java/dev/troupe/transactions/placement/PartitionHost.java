package dev.troupe.transactions.placement;

import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.core.Wire;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.extension.Troupe;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.runner.Pause;
import dev.troupe.transactions.placement.Partitions.Addressed;
import dev.troupe.transactions.placement.Partitions.Table;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.ClusterEvent.MemberDowned;
import org.apache.pekko.cluster.ClusterEvent.MemberEvent;
import org.apache.pekko.cluster.ClusterEvent.MemberRemoved;
import org.apache.pekko.cluster.MemberStatus;
import scala.jdk.javaapi.DurationConverters;

/**
 * Runs the partitions that the {@link PartitionCoordinator} assigns to this node, and routes to
 * all.
 */
final class PartitionHost {

  sealed interface Message permits Control, Inbound, Locator.Request {}

  sealed interface Control extends Message {}

  /**
   * Makes the sender this host's coordinator, and requests a {@link Report}.
   *
   * @param nodes those of all hosts, the coordinator's first; empty from version 0.5
   */
  record Probe(ActorRef<Report> coordinator, List<NodeId> nodes) implements Control, Wire {
    Probe {
      nodes = Objects.requireNonNullElse(nodes, List.of());
    }
  }

  /**
   * @param session changes with the coordinator, so that a former one's delayed table is ignored
   * @param version of the last table in this session
   * @param held the partitions that run here, or may start here
   * @param timeMillis only a coordinator of version 0.5 reads it
   * @param featureLevel the highest that the host may use, but at least 1: version 0.5 takes 0 for
   *     an older build
   * @param isStarting whether it should get partitions only if no other host can
   * @param readableLevel the highest that the host's build can read; 0 from version 0.5
   * @param node empty from version 0.5
   * @param preferred see {@link Partitions.Work#preference}; empty from version 0.5
   */
  record Report(
      ActorRef<Message> host,
      long session,
      long version,
      List<Integer> held,
      boolean isLeaving,
      long timeMillis,
      int featureLevel,
      boolean isStarting,
      int readableLevel,
      Optional<NodeId> node,
      List<Integer> preferred)
      implements PartitionCoordinator.Message, Wire {
    Report {
      node = Objects.requireNonNullElse(node, Optional.empty());
      preferred = Objects.requireNonNullElse(preferred, List.of());
    }
  }

  record Assign(long session, long version, Table table) implements Control, Wire {}

  record Outgoing(Addressed message) implements Control {}

  /** A message that has reached the coordinator, and so must not be sent there again. */
  record Arrived(Object message) implements Control {}

  /** Drains and stops all partitions permanently. */
  record Leave(CompletableFuture<Done> left) implements Control {}

  private record Drained(ActorRef<Object> partition) implements Control {}

  private record BackoffElapsed(int partition) implements Control {}

  private enum Timer implements Control {
    CALENDAR,
    FLUSH,
    PREFERENCE,
    REMOVAL_MARGIN,
    STARTED
  }

  private static final Duration PREFERENCE_INTERVAL = Duration.ofSeconds(1);
  private static final Duration RESTART_BACKOFF = Duration.ofSeconds(2);
  private static final Duration FLUSH_INTERVAL = Duration.ofMillis(100);
  private static final Duration CALENDAR_POLL_INTERVAL = Duration.ofMillis(50);

  private static final int MAX_BUFFERED = 10_000;

  private final ActorContext<Message> context;
  private final TimerScheduler<Message> timers;
  private final Partitions shared;
  private final Partitions.Work work;
  private final Consumer<Object> toCoordinator;
  private final CalendarWait calendarWait;
  private final Map<Integer, ActorRef<Object>> children = new TreeMap<>();
  private final Set<Integer> stopping = new TreeSet<>();

  /** A set, so that the resends of a long wait do not all arrive at once. */
  private final SequencedSet<Message> buffer = new LinkedHashSet<>();

  private ActorRef<Report> coordinator;
  private CompletableFuture<Done> left;
  private long session;
  private long version;
  private List<Integer> preferred = List.of();

  /**
   * @param toCoordinator sends to the actor that runs once under the name
   */
  static Behavior<Message> create(
      Partitions shared, Partitions.Work work, Consumer<Object> toCoordinator) {
    return Inbound.accepting(
        Message.class,
        Actors.withTimers(
            (context, timers) ->
                new PartitionHost(context, timers, shared, work, toCoordinator).start()));
  }

  private PartitionHost(
      ActorContext<Message> context,
      TimerScheduler<Message> timers,
      Partitions shared,
      Partitions.Work work,
      Consumer<Object> toCoordinator) {
    this.context = context;
    this.timers = timers;
    this.shared = shared;
    this.work = work;
    this.toCoordinator = toCoordinator;
    var trace = Troupe.get(context.getSystem()).node().trace();
    this.calendarWait =
        new CalendarWait(shared.calendar(), it -> trace.emit("calendar-awaited", "seconds", it));
  }

  private Behavior<Message> start() {
    if (context.getSystem().settings().classicSettings().HasCluster()) {
      Cluster.get(context.getSystem())
          .subscribe(Adapter.toClassic(context.getSelf()), MemberDowned.class, MemberRemoved.class);
    }
    var pause = Pause.of(context.getSystem());
    if (pause.isOn(Pause.Reason.STARTUP)) {
      var self = context.getSelf();
      pause.afterStartup(() -> self.tell(Timer.STARTED));
    }
    if (work.preference().isPresent()) {
      timers.startTimerWithFixedDelay(Timer.PREFERENCE, PREFERENCE_INTERVAL);
    }
    return Behaviors.receive(Message.class)
        .onAnyMessage(this::receive)
        .onSignal(Terminated.class, this::terminated)
        .build();
  }

  private Behavior<Message> receive(Message message) {
    switch (message) {
      case Outgoing(var it) -> deliver(it, true);
      // Forwarded only after a pause, because two hosts can have tables that name each other.
      case Inbound.Payload(Addressed it) -> deliver(it, false);
      case Arrived it when shared.view.table() == Table.NONE -> buffer(it);
      case Arrived(var it) -> work.route(context, it);
      case Probe it when mustWait(it.coordinator()) -> buffer(it);
      case Probe(var sender, var nodes) -> probed(sender, nodes);
      case Assign it -> assign(it);
      case Leave it -> {
        left = it.left();
        reconcile();
      }
      case Drained(var partition) -> context.stop(partition);
      case BackoffElapsed it -> reconcile();
      case Timer.CALENDAR -> {
        if (!awaitCalendar()) {
          reconcile();
        }
      }
      case Timer.FLUSH -> flush();
      case Timer.PREFERENCE -> work.preference().ifPresent(this::updatePreferred);
      case Timer.REMOVAL_MARGIN -> flush();
      case Timer.STARTED -> report();
      case Inbound.MemberChanged(var it) -> downedOrRemoved(it);
      case Locator.Request it when it.reply().isDone() -> {}
      case Locator.Request it when shared.view.table() == Table.NONE -> toCoordinator.accept(it);
      case Locator.Request it -> work.route(context, it.message());
      case Inbound.Payload(var it) when shared.view.table() == Table.NONE ->
          toCoordinator.accept(it);
      case Inbound.Payload(var it) -> work.route(context, it);
      case Inbound other -> {}
    }
    return Behaviors.same();
  }

  private void downedOrRemoved(MemberEvent event) {
    var cluster = Cluster.get(context.getSystem());
    if (event.member().uniqueAddress().equals(cluster.selfUniqueAddress())) {
      left = Objects.requireNonNullElseGet(left, CompletableFuture::new);
      reset();
    } else if (event instanceof MemberRemoved it && it.previousStatus() == MemberStatus.down()) {
      var margin = DurationConverters.toJava(cluster.downingProvider().downRemovalMargin());
      timers.startSingleTimer(Timer.REMOVAL_MARGIN, margin);
    }
  }

  /**
   * A new coordinator does not know the members that were removed before its start, and may still
   * run their partitions. It assigns nothing until its own host has reported.
   */
  private boolean mustWait(ActorRef<Report> sender) {
    return !sender.equals(coordinator)
        && sender.path().address().hasLocalScope()
        && timers.isTimerActive(Timer.REMOVAL_MARGIN);
  }

  private void deliver(Addressed message, boolean mayForward) {
    var host =
        shared.view.table().hostOf(message.partition()).filter(it -> !it.equals(context.getSelf()));
    if (mayRun(message.partition())) {
      child(message.partition()).tell(message);
    } else if (mayForward && host.isPresent()) {
      host.get().unsafeUpcast().tell(message);
    } else {
      buffer(new Outgoing(message));
    }
  }

  private void buffer(Message message) {
    if (buffer.isEmpty()) {
      timers.startSingleTimer(Timer.FLUSH, FLUSH_INTERVAL);
    } else if (buffer.size() >= MAX_BUFFERED) {
      buffer.removeFirst();
    }
    buffer.add(message);
  }

  private void flush() {
    var messages = List.copyOf(buffer);
    buffer.clear();
    messages.forEach(this::receive);
  }

  private boolean isAssigned(int partition) {
    return left == null
        && shared.view.table().hostOf(partition).equals(Optional.of(context.getSelf()));
  }

  private boolean mayRun(int partition) {
    return isAssigned(partition)
        && !stopping.contains(partition)
        && !timers.isTimerActive(new BackoffElapsed(partition))
        && (children.containsKey(partition) || !awaitCalendar());
  }

  /** Returns whether partitions must wait for the calendar. If so, it checks again later. */
  private boolean awaitCalendar() {
    if (calendarWait.isOver()) {
      return false;
    }
    if (!timers.isTimerActive(Timer.CALENDAR) && assigned().findAny().isPresent()) {
      calendarWait.poll();
      timers.startSingleTimer(Timer.CALENDAR, CALENDAR_POLL_INTERVAL);
    }
    return true;
  }

  private ActorRef<Object> child(int partition) {
    return children.computeIfAbsent(
        partition,
        any -> {
          var child =
              context.spawn(
                  Placement.stoppingSilently(work.partition(partition)),
                  "partition-" + partition,
                  DispatcherSelector.sameAsParent());
          context.watch(child);
          return child.unsafeUpcast();
        });
  }

  private void probed(ActorRef<Report> sender, List<NodeId> nodes) {
    if (!nodes.isEmpty()) {
      shared.calendar().setHosts(context.getSelf().path().name(), nodes);
    }
    if (!sender.equals(coordinator)) {
      coordinator = sender;
      session++;
      version = 0;
      context.watch(sender);
    }
    report();
  }

  private void assign(Assign next) {
    if (coordinator != null && next.session() == session && next.version() > version) {
      if (!next.table().layout().equals(shared.layout())) {
        children.keySet().forEach(this::drain); // They read it when they start.
      }
      version = next.version();
      shared.view = shared.view.with(next.table());
      reconcile();
    }
  }

  private void drain(int partition) {
    if (stopping.add(partition)) {
      var self = context.getSelf();
      var child = children.get(partition);
      child.tell(work.drain(() -> self.tell(new Drained(child))));
      timers.startSingleTimer(
          partition,
          new Drained(child),
          left == null ? work.drainTimeout() : Partitions.DRAIN_TIMEOUT);
    }
  }

  private void reset() {
    shared.view = shared.view.withoutTable();
    buffer.clear();
    stopping.addAll(children.keySet());
    children.values().forEach(context::stop);
  }

  private void reconcile() {
    children.keySet().stream().filter(it -> !isAssigned(it)).forEach(this::drain);
    assigned().filter(it -> !work.isLazy() && mayRun(it)).forEach(this::child);
    flush();
    if (stopping.isEmpty()) { // One report for all, because each leads to a table for every host.
      report();
    }
    if (left != null && children.isEmpty()) {
      left.complete(Done.done());
    }
  }

  private Stream<Integer> assigned() {
    return IntStream.range(0, shared.view.table().hosts().size()).boxed().filter(this::isAssigned);
  }

  private void updatePreferred(IntPredicate preference) {
    var now =
        IntStream.range(0, shared.view.table().hosts().size()).filter(preference).boxed().toList();
    if (!now.equals(preferred)) {
      preferred = now;
      report();
    }
  }

  private void report() {
    if (coordinator != null) {
      var held = Stream.concat(assigned(), children.keySet().stream()).distinct().toList();
      coordinator.tell(
          new Report(
              context.getSelf(),
              session,
              version,
              held,
              left != null,
              shared.calendar().withoutSkips().toEpochMilli(),
              Math.clamp(
                  context
                      .getSystem()
                      .settings()
                      .config()
                      .getInt("troupe.replicated-log.max-feature-level"),
                  1,
                  FeatureLevel.NEWEST),
              isStarting(),
              FeatureLevel.NEWEST,
              Optional.of(shared.node),
              preferred));
    }
  }

  /**
   * Until the time is agreed, the coordinator's node gets all partitions. So they have one time,
   * even if its {@link CalendarWait} ends without a reply.
   */
  private boolean isStarting() {
    boolean knowsTheTime =
        shared.calendar().isUsable() || coordinator.path().address().hasLocalScope();
    return !knowsTheTime || Pause.of(context.getSystem()).isOn(Pause.Reason.STARTUP);
  }

  /**
   * A coordinator also moves to an older member that has registered the name later. Its host then
   * goes on like any other. But a singleton lease ends with the coordinator, and the successor may
   * not find a member that is leaving.
   */
  private boolean mayOutliveCoordinator() {
    var settings = context.getSystem().settings();
    return settings.classicSettings().HasCluster()
        && settings.config().getString("pekko.cluster.singleton.use-lease").isEmpty()
        && Cluster.get(context.getSystem()).selfMember().status() == MemberStatus.up();
  }

  private Behavior<Message> terminated(Terminated signal) {
    ActorRef<Object> actor = signal.getRef().unsafeUpcast();
    if (actor.equals(coordinator)) {
      coordinator = null;
      if ((actor.path().address().hasLocalScope() && !mayOutliveCoordinator())
          || assigned().findAny().isEmpty()) {
        reset();
      }
    }
    for (int partition : List.copyOf(children.keySet())) {
      if (children.remove(partition, actor)) {
        timers.cancel(partition);
        if (!stopping.remove(partition)) {
          timers.startSingleTimer(new BackoffElapsed(partition), RESTART_BACKOFF);
        }
        reconcile();
      }
    }
    if (signal instanceof ChildFailed failed) {
      Placement.logFailure(
          context.getSystem(), actor.path().toStringWithoutAddress(), failed.cause());
    }
    return Behaviors.same();
  }
}
