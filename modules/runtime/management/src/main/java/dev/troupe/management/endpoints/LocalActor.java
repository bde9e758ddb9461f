package dev.troupe.management.endpoints;

import dev.troupe.core.node.ProtocolKey;
import dev.troupe.management.api.RequestFailed;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The actor on this node that serves some endpoints; see {@link ActorClient}.
 *
 * @param absence the response to every request, if this node is not configured to run the actor
 */
public record LocalActor<Q>(
    ActorClient actors, ProtocolKey<Q> key, String what, Optional<RequestFailed> absence) {
  /**
   * Starts discovering the actor, if this node runs it.
   *
   * @param otherwise says how to enable it
   */
  public LocalActor<Q> runningIf(boolean runs, int status, String otherwise) {
    if (runs) {
      actors.discover(key, actors.node().id());
      return this;
    }
    return new LocalActor<>(actors, key, what, Optional.of(new RequestFailed(status, otherwise)));
  }

  /**
   * Returns the client for requests to the same actor on other nodes.
   *
   * @throws RequestFailed if this node does not run the actor
   */
  public ActorClient require() {
    if (absence.isPresent()) {
      throw absence.get();
    }
    return actors;
  }

  public <R> CompletionStage<R> ask(Function<ActorRef<R>, Q> request) {
    return require().ask(key, actors.node().id(), what, request);
  }

  public <R> CompletionStage<R> query(Function<ActorRef<R>, Q> request) {
    return require().query(key, actors.node().id(), what, request);
  }
}
