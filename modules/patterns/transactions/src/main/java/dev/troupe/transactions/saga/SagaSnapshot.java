package dev.troupe.transactions.saga;

import dev.troupe.core.Wire;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.idempotent.Sessions;
import java.util.List;
import org.apiguardian.api.API;

/**
 * The snapshot of a shard.
 *
 * @param sequence the last sequence number used in a request key
 * @param ended the ids of the finished sagas, in the order in which they finished
 * @param starts the cached replies to starts: the version of each saga
 */
@API(status = API.Status.INTERNAL)
public record SagaSnapshot(
    long sequence,
    List<Progress> sagas,
    List<RequestKey> ended,
    List<Sessions.Entry<Integer>> starts,
    List<RequestKey> startFloors)
    implements Wire {}
