package dev.troupe.transactions.saga;

import dev.troupe.core.Wire;
import dev.troupe.core.idempotent.RequestKey;
import org.apache.pekko.actor.typed.ActorRef;
import org.apiguardian.api.API;

/** A success or a refusal of a service on another node, which keeps it until it is confirmed. */
@API(status = API.Status.INTERNAL)
public record ServiceReply(RequestKey request, CallOutcome outcome, ActorRef<Confirmed> replyTo)
    implements Wire {
  /** The shard has stored the outcome. It confirms no success that it no longer awaited. */
  public record Confirmed(RequestKey request) implements Wire {}
}
