package dev.troupe.clusterjournal.replica;

import dev.troupe.clusterjournal.state.GroupFiles;
import dev.troupe.log.lsm.LsmTree;
import dev.troupe.log.storage.CorruptFileException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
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

  public sealed interface Message {}

  public record Merge(LsmTree.Writing job) implements Message {}

  private record Tick() implements Message {}

  private final ActorContext<Message> context;
  private final GroupFiles files;
  private final Duration interval;
  private final Runnable checkpoint;
  private Duration sinceScrub = Duration.ZERO;

  /**
   * @param checkpoint makes the member take a snapshot soon
   */
  public static Behavior<Message> create(GroupFiles files, Duration interval, Runnable checkpoint) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers -> {
                  var maintenance = new Maintenance(context, files, interval, checkpoint);
                  timers.startSingleTimer(new Tick(), interval);
                  return Behaviors.receiveMessage(
                      message -> {
                        maintenance.receive(message);
                        if (message instanceof Tick) {
                          timers.startSingleTimer(message, interval);
                        }
                        return Behaviors.same();
                      });
                }));
  }

  private Maintenance(
      ActorContext<Message> context, GroupFiles files, Duration interval, Runnable checkpoint) {
    this.context = context;
    this.files = files;
    this.interval = interval;
    this.checkpoint = checkpoint;
  }

  private void receive(Message message) {
    try {
      switch (message) {
        case Merge(var job) -> job.write();
        case Tick tick -> tick();
      }
    } catch (CorruptFileException | NoSuchFileException e) {
      files.failure(e);
    } catch (IOException e) {
      context
          .getLog()
          .warn("Could not compact the journal's files; it will be tried again: {}", e.toString());
    }
  }

  private void tick() throws IOException {
    if (files.needsCheckpoint()) {
      checkpoint.run();
    }
    sinceScrub = sinceScrub.plus(interval);
    if (sinceScrub.toSeconds() >= files.bytes() / SCRUB_BYTES_PER_SECOND) {
      sinceScrub = Duration.ZERO;
      files.scrub();
    }
  }
}
