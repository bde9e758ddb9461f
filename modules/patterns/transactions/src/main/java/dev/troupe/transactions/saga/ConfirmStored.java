package dev.troupe.transactions.saga;

import dev.troupe.core.Wire;
import dev.troupe.core.idempotent.RequestKey;
import org.apache.pekko.actor.typed.ActorRef;
import org.apiguardian.api.API;

/**
 * Follows the reply of a service on another node. The shard confirms it once the request needs no
 * reply any more, and the service's node keeps the outcome until then.
 */
@API(status = API.Status.INTERNAL)
public record ConfirmStored(RequestKey request, ActorRef<Confirmed> replyTo) implements Wire {
  public record Confirmed(RequestKey request) implements Wire {}
}
