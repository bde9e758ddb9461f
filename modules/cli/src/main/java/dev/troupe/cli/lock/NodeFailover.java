package dev.troupe.cli.lock;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.troupe.cli.remote.NodeClient;
import dev.troupe.cli.remote.NodeClient.Reply;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/** Sends requests to one of several nodes, and moves on when that node fails. Thread-safe. */
final class NodeFailover {

  private final List<NodeClient> nodes;
  private final AtomicInteger current = new AtomicInteger();

  NodeFailover(List<NodeClient> nodes) {
    this.nodes = List.copyOf(nodes);
  }

  /**
   * Tries each node once, until one gives a reply that is not a server error.
   *
   * @param request must be safe to repeat
   * @throws UncheckedIOException if no node replied at all
   */
  Reply send(Function<NodeClient, Reply> request) {
    Reply reply = null;
    UncheckedIOException failure = null;
    int first = current.get();
    for (int i = 0; i < nodes.size(); i++) {
      int index = (first + i) % nodes.size();
      try {
        reply = request.apply(nodes.get(index));
        if (reply.status() < 500) {
          current.set(index);
          return reply;
        }
      } catch (UncheckedIOException e) {
        failure = e;
      }
    }
    if (reply == null) {
      throw failure;
    }
    return reply;
  }

  /** Like {@link #send}, but reports a failure to reach any node as status 503. */
  Reply trySend(Function<NodeClient, Reply> request) {
    try {
      return send(request);
    } catch (UncheckedIOException e) {
      JsonNode body = JsonNodeFactory.instance.objectNode().put("error", e.getMessage());
      return new Reply(503, body);
    }
  }
}
