package dev.troupe.management.endpoints;

import com.fasterxml.jackson.databind.annotation.JsonNaming;
import dev.troupe.core.extension.DeadLetters;
import dev.troupe.management.api.BadRequest;
import dev.troupe.management.api.Endpoint;
import dev.troupe.management.api.RequestParams;
import dev.troupe.management.api.Response;
import dev.troupe.transactions.outbox.Outbox;
import dev.troupe.transactions.outbox.Outbox.DeadLetter;
import dev.troupe.transactions.outbox.Outbox.Status;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;

/** The endpoints that report on this node's outboxes, and manage their dead letters. */
public record OutboxEndpoints(ActorSystem<?> system) {

  record DeadLetterBody(
      String key, long sequence, String payload, String why, int attempts, String at, int behind) {}

  record Names(List<String> outboxes) {}

  @JsonNaming
  record StatusBody(
      long lagMillis,
      int waiting,
      int inFlight,
      long sent,
      int deadLetters,
      Optional<String> problem) {}

  @JsonNaming
  record DeadLetterPage(List<DeadLetterBody> deadLetters) {}

  record Redriven(int redriven) {}

  record Reset(boolean reset) {}

  record Resolved(String key, String done) {}

  private static final String LETTERS = "/outboxes/{name}/dead-letters";

  public static final List<Endpoint<OutboxEndpoints>> ENDPOINTS =
      List.of(
          Endpoint.get(Names.class, "/outboxes", (endpoints, params) -> endpoints.list()),
          Endpoint.get(StatusBody.class, "/outboxes/{name}", OutboxEndpoints::status),
          Endpoint.get(DeadLetterPage.class, LETTERS, OutboxEndpoints::deadLetters),
          Endpoint.admin(
              Endpoint.post(
                  Resolved.class,
                  LETTERS + "/{key}/redrive?confirm=false",
                  OutboxEndpoints::redrive)),
          Endpoint.admin(
              Endpoint.post(
                  Redriven.class,
                  "/outboxes/{name}/redrive?confirm=false",
                  OutboxEndpoints::redriveAll)),
          Endpoint.admin(
              Endpoint.post(Reset.class, "/outboxes/{name}/reset", OutboxEndpoints::resetOffset)),
          Endpoint.admin(
              Endpoint.delete(
                  Resolved.class, LETTERS + "/{key}?reason=refunded", OutboxEndpoints::drop)));

  private CompletionStage<Response> list() {
    return CompletableFuture.completedFuture(
        Response.ok(new Names(List.copyOf(Outbox.all(system).keySet()))));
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

  private CompletionStage<Response> status(RequestParams params) {
    return outbox(params).status().thenApply(OutboxEndpoints::status);
  }

  private static Response status(Status now) {
    return Response.ok(
        new StatusBody(
            now.lag().toMillis(),
            now.waiting(),
            now.inFlight(),
            now.sent(),
            now.deadLetters(),
            now.problem()));
  }

  private CompletionStage<Response> deadLetters(RequestParams params) {
    return outbox(params)
        .deadLetters()
        .thenApply(
            letters ->
                Response.ok(
                    new DeadLetterPage(letters.stream().map(OutboxEndpoints::letter).toList())));
  }

  private static DeadLetterBody letter(DeadLetter letter) {
    return new DeadLetterBody(
        letter.message().key(),
        letter.message().sequence(),
        letter.message().payload(),
        letter.why(),
        letter.attempts(),
        letter.at().toString(),
        letter.behind());
  }

  private DeadLetters queue(RequestParams params) {
    DeadLetters queue = outbox(params).deadLetterQueue();
    return params.flag("confirm") ? queue.confirmed() : queue;
  }

  private CompletionStage<Response> redrive(RequestParams params) {
    return decided(params, queue(params).retry(params.part("key")), "it is sent again");
  }

  private CompletionStage<Response> redriveAll(RequestParams params) {
    return queue(params).retryAll().thenApply(count -> Response.ok(new Redriven(count)));
  }

  private CompletionStage<Response> resetOffset(RequestParams params) {
    return outbox(params).resetOffset().thenApply(done -> Response.ok(new Reset(true)));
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
    return decision.thenApply(
        found ->
            found
                ? Response.ok(new Resolved(key, done))
                : Response.error(404, "there is no dead letter of " + key));
  }
}
