package dev.troupe.clusterjournal.operations;

import dev.troupe.clusterjournal.JournalAdmin;
import dev.troupe.clusterjournal.protocol.ClusterJournalSettings;
import dev.troupe.clusterjournal.protocol.Failures;
import dev.troupe.clusterjournal.protocol.Journal.AdvancePosition;
import dev.troupe.clusterjournal.protocol.Split.ReadStanding;
import dev.troupe.clusterjournal.protocol.Split.Share;
import dev.troupe.clusterjournal.protocol.Split.Standing;
import dev.troupe.clusterjournal.runtime.JournalRuntime;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/**
 * Finds out whether this node can write, by committing a command without effect in every group that
 * serves persistence ids. Concurrent callers share one probe. Thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class WriteProbe {

  /** Below the second that Pekko Management and Kubernetes allow a check by default. */
  private static final Duration TIMEOUT = Duration.ofMillis(800);

  /** Every group is past this position. */
  private static final AdvancePosition NO_EFFECT = new AdvancePosition(1);

  private final ActorSystem<?> system;
  private final JournalRuntime groups;
  private final Set<String> awaited = new ConcurrentSkipListSet<>();
  private CompletableFuture<JournalAdmin.Health> probe = CompletableFuture.completedFuture(null);

  public WriteProbe(ActorSystem<?> system, JournalRuntime groups) {
    this.system = system;
    this.groups = groups;
  }

  public CompletionStage<JournalAdmin.Health> check() {
    var result = new CompletableFuture<JournalAdmin.Health>();
    var timer =
        system
            .scheduler()
            .scheduleOnce(TIMEOUT, () -> result.complete(timedOut()), system.executionContext());
    current().thenAccept(result::complete).thenRun(timer::cancel);
    return result;
  }

  private JournalAdmin.Health timedOut() {
    String which = awaited.isEmpty() ? "the journal" : String.join(", ", awaited);
    return new JournalAdmin.Health(
        false,
        "%s did not commit a write within %d ms: see the journal's status"
            .formatted(which, TIMEOUT.toMillis()));
  }

  private synchronized CompletionStage<JournalAdmin.Health> current() {
    if (probe.isDone()) {
      probe =
          groups
              .initialGroups()
              .thenCompose(count -> write(IntStream.range(0, count).boxed()))
              .handle(
                  (done, failure) ->
                      failure == null
                          ? new JournalAdmin.Health(true, "every group commits writes")
                          : new JournalAdmin.Health(
                              false, String.valueOf(Failures.cause(failure).getMessage())))
              .toCompletableFuture();
    }
    return probe;
  }

  private CompletableFuture<Void> write(Stream<Integer> some) {
    return CompletableFuture.allOf(some.map(this::write).toArray(CompletableFuture<?>[]::new));
  }

  /** A group that only the settings have is left out, or raising {@code groups} could not roll. */
  private CompletableFuture<Void> write(int group) {
    String name = ClusterJournalSettings.group(group);
    awaited.add(name);
    return groups
        .change(group, NO_EFFECT)
        .thenCompose(
            done -> Failures.orIfOlder(groups.read(group, new ReadStanding()), Standing.NONE))
        .whenComplete((standing, failure) -> awaited.remove(name))
        .thenCompose(standing -> write(((Standing) standing).given().stream().map(Share::group)))
        .toCompletableFuture();
  }
}
