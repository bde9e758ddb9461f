package dev.troupe.management.endpoints;

import dev.troupe.management.api.BadRequest;
import dev.troupe.management.api.Endpoint;
import dev.troupe.management.api.RequestParams;
import dev.troupe.management.api.Response;
import dev.troupe.transactions.outbox.Outbox;
import dev.troupe.transactions.outbox.Outbox.DeadLetter;
import dev.troupe.transactions.outbox.Outbox.Status;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;

/** The endpoints that report on this node's outboxes, and manage their dead letters. */
public record OutboxEndpoints(ActorSystem<?> system) {

  private static final String LETTERS = "/outboxes/{name}/dead-letters";

  public static final List<Endpoint<OutboxEndpoints>> ENDPOINTS =
      List.of(
          Endpoint.get("/outboxes", (endpoints, params) -> endpoints.list()),
          Endpoint.get("/outboxes/{name}", (endpoints, params) -> endpoints.standing(params)),
          Endpoint.get(LETTERS, (endpoints, params) -> endpoints.deadLetters(params)),
          Endpoint.admin(
              Endpoint.post(
                  LETTERS + "/{key}/redrive", (endpoints, params) -> endpoints.revive(params))),
          Endpoint.admin(
              Endpoint.post(
                  "/outboxes/{name}/redrive", (endpoints, params) -> endpoints.redriveAll(params))),
          Endpoint.admin(
              Endpoint.post(
                  "/outboxes/{name}/reset", (endpoints, params) -> endpoints.resetOffset(params))),
          Endpoint.admin(
              Endpoint.delete(
                  LETTERS + "/{key}?reason=refunded",
                  (endpoints, params) -> endpoints.drop(params))));

  private CompletionStage<Response> list() {
    return CompletableFuture.completedFuture(
        Response.of(200, "outboxes", List.copyOf(Outbox.all(system).keySet())));
  }

  private Outbox outbox(RequestParams params) {
    Outbox outbox = Outbox.all(system).get(params.part("name"));
    if (outbox == null) {
      throw new BadRequest(
          "this node has the outboxes %s, not '%s'"
              .formatted(Outbox.all(system).keySet(), params.part("name")));
    }
    return outbox;
  }

  private CompletionStage<Response> standing(RequestParams params) {
    return ActorClient.respond(outbox(params).status(), OutboxEndpoints::standing);
  }

  private static Response standing(Status now) {
    return Response.of(
        200,
        "lagMillis",
        now.lag().toMillis(),
        "waiting",
        now.waiting(),
        "inFlight",
        now.inFlight(),
        "sent",
        now.sent(),
        "deadLetters",
        now.deadLetters(),
        "problem",
        now.problem().orElse(null));
  }

  private CompletionStage<Response> deadLetters(RequestParams params) {
    return ActorClient.respond(
        outbox(params).deadLetters(),
        letters ->
            Response.of(
                200, "deadLetters", letters.stream().map(OutboxEndpoints::letter).toList()));
  }

  private static Map<String, Object> letter(DeadLetter letter) {
    return Response.object(
        "key",
        letter.message().key(),
        "sequence",
        letter.message().sequence(),
        "payload",
        letter.message().payload(),
        "why",
        letter.why(),
        "attempts",
        letter.attempts(),
        "at",
        letter.at().toString(),
        "behind",
        letter.behind());
  }

  private CompletionStage<Response> revive(RequestParams params) {
    return decided(params, outbox(params).retry(params.part("key")), "it is sent again");
  }

  private CompletionStage<Response> redriveAll(RequestParams params) {
    return ActorClient.respond(
        outbox(params).retryAll(), count -> Response.of(200, "redriven", count));
  }

  private CompletionStage<Response> resetOffset(RequestParams params) {
    return ActorClient.respond(
        outbox(params).resetOffset(), done -> Response.of(200, "reset", true));
  }

  private CompletionStage<Response> drop(RequestParams params) {
    String why =
        params
            .query("reason")
            .filter(reason -> !reason.isBlank())
            .orElseThrow(
                () -> new BadRequest("reason: give a reason for dropping the dead letter"));
    return decided(params, outbox(params).drop(params.part("key"), why), "it is dropped");
  }

  private static CompletionStage<Response> decided(
      RequestParams params, CompletionStage<Boolean> decision, String done) {
    String key = params.part("key");
    return ActorClient.respond(
        decision,
        found ->
            found
                ? Response.of(200, "key", key, "done", done)
                : Response.error(404, "there is no dead letter of " + key));
  }
}
