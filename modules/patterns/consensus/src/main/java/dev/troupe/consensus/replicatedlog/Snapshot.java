package dev.troupe.consensus.replicatedlog;

import dev.troupe.core.Bytes;
import org.apiguardian.api.API;

/**
 * The state that results from a prefix of the log, and replaces that prefix (thesis §5.1).
 *
 * @param index the index of the last entry that it covers
 * @param term the term of that entry
 * @param members the configuration at that entry
 * @param image the sessions and the state machine, see {@code Machine}
 */
@API(status = API.Status.INTERNAL)
public record Snapshot(long index, long term, Members members, Bytes image) {}
