package dev.troupe.consensus.replicatedlog;

import dev.troupe.consensus.replicatedlog.ReplicatedLog.Leadership;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Reply;
import dev.troupe.core.node.NodeId;
import org.apache.pekko.actor.typed.ActorRef;
import org.apiguardian.api.API;

/**
 * An action that the protocol state requests. Effects run in order, but writes are asynchronous.
 */
@API(status = API.Status.INTERNAL)
public sealed interface Effect {

  /**
   * @param number the event's sequence number; the store acknowledges the last one that it wrote
   */
  record Persist(long number, Event event) implements Effect {}

  record Send(NodeId to, Letter letter) implements Effect {}

  record Answer(ActorRef<Reply> to, Reply reply) implements Effect {}

  /** Reads a page of the compacted entries in this range from the disk. */
  record Load(NodeId follower, long from, long to) implements Effect {}

  record Tell(Leadership leadership) implements Effect {}

  /** The snapshot that the next {@link Event.Compacted} refers to. */
  record Keep(Taken snapshot) implements Effect {}

  /** Logs a warning, for a condition that an operator must see even without a trace. */
  record Warn(String message) implements Effect {}

  /**
   * @param details alternating names and values
   */
  record Report(String what, Object... details) implements Effect {}
}
