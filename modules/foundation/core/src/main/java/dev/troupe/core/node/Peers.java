package dev.troupe.core.node;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apiguardian.api.API;

/** The actors of one protocol, by node id. */
public interface Peers<M> {

  /**
   * Returns the node's actor if it has been discovered. The node may be unreachable now. The first
   * call for a node may only start the lookup, so prefer {@link #tell} for sending.
   */
  Optional<ActorRef<M>> find(NodeId node);

  /** Like {@link #find}, but waits for the first lookup of that node. It does not fail. */
  @API(status = API.Status.INTERNAL)
  default CompletionStage<Optional<ActorRef<M>>> lookUp(NodeId node) {
    return CompletableFuture.completedStage(find(node));
  }

  /**
   * Returns a thread-safe supplier that cycles through these nodes' actors, skipping undiscovered
   * ones.
   */
  default Supplier<Optional<ActorRef<M>>> inTurn(Collection<NodeId> nodes) {
    nodes.forEach(this::find); // start discovery now, so that it is ready for the first call
    var turn = new ArrayDeque<>(nodes);
    return () -> {
      Optional<ActorRef<M>> found = Optional.empty();
      synchronized (turn) { // the requests of a forwarder are actors that share one supplier
        for (int i = 0; i < nodes.size() && found.isEmpty(); i++) {
          turn.addLast(turn.removeFirst());
          found = find(turn.getLast());
        }
      }
      return found;
    };
  }

  /** Like {@link #inTurn}, for a list of nodes that changes. */
  @API(status = API.Status.INTERNAL)
  default Supplier<Optional<ActorRef<M>>> inTurnOf(Supplier<List<NodeId>> nodes) {
    nodes.get().forEach(this::find);
    var turn = new AtomicInteger();
    return () -> {
      var found = nodes.get().stream().flatMap(node -> find(node).stream()).toList();
      return found.isEmpty()
          ? Optional.empty()
          : Optional.of(found.get(Math.floorMod(turn.getAndIncrement(), found.size())));
    };
  }

  /**
   * Sends a message at most once. The first messages to a node, up to 1,000, wait for its lookup. A
   * message is dropped if this node has not learned of that node's actor.
   */
  default void tell(NodeId node, M message) {
    find(node).ifPresent(actor -> actor.tell(message));
  }
}
