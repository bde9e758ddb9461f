package dev.troupe.clusterjournal.protocol;

import dev.troupe.journal.rows.Row;
import dev.troupe.journal.rows.RowChanges;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * The commands and queries for the rows of an id. They need feature level 4, and their names are
 * stored like those of {@link Journal}.
 */
@API(status = API.Status.INTERNAL)
public final class RowRequests {
  private RowRequests() {}

  /** Appends events, and changes rows with them. */
  public record Write(Journal.Append append, List<RowChanges> changes)
      implements Journal.Change, Journal.OfId {
    @Override
    public String id() {
      return append.id();
    }
  }

  /** Some of an id's rows in a backup. */
  public record Copy(String id, long version, List<Row> rows) implements Journal.OfId {}

  /** It has no effect after the restore has ended. */
  public record Restore(long backup, Copy copy) implements Journal.Restoration {}

  /** Fails unless the group has rows. */
  public record Probe() implements Journal.Query {}

  /**
   * Reads those of the rows that exist.
   *
   * @param keys in ascending order
   */
  public record Get(String id, List<String> keys) implements Journal.Query, Journal.OfId {}

  public record Scan(String id, String prefix, String after, int limit)
      implements Journal.Query, Journal.OfId {}

  /**
   * The reply to {@link Get} and {@link Scan}.
   *
   * @param token the fencing token of the id's latest claim
   * @param next the last key that was examined, unless the reply is complete
   */
  public record Result(long token, long version, List<Row> rows, Optional<String> next) {}
}
