package dev.troupe.clusterjournal;

import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.clusterjournal.admin.Survey;
import dev.troupe.clusterjournal.backup.BackupFile;
import dev.troupe.clusterjournal.backup.Blocking;
import dev.troupe.clusterjournal.backup.Chain;
import dev.troupe.clusterjournal.backup.Cut;
import dev.troupe.clusterjournal.backup.Tally;
import dev.troupe.clusterjournal.protocol.Failures;
import dev.troupe.clusterjournal.runtime.JournalRestore;
import dev.troupe.clusterjournal.runtime.JournalRuntime;
import dev.troupe.clusterjournal.runtime.OrderedStreams;
import dev.troupe.core.extension.UnavailableException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.japi.function.Creator;
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apiguardian.api.API;

/**
 * Backs up the cluster journal to a file while actors keep writing, and restores it into a new
 * cluster, which may have other nodes and another number of groups.
 *
 * <p>A backup is the state that the whole application had at one instant after it started: events,
 * the newest snapshot of each actor, durable states and consumers, and the keys, jobs and state
 * machines of the groups that the journal operates. A restore releases all locks and leases, and
 * fencing tokens keep rising. Backup and restore survive outages of a minute. {@link JournalAdmin}
 * also verifies backups, and restores a continuous one to a chosen time.
 */
public final class JournalBackup {

  /**
   * How much has been written or restored so far.
   *
   * @param ids the number of persistence ids
   * @param events the number of events, not counting states and snapshots
   */
  public record Content(long ids, long events) {}

  private static final Duration PACE = Duration.ofSeconds(1);

  /** Retries of a request, a second apart: enough for a node to restart. */
  private static final int ATTEMPTS = 60;

  private JournalBackup() {}

  /**
   * Writes a backup.
   *
   * @param system the actor system of any node of the cluster
   * @param file a path on this node that does not exist yet; it appears once it is complete
   * @param progress called about once a second
   * @deprecated use {@link JournalAdmin#backup}, which verifies the file, but reports no progress
   */
  @Deprecated
  public static CompletionStage<Content> write(
      ActorSystem<?> system, Path file, Consumer<Content> progress) {
    return write(new BackupFile(file, system), 0, progress);
  }

  /** If the node that serves a group's state stops, the backup starts again. */
  static CompletionStage<Content> write(BackupFile file, long reserve, Consumer<Content> progress) {
    ActorSystem<?> system = file.system();
    var groups = JournalRuntime.in(system);
    Creator<CompletionStage<Source<Object, NotUsed>>> records =
        () ->
            groups
                .surveyor()
                .survey(List.of())
                .thenCompose(
                    survey ->
                        alignPositions(system, survey)
                            .thenCompose(
                                aligned ->
                                    Cut.take(
                                        groups.exports(), groups.surveyor(), survey, any -> true)))
                .thenApply(cut -> cut.base(cut.point(0, new TreeMap<>())));
    return Patterns.retry(
        () -> {
          var tally = new Tally();
          return file.write(
                  Source.lazyCompletionStageSource(records).via(counting(tally, progress)), reserve)
              .thenApply(done -> content(tally));
        },
        (content, failure) ->
            Failures.cause(failure) instanceof UnavailableException
                || Failures.cause(failure) instanceof TimeoutException,
        ATTEMPTS,
        PACE,
        system);
  }

  /**
   * Makes all groups continue after the same position. The offset of a consumer that has seen a
   * later event of any group is then beyond the whole backup.
   */
  @API(status = API.Status.INTERNAL)
  public static CompletionStage<Long> alignPositions(ActorSystem<?> system, Survey survey) {
    return survey.existingGroups().size() < 2
        ? completedStage(0L)
        : new OrderedStreams(system, PACE).newest().exceptionally(failure -> 0L);
  }

  /**
   * Restores a backup into a cluster whose journal is empty. The whole backup is verified before
   * anything is written. Until the restore completes, actors and queries fail. If it fails midway,
   * call it again with the same file.
   *
   * @param system the actor system of any node of the cluster
   * @param file a path on this node: a file, or the folder of a continuous backup
   * @param progress called about once a second
   * @deprecated use {@link JournalAdmin#restore(Path)}, which reports no progress
   */
  @Deprecated
  public static CompletionStage<Content> restore(
      ActorSystem<?> system, Path file, Consumer<Content> progress) {
    return Blocking.call(system, () -> Chain.select(file, Optional.empty()))
        .thenCompose(
            chain -> new JournalRestore(system, file, chain).runAndAwaitExtensions(progress));
  }

  @API(status = API.Status.INTERNAL)
  public static Content content(Tally tally) {
    return new Content(tally.ids(), tally.events());
  }

  /** Counts the records, and reports progress at a limited rate. */
  @API(status = API.Status.INTERNAL)
  public static Flow<Object, Object, NotUsed> counting(Tally tally, Consumer<Content> progress) {
    record Counted(Object record, Content all) {}
    return Flow.create()
        .map(
            record -> {
              tally.add(record);
              return new Counted(record, content(tally));
            })
        .wireTap(
            Flow.of(Counted.class)
                .map(Counted::all)
                .throttle(1, PACE)
                .to(Sink.foreach(progress::accept)))
        .map(Counted::record);
  }

  /** Retries an idempotent request, so that an outage does not undo hours of work. */
  @API(status = API.Status.INTERNAL)
  public static <R> CompletionStage<R> withRetries(
      ActorSystem<?> system, Callable<CompletionStage<R>> request) {
    return Patterns.retry(
        request,
        (reply, failure) ->
            failure != null && !(Failures.cause(failure) instanceof IllegalArgumentException),
        ATTEMPTS,
        PACE,
        system);
  }
}
