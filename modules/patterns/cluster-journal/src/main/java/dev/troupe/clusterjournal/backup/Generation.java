package dev.troupe.clusterjournal.backup;

import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.clusterjournal.admin.Survey;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apiguardian.api.API;

/**
 * Counts the rollbacks: the starts of the cluster from older snapshots of its volumes. A rollback
 * uses log indexes again, so its points must rank above those that it has abandoned. A point's
 * {@link PointName#history} is its generation plus the number of lost disks.
 */
@API(status = API.Status.INTERNAL)
public final class Generation {

  /** Generations are multiples of this, which exceeds any number of lost disks. */
  private static final int STEP = 10_000;

  private Generation() {}

  /** Returns the generation of a {@link PointName#history}. */
  public static int of(int history) {
    return history - history % STEP;
  }

  /**
   * Returns the lowest generation in which new points rank above all points in a folder.
   *
   * <p>The log is read linearizably, and after the listing. So it is behind a listed point only if
   * it has lost that point: a lagging node gets the current index, and a deposed leader gets none.
   */
  public static CompletionStage<Integer> above(BackupFolder folder, Exports exports) {
    return Blocking.call(exports.system(), () -> History.ofNames(folder).newest())
        .thenCompose(newest -> newest.map(it -> above(it, exports)).orElse(completedStage(0)));
  }

  private static CompletionStage<Integer> above(PointName point, Exports exports) {
    return exports
        .surveyor()
        .survey(List.of())
        .thenCompose(
            survey ->
                exports
                    .position(survey.groups().getFirst())
                    .thenApply(log -> above(point, survey, log.index())));
  }

  private static int above(PointName point, Survey survey, long index) {
    int generation = of(point.history());
    int history = generation + Cut.lostDisks(survey);
    boolean isAbandoned =
        point.history() > history || (point.history() == history && point.index() > index);
    return isAbandoned ? generation + STEP : generation;
  }
}
