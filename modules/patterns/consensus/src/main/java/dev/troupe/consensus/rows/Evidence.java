package dev.troupe.consensus.rows;

import dev.troupe.core.Bytes;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * What some rows contained, at this version or a later one. It is stored in the log.
 *
 * @param keys in ascending order
 * @param values for each key; empty for a row that does not exist
 */
@API(status = API.Status.INTERNAL)
public record Evidence(long version, List<String> keys, List<Bytes> values) {

  public static final Evidence NONE = new Evidence(0, List.of(), List.of());

  Optional<Bytes> find(String key) {
    int at = Collections.binarySearch(keys, key);
    return at < 0 ? Optional.empty() : Optional.of(values.get(at));
  }
}
