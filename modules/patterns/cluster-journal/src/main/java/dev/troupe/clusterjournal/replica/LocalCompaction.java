package dev.troupe.clusterjournal.replica;

import dev.troupe.clusterjournal.protocol.ClusterJournalSettings;
import dev.troupe.clusterjournal.protocol.GroupRequests;
import dev.troupe.clusterjournal.protocol.Journal.AdvancePosition;
import dev.troupe.clusterjournal.protocol.Journal.Highest;
import dev.troupe.clusterjournal.protocol.Stages;
import dev.troupe.clusterjournal.state.GroupFiles;
import dev.troupe.core.actor.Actors;
import dev.troupe.journal.tools.JournalMaintenance;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongPredicate;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/**
 * Removes erased data from all files of this node. For each group it takes a snapshot, which
 * flushes the erasures; merges all files; and takes two more snapshots, after which neither the
 * Raft log nor a retained snapshot refers to older data. Then it compacts the embedded journal that
 * holds the logs. Thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class LocalCompaction {

  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
  private static final int POLLS_PER_CHECKPOINT = 20;
  private static final int MAX_POLLS_PER_SNAPSHOT = 600;

  /** The number of requests whose result is remembered. */
  private static final int MAX_REQUESTS = 16;

  private final ActorSystem<?> system;
  private final GroupRequests groups;
  private final Map<Integer, GroupFiles> replicas = new TreeMap<>();
  private final SequencedMap<Long, CompletableFuture<?>> requests = new LinkedHashMap<>();

  public LocalCompaction(ActorSystem<?> system, GroupRequests groups) {
    this.system = system;
    this.groups = groups;
  }

  /** Called whenever a member starts. */
  public synchronized void started(int group, GroupFiles files) {
    replicas.put(group, files);
  }

  private synchronized GroupFiles files(int group) {
    GroupFiles files = replicas.get(group);
    if (files == null) {
      throw new IllegalStateException(
          "the node runs no replica of %s: see the journal's status"
              .formatted(ClusterJournalSettings.group(group)));
    }
    return files;
  }

  /** Starts this request unless it is known, and returns its progress. */
  synchronized NodeAgent.Progress poll(long request, List<Integer> toCompact) {
    var run = requests.computeIfAbsent(request, any -> start(toCompact));
    if (requests.size() > MAX_REQUESTS) {
      requests.pollFirstEntry();
    }
    if (run.isCompletedExceptionally()) {
      requests.remove(request);
      return new NodeAgent.Progress(false, Optional.of(run.exceptionNow().toString()));
    }
    return new NodeAgent.Progress(run.isDone(), Optional.empty());
  }

  /** One group at a time, because each merge needs free space for its live data. */
  private CompletableFuture<?> start(List<Integer> toCompact) {
    return Stages.inTurn(toCompact, group -> new Run(group).run())
        .thenCompose(any -> JournalMaintenance.of(system, List.of("troupe.journal")).compact())
        .toCompletableFuture();
  }

  /** The compaction of one replica. It fails if a peer's files replace the replica's meanwhile. */
  private final class Run {
    private final int group;
    private final GroupFiles files;
    private final long restoredIndex;

    Run(int group) {
      this.group = group;
      this.files = files(group);
      this.restoredIndex = files.restoredIndex();
    }

    CompletionStage<Done> run() {
      return snapshot()
          .thenCompose(any -> await(files.compact()))
          .thenCompose(any -> snapshot())
          .thenCompose(any -> snapshot())
          .thenCompose(any -> await(files.deleteDiscarded()));
    }

    private CompletionStage<Done> snapshot() {
      return groups
          .change(group, AdvancePosition.CHECKPOINT)
          .thenCompose(reply -> until(polls -> isSaved(((Highest) reply).number(), polls)));
    }

    /** A member that was saving an earlier snapshot needs another entry to start the next. */
    private boolean isSaved(long index, long polls) {
      if (polls == MAX_POLLS_PER_SNAPSHOT) {
        throw new IllegalStateException(
            "the node's replica of %s took no snapshot within a minute: check whether the replica lags or its disk is full"
                .formatted(ClusterJournalSettings.group(group)));
      }
      if (polls % POLLS_PER_CHECKPOINT == POLLS_PER_CHECKPOINT - 1) {
        groups.change(group, AdvancePosition.CHECKPOINT);
      }
      return files.cleanedIndex() >= index;
    }

    private CompletionStage<Done> await(CompletableFuture<?> job) {
      return until(polls -> job.isDone()).thenCompose(done -> job.thenApply(any -> done));
    }

    private CompletionStage<Done> until(LongPredicate isDone) {
      var done = new CompletableFuture<Done>();
      poll(isDone, 0, done);
      return done;
    }

    private void poll(LongPredicate isDone, long polls, CompletableFuture<Done> done) {
      try {
        if (files(group) != files || files.restoredIndex() != restoredIndex) {
          throw new IllegalStateException(
              "the node's files were replaced with those of another replica during the compaction");
        }
        if (isDone.test(polls)) {
          done.complete(Done.getInstance());
        } else {
          Actors.schedule(system, POLL_INTERVAL, () -> poll(isDone, polls + 1, done));
        }
      } catch (IllegalStateException e) {
        done.completeExceptionally(e);
      }
    }
  }
}
