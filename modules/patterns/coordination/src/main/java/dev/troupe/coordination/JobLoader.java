package dev.troupe.coordination;

import static dev.troupe.coordination.CoordinationState.CODEC;

import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Propose;
import dev.troupe.consensus.rows.GroupRows;
import dev.troupe.consensus.rows.RowStore;
import dev.troupe.consensus.rows.Scan;
import dev.troupe.coordination.AppliedState.View;
import dev.troupe.coordination.LeaderCommands.Context;
import dev.troupe.coordination.jobs.JobCommands;
import dev.troupe.coordination.jobs.JobStore;
import dev.troupe.coordination.jobs.JobStore.Position;
import dev.troupe.coordination.jobs.StoredQueue;
import dev.troupe.core.Bytes;
import dev.troupe.core.actor.OwnThreads;
import dev.troupe.core.ask.Asks;
import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.Peers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Has jobs moved from rows to the heap: ready ones before workers claim them, and delayed ones just
 * before they are due. Only the {@link Preparer} calls it.
 */
final class JobLoader {

  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final Duration RETRY_DELAY = Duration.ofMillis(200);
  private static final long LOOK_AHEAD_MILLIS = 1_000;
  private static final long CHECK_INTERVAL_NANOS = Duration.ofMillis(500).toNanos();
  private static final long MAX_SLEEP_MILLIS = Duration.ofMinutes(1).toMillis();
  private static final int MAX_DUE_LOADS = 8;

  private final ActorSystem<?> system;
  private final NodeContext node;
  private final AppliedState latest;
  private final RowStore rows;
  private final Runnable onLoaded;
  private final Peers<ReplicatedLog.Command> members;

  /** The indexes that are being loaded. */
  private final Set<String> loading = new ConcurrentSkipListSet<>();

  /** The queues at the last check, and the date at which the first of them needs a load. */
  private Map<String, StoredQueue> checked = new TreeMap<>();

  private long nextDue = Long.MAX_VALUE;
  private long nextCheckAt = Long.MIN_VALUE;
  private String lastStarted = "";

  /** Whether a load has ended and left jobs that are overdue, or others waited for its place. */
  private volatile boolean hasMore;

  private volatile boolean hasSkipped;

  JobLoader(
      ActorSystem<?> system,
      NodeContext node,
      AppliedState latest,
      RowStore rows,
      Runnable onLoaded) {
    this.system = system;
    this.node = node;
    this.latest = latest;
    this.rows = rows;
    this.onLoaded = onLoaded;
    this.members = node.discovery().peers(ReplicatedLog.key(Coordination.GROUP));
  }

  void loadReady(JobCommands.Source source) {
    jobs().readyLoads(source.queue(), source.lanes()).forEach(this::start);
  }

  /** Starts the loads that are due, and returns when to call this again, on the monotonic clock. */
  long loadDue(View view, long now) {
    JobStore jobs = view.state().jobStore();
    var queues = jobs.stored().queues();
    long date = view.dateAt(now) + LOOK_AHEAD_MILLIS;
    if (queues.isEmpty()) {
      return Long.MAX_VALUE;
    } else if (isUnchanged(queues) && nextDue > date) {
      return now + TimeUnit.MILLISECONDS.toNanos(Math.min(nextDue - date, MAX_SLEEP_MILLIS));
    } else if (!hasMore && now < nextCheckAt) {
      return nextCheckAt;
    } else if (jobs.stored().rows().lagsBehind()) { // The jobs could not return to rows.
      return now + CHECK_INTERVAL_NANOS;
    }
    hasMore = false;
    hasSkipped = false;
    checked = queues;
    nextDue = queues.values().stream().mapToLong(JobStore::nextDue).min().orElseThrow();
    // The queues take turns, so that none waits for the backlog of others.
    for (var part :
        List.of(queues.tailMap(lastStarted, false), queues.headMap(lastStarted, true))) {
      part.keySet().forEach(queue -> jobs.dueLoad(queue, date).ifPresent(this::startDue));
    }
    // Jobs that come early may return to rows, so look again when they are due.
    long untilDue = TimeUnit.MILLISECONDS.toNanos(nextDue - view.dateAt(now));
    nextCheckAt =
        now + (untilDue > 0 ? Math.min(untilDue, CHECK_INTERVAL_NANOS) : CHECK_INTERVAL_NANOS);
    return nextCheckAt;
  }

  private void startDue(Position position) {
    if (loading.size() >= MAX_DUE_LOADS) {
      hasSkipped = true;
    } else if (!loading.contains(position.index())) {
      lastStarted = position.queue();
      start(position);
    }
  }

  @SuppressWarnings("ReferenceEquality") // The map is immutable, and comparing it would take long.
  private boolean isUnchanged(Map<String, StoredQueue> queues) {
    return queues == checked;
  }

  private void start(Position position) {
    if (!loading.add(position.index())) {
      return;
    }
    Runnable end =
        () -> {
          loading.remove(position.index());
          if (hasSkipped || jobs().dueLoad(position.queue(), overdue(position)).isPresent()) {
            hasMore = true;
          }
          onLoaded.run();
        };
    Callbacks.stage(() -> load(position))
        .whenComplete(
            (reply, failure) -> {
              if (reply instanceof ReplicatedLog.Applied) {
                end.run();
              } else {
                OwnThreads.schedule(system, RETRY_DELAY, end);
              }
            });
  }

  private long overdue(Position loaded) {
    return Math.min(loaded.until(), latest.get().dateAt(node.monotonic().nanos()));
  }

  private CompletionStage<ReplicatedLog.Reply> load(Position position) {
    return rows.scan(jobs().stored().rows(), position.index(), position.from(), position.limit())
        .thenCompose(
            scan -> {
              JobStore jobs = jobs();
              List<String> keys =
                  jobs.toLoad(position, scan).orElseThrow().keys().stream()
                      .map(it -> StoredQueue.jobKey(StoredQueue.jobOf(it)))
                      .toList();
              return rows.readFirst(jobs.stored().rows(), keys, GroupRows.MAX_VALUE_BYTES)
                  .thenCompose(
                      found -> propose(position, scan, new Context(0, 0, found.about(keys))));
            });
  }

  private CompletionStage<ReplicatedLog.Reply> propose(Position position, Scan scan, Context read) {
    var load = new Bytes(CODEC.bytes(new LeaderCommands.LoadJobs(position, scan)));
    var command = new Bytes(CODEC.bytes(new LeaderCommands.Prepared(read, load)));
    return Asks.get(system)
        .ask(
            members.find(node.id()).orElseThrow(),
            replyTo -> new Propose(Propose.NO_SESSION, 0, command, replyTo),
            TIMEOUT,
            OwnThreads.DISPATCHER);
  }

  private JobStore jobs() {
    return latest.get().state().jobStore();
  }
}
