package dev.troupe.transactions.saga;

import dev.troupe.core.idempotent.RequestKey;
import java.util.List;
import org.apiguardian.api.API;

/**
 * The success of a call that was abandoned. It includes the call's input, which the shard may have
 * evicted since.
 *
 * @param action the name of the step's action, or of its compensation
 * @param earlierResults in the order of the steps; empty from a service on another node
 */
@API(status = API.Status.INTERNAL)
public record LateSuccess(
    RequestKey saga,
    RequestKey request,
    String step,
    String action,
    Facts result,
    Facts data,
    List<Facts> earlierResults) {}
