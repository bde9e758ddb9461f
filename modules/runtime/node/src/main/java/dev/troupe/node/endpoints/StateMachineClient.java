package dev.troupe.node.endpoints;

import dev.troupe.consensus.state.Ask;
import dev.troupe.consensus.state.Outcome.Answered;
import dev.troupe.consensus.state.Outcome.NotDone;
import dev.troupe.consensus.state.Outcome.Refused;
import dev.troupe.consensus.state.Outcome.Unknown;
import dev.troupe.consensus.state.StateGroup;
import dev.troupe.core.node.NodeContext;
import dev.troupe.management.api.Response;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Asks a replicated state machine through this node's client of its group.
 *
 * @param client describes that client for error messages: {@code this node's ledger client}
 * @param timeout how long to wait for a reply
 */
public record StateMachineClient(
    ActorSystem<?> system, NodeContext node, String group, String client, Duration timeout) {

  public StateMachineClient {
    node.discovery().peers(StateGroup.key(group)).find(node.id()); // start discovery now
  }

  /** Maps the reply, or the lack of one, to the response. */
  public <R> CompletionStage<Response> ask(Ask<R> ask, Function<R, Response> answer) {
    var found = node.discovery().peers(StateGroup.key(group)).find(node.id());
    if (found.isEmpty()) {
      return CompletableFuture.completedFuture(nothing(client + " is not found"));
    }
    return StateGroup.ask(system, found.get(), ask, timeout)
        .thenApply(
            outcome ->
                switch (outcome) {
                  case Answered<R>(R reply) -> answer.apply(reply);
                  case Refused<R>(String reason) -> Response.error(409, reason);
                  case NotDone<R>(String reason) -> nothing(reason);
                  case Unknown<R>(String reason) ->
                      Response.error(
                          504,
                          reason + ": it may or may not have acted; repeat the request as it is");
                });
  }

  private static Response nothing(String reason) {
    return Response.error(503, reason + ": nothing was done, try again");
  }
}
