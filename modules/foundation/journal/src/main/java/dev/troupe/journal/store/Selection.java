package dev.troupe.journal.store;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.apiguardian.api.API;

/**
 * The writes that a query selects.
 *
 * @param ids matches the persistence ids
 * @param tag a tag that one of the events must have; empty selects all
 */
@API(status = API.Status.INTERNAL)
public record Selection(Predicate<String> ids, Optional<String> tag) {

  /** Events with this tag, of any id. */
  public static Selection tagged(String tag) {
    return new Selection(id -> true, Optional.of(tag));
  }

  public boolean has(String persistenceId, List<String> tags) {
    return (tag.isEmpty() || tags.contains(tag.get())) && ids.test(persistenceId);
  }
}
