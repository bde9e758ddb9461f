package dev.troupe.clusterjournal;

import dev.troupe.clusterjournal.admin.Plans;
import dev.troupe.clusterjournal.admin.Survey;
import dev.troupe.clusterjournal.protocol.Failures;
import dev.troupe.clusterjournal.runtime.JournalRuntime;
import dev.troupe.core.extension.RejectedException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Replaces a node of the cluster journal that is permanently lost. See {@link JournalAdmin}.
 *
 * @deprecated use {@link JournalAdmin#replace} once the new node runs
 */
@Deprecated
public final class JournalNodes {

  private JournalNodes() {}

  /**
   * Moves all replicas of a lost node to a new one, as {@link JournalAdmin#replace} does. Unlike
   * that method, it waits for the new node to start and for elections, and a group that has both
   * nodes loses a voter.
   *
   * @param system the actor system of any node that uses this journal
   * @param gone the name of the lost node. If it holds no replica, the result fails with {@link
   *     RejectedException}, unless this repeats the last replacement
   * @param by the name of the new node
   * @param timeout how long to wait. The failure names the obstacle. Completed steps are kept, and
   *     another call continues from there
   */
  public static CompletionStage<Done> replace(
      ActorSystem<?> system, String gone, String by, Duration timeout) {
    var groups = JournalRuntime.in(system);
    var names = List.of(gone, by);
    long start = groups.node().monotonic().nanos();
    var obstacle = new AtomicReference<>(Optional.of(by + " has not answered yet"));
    return groups
        .resizer()
        .await(
            timeout,
            () ->
                groups
                    .surveyor()
                    .survey(names)
                    .thenApply(
                        it -> obstacle.updateAndGet(any -> obstacle(it, gone, by)).isEmpty()),
            () -> new IllegalStateException(obstacle.get().orElse("the timeout is too short")))
        .thenCompose(
            ready -> {
              Duration left = timeout.minusNanos(groups.node().monotonic().nanos() - start);
              return groups.resizer().run(names, plans -> plans.replacing(gone, by, true), left);
            })
        .exceptionally(
            failure -> {
              if (Failures.cause(failure) instanceof RejectedException rejected) {
                throw rejected;
              }
              throw new IllegalStateException(
                  "%s has not yet joined the journal in place of %s: %s"
                      .formatted(by, gone, Failures.message(failure)));
            });
  }

  /** Returns what is worth waiting for. A name that holds no replica is rejected at once. */
  private static Optional<String> obstacle(Survey survey, String gone, String by) {
    return Plans.leaderless(survey)
        .or(() -> Plans.absent(survey, by).filter(any -> survey.members().contains(gone)));
  }
}
