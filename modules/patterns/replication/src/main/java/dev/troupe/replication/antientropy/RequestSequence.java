package dev.troupe.replication.antientropy;

import dev.troupe.core.node.NodeId;
import dev.troupe.replication.store.Replica.Command;
import dev.troupe.replication.store.Replica.Reply;
import dev.troupe.replication.store.Replica.Settle;
import dev.troupe.replication.store.Replica.Settled;
import dev.troupe.replication.store.Replica.Stored;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;

/** A sequence of requests to a partition's replicas. Each depends on the previous reply. */
abstract sealed class RequestSequence permits TombstoneCollection, Exchange {

  /** Builds a request, given its id and reply address. */
  @FunctionalInterface
  interface RequestFactory {
    Command with(long request, ActorRef<Reply> replyTo);
  }

  /** A request to one replica. */
  record Request(NodeId to, RequestFactory factory) {}

  final int partition;
  private Request pending;
  private Consumer<Reply> then;

  RequestSequence(int partition) {
    this.partition = partition;
  }

  /** Returns the pending request; empty when the sequence is finished. */
  final Optional<Request> pending() {
    return Optional.ofNullable(pending);
  }

  final void replied(Reply reply) {
    pending = null;
    then.accept(reply);
  }

  final <R extends Reply> void ask(
      NodeId to, RequestFactory factory, Class<R> kind, Consumer<R> next) {
    pending = new Request(to, factory);
    then = reply -> next.accept(kind.cast(reply));
  }

  /** Sends states to merge, and asks for newer ones below these nodes of the Merkle tree. */
  final void settle(NodeId to, List<String> paths, List<Stored> told, Consumer<Settled> next) {
    ask(to, (id, replyTo) -> new Settle(id, partition, paths, told, replyTo), Settled.class, next);
  }
}
