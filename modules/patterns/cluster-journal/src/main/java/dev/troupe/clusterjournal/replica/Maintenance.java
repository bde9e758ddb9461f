package dev.troupe.clusterjournal.replica;

import dev.troupe.clusterjournal.state.GroupFiles;
import dev.troupe.core.actor.Actors;
import dev.troupe.log.lsm.LsmTree;
import dev.troupe.log.storage.CorruptFileException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apiguardian.api.API;

/**
 * Merges a member's files, and periodically scrubs them: a scrub finds damage and garbage, whether
 * or not the group is written to. Blocks on file I/O.
 */
@API(status = API.Status.INTERNAL)
public final class Maintenance {

  /** The average rate of scrubbing. A large group is therefore scrubbed less often. */
  private static final long SCRUB_BYTES_PER_SECOND = 1 << 20;

  /** How soon a nearly full disk, or a scrub that was due before the start, is attended to. */
  private static final Duration PACE = Duration.ofSeconds(5);

  private static final Duration OVERDUE_AFTER = Duration.ofHours(1);

  public sealed interface Message {}

  public record Merge(LsmTree.Writing job) implements Message {}

  private record Tick() implements Message {}

  private interface Job {
    void run() throws IOException;
  }

  private final GroupFiles files;
  private final ScrubAge age;
  private final Duration interval;
  private final Runnable checkpoint;
  private final BooleanSupplier needsSpace;
  private Duration sinceRound = Duration.ZERO;

  /** The age of the last complete scrub when the latest one failed, or zero. */
  private Duration failedAt = Duration.ZERO;

  private volatile Optional<String> mergeFailure = Optional.empty();
  private volatile Optional<String> scrubFailure = Optional.empty();

  /**
   * @param checkpoint makes the member take a snapshot soon
   */
  public Maintenance(
      GroupFiles files,
      ScrubAge age,
      Duration interval,
      Runnable checkpoint,
      BooleanSupplier needsSpace) {
    this.files = files;
    this.age = age;
    this.interval = interval;
    this.checkpoint = checkpoint;
    this.needsSpace = needsSpace;
  }

  /** Returns the actor. Start it once. */
  public Behavior<Message> behavior() {
    Duration pace = interval.compareTo(PACE) < 0 ? interval : PACE;
    return Actors.withTimers(
        (context, timers) -> {
          attempt(context, age::load);
          timers.startSingleTimer(new Tick(), pace);
          return Behaviors.receiveMessage(
              message -> {
                switch (message) {
                  case Merge(var job) -> mergeFailure = attempt(context, job::write);
                  case Tick tick -> {
                    tick(context, pace);
                    timers.startSingleTimer(tick, pace);
                  }
                }
                return Behaviors.same();
              });
        });
  }

  /** Returns the problem for the status. Any thread. */
  public Optional<String> problem() {
    if (age.get().compareTo(period().multipliedBy(2).plus(OVERDUE_AFTER)) > 0) {
      return Optional.of(
          "is overdue: no scrub has completed for %d hours, so damage may be unnoticed. Keep the node running, and check its log and its disk"
              .formatted(age.get().toHours()));
    }
    return mergeFailure
        .or(() -> scrubFailure)
        .map(
            "fails to merge or scrub files, and is retried: %s. Check the disk and its free space"
                ::formatted);
  }

  private Duration period() {
    Duration reading = Duration.ofSeconds(files.bytes() / SCRUB_BYTES_PER_SECOND);
    return reading.compareTo(interval) > 0 ? reading : interval;
  }

  private void tick(ActorContext<Message> context, Duration elapsed) {
    sinceRound = sinceRound.plus(elapsed);
    boolean isRoundDue = sinceRound.compareTo(interval) >= 0;
    if (isRoundDue) {
      sinceRound = Duration.ZERO;
      mergeFailure.ifPresent(any -> files.queueMerge());
    }
    mergeFailure = attempt(context, () -> freeSpace(isRoundDue)).or(() -> mergeFailure);
    if (age.get().minus(failedAt).compareTo(period()) >= 0) {
      scrubFailure = attempt(context, this::scrub);
      failedAt = scrubFailure.isPresent() ? age.get() : Duration.ZERO;
    }
  }

  private void freeSpace(boolean isRoundDue) throws IOException {
    if (needsSpace.getAsBoolean() ? files.reclaim() : isRoundDue && files.needsCheckpoint()) {
      checkpoint.run();
    }
  }

  private void scrub() throws IOException {
    files.scrub();
    age.reset();
  }

  /** Runs a job, and returns its failure. */
  private Optional<String> attempt(ActorContext<Message> context, Job job) {
    try {
      job.run();
      return Optional.empty();
    } catch (CorruptFileException | NoSuchFileException e) {
      return Optional.of(files.failure(e).getMessage());
    } catch (IOException e) {
      context
          .getLog()
          .warn("Could not compact the journal's files; it will be tried again: {}", e.toString());
      return Optional.of(e.toString());
    }
  }
}
