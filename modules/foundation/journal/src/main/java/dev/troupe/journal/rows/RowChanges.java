package dev.troupe.journal.rows;

import java.util.List;
import org.apiguardian.api.API;

/**
 * An atomic change of an id's rows. The deletions apply first.
 *
 * @param version 1 for the id's first change, and one more for each later one
 * @param expiredEpoch the rows of this epoch and all earlier ones expire; 0 for none
 */
@API(status = API.Status.INTERNAL)
public record RowChanges(long version, List<Row> puts, List<String> deletes, long expiredEpoch) {
  /** The limit for all changes in one write. */
  public static final int MAX_BYTES = 112 << 10;

  public RowChanges {
    deletes.forEach(Row::checkKey);
  }

  /** Returns an upper bound of its encoded size. */
  public int bytes() {
    return 80
        + puts.stream().mapToInt(Row::bytes).sum()
        + deletes.stream().mapToInt(Row::bytesOf).sum();
  }
}
