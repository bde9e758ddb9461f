package dev.troupe.node.endpoints;

import dev.troupe.node.api.Answer;
import dev.troupe.node.api.Asked;
import dev.troupe.node.api.BadRequest;
import dev.troupe.node.api.Endpoint;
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

  static final List<Endpoint<OutboxEndpoints>> ENDPOINTS =
      List.of(
          Endpoint.get("/outboxes", (desk, asked) -> desk.list()),
          Endpoint.get("/outboxes/{name}", (desk, asked) -> desk.standing(asked)),
          Endpoint.get(LETTERS, (desk, asked) -> desk.deadLetters(asked)),
          Endpoint.post(LETTERS + "/{key}/redrive", (desk, asked) -> desk.revive(asked)),
          Endpoint.post("/outboxes/{name}/redrive", (desk, asked) -> desk.redriveAll(asked)),
          Endpoint.post("/outboxes/{name}/reset", (desk, asked) -> desk.resetOffset(asked)),
          Endpoint.delete(LETTERS + "/{key}?reason=refunded", (desk, asked) -> desk.drop(asked)));

  private CompletionStage<Answer> list() {
    return CompletableFuture.completedFuture(
        Answer.of(200, "outboxes", List.copyOf(Outbox.all(system).keySet())));
  }

  private Outbox outbox(Asked asked) {
    Outbox outbox = Outbox.all(system).get(asked.part("name"));
    if (outbox == null) {
      throw new BadRequest(
          "this node has the outboxes %s, not '%s'"
              .formatted(Outbox.all(system).keySet(), asked.part("name")));
    }
    return outbox;
  }

  private CompletionStage<Answer> standing(Asked asked) {
    return ActorClient.told(outbox(asked).status(), OutboxEndpoints::standing);
  }

  private static Answer standing(Status now) {
    return Answer.of(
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

  private CompletionStage<Answer> deadLetters(Asked asked) {
    return ActorClient.told(
        outbox(asked).deadLetters(),
        letters ->
            Answer.of(200, "deadLetters", letters.stream().map(OutboxEndpoints::letter).toList()));
  }

  private static Map<String, Object> letter(DeadLetter letter) {
    return Answer.object(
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

  private CompletionStage<Answer> revive(Asked asked) {
    return decided(asked, outbox(asked).retry(asked.part("key")), "it is sent again");
  }

  private CompletionStage<Answer> redriveAll(Asked asked) {
    return ActorClient.told(outbox(asked).retryAll(), count -> Answer.of(200, "redriven", count));
  }

  private CompletionStage<Answer> resetOffset(Asked asked) {
    return ActorClient.told(outbox(asked).resetOffset(), done -> Answer.of(200, "reset", true));
  }

  private CompletionStage<Answer> drop(Asked asked) {
    String why =
        asked
            .query("reason")
            .filter(reason -> !reason.isBlank())
            .orElseThrow(
                () -> new BadRequest("reason: give a reason for dropping the dead letter"));
    return decided(asked, outbox(asked).drop(asked.part("key"), why), "it is dropped");
  }

  private static CompletionStage<Answer> decided(
      Asked asked, CompletionStage<Boolean> decision, String done) {
    String key = asked.part("key");
    return ActorClient.told(
        decision,
        found ->
            found
                ? Answer.of(200, "key", key, "done", done)
                : Answer.error(404, "there is no dead letter of " + key));
  }
}
