package dev.troupe.management.endpoints;

import dev.troupe.core.Bytes;
import dev.troupe.management.api.BadRequest;
import dev.troupe.management.api.RequestParams;
import dev.troupe.management.api.Response;
import dev.troupe.replication.session.Session;
import dev.troupe.replication.store.Level;
import dev.troupe.replication.store.Store;
import dev.troupe.replication.store.Store.GetReply;
import dev.troupe.replication.store.Store.PutReply;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;

/** Reads and writes keys within a client's session. Each response contains the updated session. */
record StoreSessionEndpoints(LocalActor<Store.Command> store) {

  CompletionStage<Response> get(RequestParams params, String text) {
    var session = session(params, text);
    Level level = StoreEndpoints.level(params.query("level"));
    return store
        .<GetReply>query(to -> session.get(params.part("key"), level, to))
        .thenApply(
            reply -> StoreEndpoints.read(reply).with("session", session.after(reply).text()));
  }

  /**
   * @param value empty to delete the key
   * @param context must be empty
   */
  CompletionStage<Response> write(
      RequestParams params, String text, Optional<Bytes> value, Optional<String> context) {
    if (!context.orElse("").isBlank()) {
      throw new BadRequest("context: must be empty with a session, which carries its own context");
    }
    var session = session(params, text);
    String key = params.part("key");
    Level level = StoreEndpoints.level(params.query("level"));
    Function<ActorRef<PutReply>, Store.Command> write =
        to ->
            value.isPresent()
                ? session.put(key, value.get(), level, to)
                : session.delete(key, level, to);
    return store
        .ask(write)
        .thenApply(
            reply -> StoreEndpoints.written(reply).with("session", session.after(reply).text()));
  }

  private static Session session(RequestParams params, String text) {
    if (params.query("token").isPresent()) {
      throw new BadRequest("session: cannot be combined with a token; omit one of them");
    }
    try {
      return Session.parse(text);
    } catch (IllegalArgumentException e) {
      throw new BadRequest("session: " + e.getMessage());
    }
  }
}
