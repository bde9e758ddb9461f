package dev.troupe.journal.rows;

import dev.troupe.core.Wire;
import java.util.List;
import org.apiguardian.api.API;

/**
 * An event of {@link #idFor}, in which a migration carries some of an id's rows to another journal.
 * The id's actor imports them there.
 *
 * @param version of the rows when these were read
 */
@API(status = API.Status.INTERNAL)
public record CopiedRows(long version, List<Row> rows, boolean last) implements Wire {
  public static String idFor(String owner) {
    return "troupe-rows|" + owner.replace('|', '/');
  }
}
