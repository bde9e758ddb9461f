package dev.troupe.management.application;

import dev.troupe.coordination.Coordination;
import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.core.extension.DeadLetters;
import dev.troupe.core.extension.DeadLetters.Entry;
import dev.troupe.core.extension.Handles;
import dev.troupe.management.api.Endpoint;
import dev.troupe.management.api.RequestFailed;
import dev.troupe.management.api.RequestParams;
import dev.troupe.management.api.Response;
import dev.troupe.text.Texts;
import dev.troupe.transactions.cqrs.ReadModel;
import dev.troupe.transactions.outbox.Outbox;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;

/** The endpoints for the dead letters of a job queue, an outbox or a view. */
public final class DeadLetterEndpoints {

  record Page(List<Entry> deadLetters, boolean more) {}

  record Changed(int count) {}

  private static final String PATH = "/dead-letters/{kind}/{name}";
  private static final int MAX_TEXT_LENGTH = 1_000;

  /** A job's dead letter needs only the write role, as it does under {@code /jobs}. */
  public static final List<Endpoint<ActorSystem<?>>> ENDPOINTS =
      Stream.of(
              Stream.of(
                  Endpoint.<ActorSystem<?>>get(
                      Page.class, PATH + "?limit=100&after=ID", DeadLetterEndpoints::list)),
              repairs("/dead-letters/jobs/{name}", params -> "jobs"),
              repairs(PATH, params -> params.part("kind")).map(Endpoint::admin))
          .flatMap(it -> it)
          .toList();

  private DeadLetterEndpoints() {}

  private static Stream<Endpoint<ActorSystem<?>>> repairs(
      String path, Function<RequestParams, String> kind) {
    return Stream.of(
        Endpoint.post(
            Changed.class,
            path + "/redrive?confirm=false",
            (system, params) -> retryAll(queue(system, kind.apply(params), params))),
        Endpoint.post(
            Changed.class,
            path + "/{id}/redrive?confirm=false",
            (system, params) -> change(params, queue(system, kind.apply(params), params)::retry)),
        Endpoint.delete(
            Changed.class,
            path + "/{id}",
            (system, params) -> change(params, queue(system, kind.apply(params), params)::drop)));
  }

  /** Returns the handle that the path names. */
  static <T> T named(ActorSystem<?> system, Class<T> type, RequestParams params) {
    Map<String, T> all = Handles.all(system, type);
    String name = params.part("name");
    if (!all.containsKey(name)) {
      throw new RequestFailed(
          404, "this node has started %s, but not '%s'".formatted(all.keySet(), name));
    }
    return all.get(name);
  }

  private static DeadLetters queue(ActorSystem<?> system, String kind, RequestParams params) {
    DeadLetters queue =
        switch (kind) {
          case "outboxes" -> named(system, Outbox.class, params).deadLetterQueue();
          case "views" -> named(system, ReadModel.class, params).deadLetterQueue();
          case "jobs" -> {
            if (!Coordination.of(system)
                .toCompletableFuture()
                .isDone()) { // a request must not start it
              throw new RequestFailed(
                  409, "coordination is not running on this node, or not ready yet");
            }
            yield CoordinationService.get(system)
                .jobQueue(params.part("name"), String.class)
                .deadLetterQueue();
          }
          default -> throw new RequestFailed(404, "KIND: use jobs, outboxes or views");
        };
    return params.flag("confirm") ? queue.confirmed() : queue;
  }

  private static CompletionStage<Response> list(ActorSystem<?> system, RequestParams params) {
    int limit = (int) params.number("limit", 1, 1_000, 100);
    DeadLetters queue = queue(system, params.part("kind"), params);
    return params
        .query("after")
        .map(it -> queue.listAfter(it, limit + 1))
        .orElseGet(() -> queue.list(limit + 1))
        .thenApply(
            found -> {
              var page = found.stream().limit(limit).map(DeadLetterEndpoints::truncated);
              return Response.ok(new Page(page.toList(), found.size() > limit));
            });
  }

  private static Entry truncated(Entry it) {
    return new Entry(
        it.id(),
        Texts.cut(it.payload(), MAX_TEXT_LENGTH),
        Texts.cut(it.reason(), MAX_TEXT_LENGTH),
        it.attempts());
  }

  private static CompletionStage<Response> retryAll(DeadLetters queue) {
    return queue.retryAll().thenApply(count -> Response.ok(new Changed(count)));
  }

  private static CompletionStage<Response> change(
      RequestParams params, Function<String, CompletionStage<Boolean>> action) {
    String none = "%s has no dead letter '%s'".formatted(params.part("name"), params.part("id"));
    return action
        .apply(params.part("id"))
        .thenApply(found -> found ? Response.ok(new Changed(1)) : Response.error(404, none));
  }
}
