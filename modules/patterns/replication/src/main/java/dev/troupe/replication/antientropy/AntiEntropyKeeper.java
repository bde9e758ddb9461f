package dev.troupe.replication.antientropy;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.Peers;
import dev.troupe.replication.antientropy.AntiEntropy.GetProgress;
import dev.troupe.replication.antientropy.AntiEntropy.Progress;
import dev.troupe.replication.antientropy.AntiEntropy.Repair;
import dev.troupe.replication.partition.Directory;
import dev.troupe.replication.partition.Homes;
import dev.troupe.replication.store.Replica;
import dev.troupe.replication.store.Replica.Hashes;
import dev.troupe.replication.store.Replica.Settled;
import dev.troupe.replication.store.Replica.Stored;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Compares this node's partitions with their other replicas and collects tombstones, one at a time.
 */
public final class AntiEntropyKeeper {

  private enum Timer {
    /** The next scheduled step is due. */
    SCHEDULED,
    /** The rate limit allows the next request. */
    PAID,
    /** A request has timed out. */
    TIMEOUT
  }

  /** A partition and one of its other replicas. */
  private record Pair(int partition, NodeId other) {}

  /** Shorter pauses are accumulated, because timers are too coarse for them. */
  private static final long SHORTEST_PAUSE = Duration.ofMillis(50).toNanos();

  private static final long BRANCH_BYTES = 16 * 9;

  private final NodeContext node;
  private final AntiEntropySettings settings;
  private final Duration timeout;
  private final Directory directory;
  private final Peers<Replica.Command> replicaActors;
  private final ActorRef<Object> self;
  private final TimerScheduler<Object> timers;

  /** The placement from which the schedule was built. */
  private SortedMap<Integer, Homes> scheduled;

  /**
   * The pairs of a requested repair. The schedule has only those in which this node is listed
   * first.
   */
  private final List<Pair> all = new ArrayList<>();

  private final Deque<Supplier<RequestSequence>> schedule = new ArrayDeque<>();

  /** The remaining pairs of the requested repair. */
  private final Deque<Pair> repair = new ArrayDeque<>();

  /** Repairs of marked keys, which start with the next step of the schedule. */
  private final SequencedMap<NodeId, MarkedRepair> marked = new LinkedHashMap<>();

  /** The comparisons that remain of the marked repair in progress. */
  private final Deque<Exchange> markedSteps = new ArrayDeque<>();

  private Optional<MarkedRepair> markedRepair = Optional.empty();

  private Progress progress = new Progress(0, 0, 0, 0, List.of());
  private RequestSequence step;
  private boolean isRequested;
  private long request;
  private long paidUntil;

  /**
   * Creates the actor, which registers under {@link AntiEntropy#KEY}.
   *
   * @param timeout the timeout for a replica's reply
   */
  public static Behavior<AntiEntropy.Command> create(
      NodeContext node, Directory directory, AntiEntropySettings settings, Duration timeout) {
    return Actors.<Object>withTimers(
            (context, timers) -> {
              var keeper =
                  new AntiEntropyKeeper(node, directory, settings, timeout, context, timers);
              return Behaviors.receiveMessage(keeper::receive);
            })
        .narrow();
  }

  private AntiEntropyKeeper(
      NodeContext node,
      Directory directory,
      AntiEntropySettings settings,
      Duration timeout,
      ActorContext<Object> context,
      TimerScheduler<Object> timers) {
    this.node = node;
    this.settings = settings;
    this.timeout = timeout;
    this.replicaActors = node.discovery().peers(Replica.KEY);
    this.self = context.getSelf();
    this.timers = timers;
    this.directory = directory;
    schedule();
    node.discovery().announce(AntiEntropy.KEY, self.narrow());
  }

  private Behavior<Object> receive(Object message) {
    switch (message) {
      case Repair(var replyTo) -> {
        schedule();
        if (repair.isEmpty() && !(isRequested && step != null)) {
          progress = new Progress(all.size(), 0, 0, 0, List.of());
          repair.addAll(all);
          begin();
        }
        replyTo.tell(progress);
      }
      case GetProgress(var replyTo) -> replyTo.tell(progress);
      case MarkedRepair request -> marked.put(request.target(), request);
      case Timer.SCHEDULED -> {
        if (step == null && !marked.isEmpty()) {
          beginMarked(marked.pollFirstEntry().getValue());
        } else {
          begin();
        }
      }
      case Timer.PAID -> ask();
      case Timer.TIMEOUT -> end(true);
      case Hashes reply when reply.request() == request ->
          replied(reply, reply.below().size() * BRANCH_BYTES);
      case Settled reply when reply.request() == request ->
          replied(reply, reply.beyond().stream().mapToLong(Stored::size).sum());
      default -> {} // a late reply
    }
    return Behaviors.same();
  }

  /** Rebuilds the schedule if the placement has changed. */
  private void schedule() {
    var table = directory.table();
    if (table == scheduled) {
      return;
    }
    scheduled = table;
    all.clear();
    schedule.clear();

    for (int partition : directory.partitionsOf(node.id())) {
      var order = table.get(partition).all();
      for (NodeId other : order) {
        var pair = new Pair(partition, other);
        if (!other.equals(node.id())) {
          all.add(pair);
        }
        if (order.indexOf(other) > order.indexOf(node.id())) {
          schedule.add(() -> exchange(pair));
        }
      }
      if (order.getFirst().equals(node.id()) && !table.get(partition).isMoving()) {
        schedule.add(() -> collection(partition));
      }
    }
    var pause = settings.every().dividedBy(Math.max(1, schedule.size()));
    timers.startTimerWithFixedDelay(Timer.SCHEDULED, pause);
  }

  private TombstoneCollection collection(int partition) {
    long now = TimeUnit.NANOSECONDS.toMillis(node.monotonic().nanos());
    return new TombstoneCollection(
        partition, scheduled.get(partition).all(), now, settings.tombstones().toMillis());
  }

  private void beginMarked(MarkedRepair request) {
    markedRepair = Optional.of(request);
    isRequested = false;
    for (int partition : request.partitions()) {
      var replicas = directory.isKnown() ? directory.homes(partition).all() : List.<NodeId>of();
      if (replicas.contains(request.target())) {
        replicas.stream()
            .filter(other -> !other.equals(request.target()))
            .forEach(other -> markedSteps.add(new Exchange(partition, other, request.target())));
      }
    }
    continueMarked(!directory.isKnown());
  }

  /** The scheduled step follows a marked repair, so that failing ones cannot stall the schedule. */
  private void continueMarked(boolean hasFailed) {
    if (!hasFailed && !markedSteps.isEmpty()) {
      step = markedSteps.remove();
      ask();
      return;
    }
    if (!hasFailed) {
      markedRepair.orElseThrow().done().run();
    }
    markedSteps.clear();
    markedRepair = Optional.empty();
    begin();
  }

  private Exchange exchange(Pair pair) {
    return new Exchange(pair.partition(), node.id(), pair.other());
  }

  /** Starts the next step, unless one is in progress. */
  private void begin() {
    if (step != null) {
      return;
    }
    schedule();
    if (schedule.isEmpty() && repair.isEmpty()) {
      return;
    }
    isRequested = !repair.isEmpty();
    if (isRequested) {
      step = exchange(repair.remove());
    } else {
      var next = schedule.remove();
      schedule.add(next);
      step = next.get();
    }
    ask();
  }

  /** Handles a reply, and continues as soon as the rate limit allows. */
  private void replied(Replica.Reply reply, long bytes) {
    timers.cancel(Timer.TIMEOUT);
    request++;
    step.replied(reply);
    long now = node.monotonic().nanos();
    paidUntil = Math.max(paidUntil, now) + bytes * 1_000_000_000L / settings.bytesPerSecond();
    if (paidUntil - now < SHORTEST_PAUSE) {
      ask();
    } else {
      timers.startSingleTimer(Timer.PAID, Duration.ofNanos(paidUntil - now));
    }
  }

  private void ask() {
    var pending = step.pending();
    if (pending.isPresent()) {
      replicaActors.tell(pending.get().to(), pending.get().factory().with(request, self.narrow()));
      timers.startSingleTimer(Timer.TIMEOUT, timeout);
    } else {
      end(false);
    }
  }

  private void end(boolean hasTimedOut) {
    request++;
    var ended = step;
    step = null;
    switch (ended) {
      case Exchange exchange -> {
        if (exchange.moved > 0) {
          trace(exchange);
        }
        if (isRequested) {
          count(exchange, hasTimedOut);
        }
      }
      case TombstoneCollection it -> {
        if (it.collected > 0) {
          node.trace().emit("keys-forgotten", "partition", it.partition, "keys", it.collected);
        }
      }
    }
    if (markedRepair.isPresent()) {
      continueMarked(hasTimedOut);
    } else if (ended instanceof TombstoneCollection page
        && page.collected > 0
        && directory.table() == scheduled) {
      step = collection(page.partition); // There may be more than one page of tombstones.
      ask();
    } else if (!repair.isEmpty()) {
      begin();
    }
  }

  private void trace(Exchange exchange) {
    node.trace()
        .emit(
            "homes-settled",
            "partition",
            exchange.partition,
            "with",
            exchange.there,
            "brought",
            exchange.brought,
            "sent",
            exchange.sent,
            "moved",
            exchange.moved);
  }

  /** A replica that timed out is skipped for the remaining partitions. */
  private void count(Exchange exchange, boolean hasTimedOut) {
    var silent = new TreeSet<>(progress.silent());
    int left = repair.size();
    if (hasTimedOut) {
      silent.add(exchange.there);
      repair.removeIf(next -> next.other().equals(exchange.there));
    }
    progress =
        new Progress(
            progress.comparisons(),
            progress.done() + 1 + left - repair.size(),
            progress.brought() + exchange.brought,
            progress.sent() + exchange.sent,
            List.copyOf(silent));
  }
}
