package dev.troupe.transactions.saga;

import dev.troupe.core.Wire;
import dev.troupe.core.idempotent.RequestKey;
import org.apache.pekko.actor.typed.ActorRef;
import org.apiguardian.api.API;

/** What a service on another node sends to a shard of this release. */
@API(status = API.Status.INTERNAL)
public sealed interface ServiceReply extends Wire {
  /** The service has the request, and will report its end. */
  record Received(RequestKey request) implements ServiceReply {}

  /** A success or a refusal, which the service's node keeps until it is confirmed. */
  record Settled(RequestKey request, CallOutcome outcome, ActorRef<Confirmed> replyTo)
      implements ServiceReply {
    Participant.Reply reply() {
      return outcome.isSuccess()
          ? new Participant.Done(request, outcome.result())
          : new Participant.Refused(request, outcome.reason());
    }
  }

  /** The shard has stored the outcome. It confirms none that it no longer awaited. */
  record Confirmed(RequestKey request) implements Wire {}
}
