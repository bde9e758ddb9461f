package dev.troupe.scenarios.raft;

import dev.troupe.consensus.replicatedlog.ReadPolicy;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Read;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Request;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.TypedActorContext;

/** Serves every read from the node's local state, at every consistency level. */
final class LocalReads extends BehaviorInterceptor<Request, Request> {

  LocalReads() {
    super(Request.class);
  }

  @Override
  public Behavior<Request> aroundReceive(
      TypedActorContext<Request> context, Request request, ReceiveTarget<Request> target) {
    return target.apply(
        context,
        request instanceof Read(long id, var policy, var query, var replyTo)
            ? new Read(id, ReadPolicy.LOCAL, query, replyTo)
            : request);
  }
}
