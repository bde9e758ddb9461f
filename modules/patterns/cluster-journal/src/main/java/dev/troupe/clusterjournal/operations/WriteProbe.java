package dev.troupe.clusterjournal.operations;

import dev.troupe.clusterjournal.JournalAdmin.Health;
import dev.troupe.clusterjournal.protocol.ClusterJournalSettings;
import dev.troupe.clusterjournal.protocol.Failures;
import dev.troupe.clusterjournal.protocol.Journal.AdvancePosition;
import dev.troupe.clusterjournal.protocol.Stages;
import dev.troupe.clusterjournal.runtime.JournalRuntime;
import dev.troupe.core.actor.Actors;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListSet;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/**
 * Finds out whether this node can write, by committing a command without effect in every group that
 * serves persistence ids. After a restore, the groups of the extensions must also have loaded their
 * state. Concurrent callers share one probe. Thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class WriteProbe {

  /** Below the second that Pekko Management and Kubernetes allow a check by default. */
  private static final Duration TIMEOUT = Duration.ofMillis(800);

  private final ActorSystem<?> system;
  private final JournalRuntime groups;
  private final Set<String> awaited = new ConcurrentSkipListSet<>();
  private CompletableFuture<Health> probe = CompletableFuture.completedFuture(null);

  public WriteProbe(ActorSystem<?> system, JournalRuntime groups) {
    this.system = system;
    this.groups = groups;
  }

  public CompletionStage<Health> check() {
    var result = new CompletableFuture<Health>();
    var timer = Actors.schedule(system, TIMEOUT, () -> result.complete(timedOut()));
    current().thenAccept(result::complete).thenRun(timer::cancel);
    return result;
  }

  private Health timedOut() {
    String which = awaited.isEmpty() ? "the journal" : String.join(", ", awaited);
    return new Health(
        false,
        "%s did not commit a write within %d ms: see the journal's status"
            .formatted(which, TIMEOUT.toMillis()));
  }

  private synchronized CompletionStage<Health> current() {
    if (probe.isDone()) {
      probe =
          groups
              .initialGroups()
              .thenCompose(count -> Stages.all(Stages.range(count), this::write))
              .thenCompose(done -> groups.restore().unrestoredGroups())
              .handle(
                  (unrestored, failure) ->
                      failure == null
                          ? afterWrites(unrestored)
                          : new Health(false, String.valueOf(Failures.cause(failure).getMessage())))
              .toCompletableFuture();
    }
    return probe;
  }

  private static Health afterWrites(List<String> unrestored) {
    return unrestored.isEmpty()
        ? new Health(true, "every group commits writes")
        : new Health(false, "the groups %s are still being restored".formatted(unrestored));
  }

  /** A group that only the settings have is left out, or raising {@code groups} could not roll. */
  private CompletionStage<Void> write(int group) {
    String name = ClusterJournalSettings.group(group);
    awaited.add(name);
    return groups
        .change(group, AdvancePosition.NO_OP)
        .thenCompose(done -> groups.standing(group))
        .whenComplete((standing, failure) -> awaited.remove(name))
        .thenCompose(standing -> Stages.all(standing.given(), it -> write(it.group())))
        .thenApply(all -> null);
  }
}
