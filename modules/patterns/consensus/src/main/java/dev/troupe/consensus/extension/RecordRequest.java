package dev.troupe.consensus.extension;

import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.core.Bytes;
import dev.troupe.core.Wire;
import dev.troupe.core.node.NodeId;
import java.util.List;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * A command or a query that a {@link RecordExecutor} is to run.
 *
 * @param session that of a command, or {@link #QUERY}
 * @param revision the oldest revision of the state that it may see
 * @param tried the voters whose builds could not run it
 */
record RecordRequest(
    long session,
    long id,
    Bytes bytes,
    ActorRef<ReplicatedLog.Reply> replyTo,
    long revision,
    List<NodeId> tried)
    implements RecordExecutor.Message, Wire {
  static final long QUERY = -1;

  boolean writes() {
    return session != QUERY;
  }

  RecordRequest after(NodeId voter) {
    return new RecordRequest(
        session,
        id,
        bytes,
        replyTo,
        revision,
        Stream.concat(tried.stream(), Stream.of(voter)).toList());
  }
}
