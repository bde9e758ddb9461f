package dev.troupe.consensus.rows;

import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * All keys with a prefix in a range, at this version or a later one. It is stored in the log.
 *
 * @param from the start of the range, inclusive
 * @param end no key before it is missing; empty if none at all is
 */
@API(status = API.Status.INTERNAL)
public record Scan(
    long version, String prefix, String from, List<String> keys, Optional<String> end) {}
