package dev.troupe.consensus.rows;

import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.consensus.state.Ask;
import org.apiguardian.api.API;

/** What a {@link RowWriter} records in its group's log. The names and fields are stored. */
@API(status = API.Status.INTERNAL)
public final class RowLog {

  private RowLog() {}

  /** Applying it twice does no harm, so it needs no session. */
  public sealed interface Command extends Ask.Change<Done> {
    @Override
    default int requiredFeatureLevel() {
      return FeatureLevel.LEVEL_4;
    }
  }

  /**
   * Begins to use rows.
   *
   * @param identity a random number, so that a new group with this name does not get these rows
   */
  public record Begin(long identity, long budget) implements Command {}

  /**
   * Replaces the writer, which has fenced the earlier ones in the journal.
   *
   * @param version of the rows, as the journal has reported it
   */
  public record Open(long formerWriter, long writer, long version, long budget)
      implements Command {}

  /** The rows have all changes up to this number, from this version on. */
  public record Written(long writer, long version, long through) implements Command {}

  public record Done() {}
}
