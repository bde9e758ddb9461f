package dev.troupe.coordination;

import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.consensus.rows.Evidence;
import dev.troupe.consensus.rows.Scan;
import dev.troupe.consensus.state.Ask.Change;
import dev.troupe.coordination.jobs.JobStore;
import dev.troupe.core.Bytes;
import org.apiguardian.api.API;

/** How the leader brings into the log what a state machine cannot read: the calendar and rows. */
@API(status = API.Status.INTERNAL)
public final class LeaderCommands {

  private LeaderCommands() {}

  /**
   * What the leader has read for a command.
   *
   * @param date the calendar's time in epoch milliseconds; 0 if the command needs none
   * @param keyMillis how long an idempotency key is kept; 0 for the ten minutes of earlier releases
   */
  public record Context(long date, long keyMillis, Evidence rows) {

    static final Context NONE = new Context(0, 0, Evidence.NONE);
  }

  /** A command of the leader. */
  public sealed interface Command extends Change<Object> {
    @Override
    default int requiredFeatureLevel() {
      return FeatureLevel.LEVEL_4;
    }
  }

  /** An encoded command with its context. It has that command's reply. */
  public record Prepared(Context context, Bytes command) implements Command {}

  /** Records the calendar's time, in epoch milliseconds. */
  public record SetDate(long date) implements Command {}

  /** Moves jobs from rows to the heap. Its context has their rows. */
  public record LoadJobs(JobStore.Position position, Scan scan) implements Command {}

  public record Done() {}
}
