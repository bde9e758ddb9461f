package dev.troupe.clusterjournal.runtime;

import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.clusterjournal.backup.ReplayedBackup;
import dev.troupe.clusterjournal.protocol.Journal;
import dev.troupe.clusterjournal.protocol.Journal.DeleteSnapshots;
import dev.troupe.clusterjournal.protocol.Journal.FindSnapshot;
import dev.troupe.clusterjournal.protocol.Journal.Found;
import dev.troupe.clusterjournal.protocol.Journal.ReadPart;
import dev.troupe.clusterjournal.protocol.Stages;
import dev.troupe.consensus.extension.MovableGroups;
import dev.troupe.consensus.replicatedlog.raft.LogAccess;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.stream.javadsl.Source;

/**
 * In a restored journal, gives each extension's group the state that the restore has left for it,
 * whenever that group starts. Its leader's node commits the state to the group, and then deletes it
 * from the journal. Called regularly, by one thread at a time.
 */
final class GroupSeeder implements Runnable {

  private final ActorSystem<?> system;
  private final JournalRuntime groups;

  /** The last attempt for each group, and whether it has completed the work. */
  private final Map<String, CompletableFuture<Boolean>> attempts = new TreeMap<>();

  /** The groups that this node leads, and that lack their state. */
  private final Set<String> loading = new ConcurrentSkipListSet<>();

  /** The groups for which the journal is known to hold no state. */
  private final Set<String> settled = new ConcurrentSkipListSet<>();

  GroupSeeder(ActorSystem<?> system, JournalRuntime groups) {
    this.system = system;
    this.groups = groups;
  }

  @Override
  public void run() {
    long token = groups.placement().layout().restored().orElse(0L);
    if (token > 0) {
      attempts.values().removeIf(it -> !it.getNow(true));
      var movable = MovableGroups.get(system);
      for (String group :
          Stream.concat(movable.hosted().stream(), movable.dormant().stream()).toList()) {
        attempts.computeIfAbsent(
            group,
            any -> attempt(group, token).exceptionally(failure -> false).toCompletableFuture());
      }
    }
  }

  /** Any thread. */
  Optional<String> problem() {
    return loading.stream()
        .findFirst()
        .map("the group %s is loading its restored state from the journal: wait for it"::formatted);
  }

  /** Returns the groups that this node leads, and that lack their state. Any thread. */
  List<String> loading() {
    return List.copyOf(loading);
  }

  /**
   * Returns the groups that this node uses, and whose state still waits in the journal. Any thread.
   * Call it only once the journal accepts writes, because until then the restore may add a state.
   */
  CompletionStage<List<String>> unrestored() {
    if (groups.placement().layout().restored().isEmpty()) {
      return completedStage(List.of());
    }
    var movable = MovableGroups.get(system);
    var used =
        Stream.concat(movable.hosted().stream(), movable.clients().stream())
            .distinct()
            .filter(it -> !settled.contains(it) && movable.includes(groups.node(), it))
            .toList();
    return Stages.all(used, this::settleIfLoaded)
        .thenApply(all -> used.stream().filter(it -> !settled.contains(it)).toList());
  }

  private CompletionStage<Boolean> settleIfLoaded(String group) {
    return find(ReplayedBackup.seedId(group))
        .thenApply(it -> it.parts() == 0 && settled.add(group));
  }

  private CompletionStage<Boolean> attempt(String group, long token) {
    return LogAccess.of(system, groups.node(), group)
        .thenCompose(log -> log.restored(token).thenCompose(state -> step(group, log, state)));
  }

  private CompletionStage<Boolean> step(String group, LogAccess log, LogAccess.Seeding state) {
    String id = ReplayedBackup.seedId(group);
    groups.placement().knowsOfRestore(group);
    if (state != LogAccess.Seeding.READY) {
      loading.remove(group);
      return state == LogAccess.Seeding.DONE
          ? delete(id).thenApply(done -> true)
          : completedStage(false);
    }
    loading.add(group);
    boolean wasDeleted = groups.placement().incarnation(group).number() > 0;
    return (wasDeleted ? completedStage(Found.NONE) : find(id))
        .thenCompose(found -> upload(log, id, found))
        .thenRun(() -> loading.remove(group))
        .thenApply(done -> false);
  }

  private CompletionStage<Object> delete(String id) {
    var all = new DeleteSnapshots(id, Journal.NO_WRITER, Journal.Range.ANY);
    return find(id)
        .thenCompose(it -> it.parts() == 0 ? completedStage(it) : groups.change(id, all));
  }

  private CompletionStage<Found> find(String id) {
    return groups.read(id, new FindSnapshot(id, Journal.Range.ANY), Found.class);
  }

  private CompletionStage<?> upload(LogAccess log, String id, Found found) {
    return Source.range(0, found.parts() - 1)
        .mapAsync(
            1,
            part ->
                groups
                    .read(id, new ReadPart(id, found.snapshot(), part), Journal.Part.class)
                    .thenCompose(it -> log.seed(part + 1, it.bytes())))
        .run(system)
        .thenCompose(done -> log.seed(found.parts() + 1, new byte[0]));
  }
}
