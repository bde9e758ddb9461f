package dev.troupe.management.application;

import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.core.extension.Handles;
import dev.troupe.management.api.Endpoint;
import dev.troupe.management.api.RequestParams;
import dev.troupe.management.api.Response;
import dev.troupe.transactions.cqrs.Generation;
import dev.troupe.transactions.cqrs.ReadModel;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;

/** The endpoints that show and rebuild views. */
public final class ViewEndpoints {

  record Names(List<String> views) {}

  record ViewBody(
      long lagMs,
      long waiting,
      long deadLetters,
      Optional<String> problem,
      List<GenerationBody> generations) {}

  record GenerationBody(int number, int version, Generation.State state, long events) {}

  record Rebuilding(String view) {}

  public static final List<Endpoint<ActorSystem<?>>> ENDPOINTS =
      List.of(
          Endpoint.get(Names.class, "/views", ViewEndpoints::list),
          Endpoint.get(ViewBody.class, "/views/{name}", ViewEndpoints::show),
          Endpoint.admin(
              Endpoint.post(
                  Rebuilding.class, "/views/{name}/rebuild?reset=false", ViewEndpoints::rebuild)));

  private ViewEndpoints() {}

  private static CompletionStage<Response> list(ActorSystem<?> system, RequestParams none) {
    return completedStage(
        Response.ok(new Names(List.copyOf(Handles.all(system, ReadModel.class).keySet()))));
  }

  private static CompletionStage<Response> show(ActorSystem<?> system, RequestParams params) {
    ReadModel view = DeadLetterEndpoints.named(system, ReadModel.class, params);
    return view.status()
        .thenCombine(view.generations(), ViewEndpoints::body)
        .thenApply(Response::ok);
  }

  private static ViewBody body(ReadModel.Status now, List<Generation> generations) {
    var all =
        generations.stream()
            .map(it -> new GenerationBody(it.number(), it.version(), it.state(), it.events()));
    return new ViewBody(
        now.lag().toMillis(), now.waiting(), now.deadLetters(), now.problem(), all.toList());
  }

  private static CompletionStage<Response> rebuild(ActorSystem<?> system, RequestParams params) {
    ReadModel view = DeadLetterEndpoints.named(system, ReadModel.class, params);
    return (params.flag("reset") ? view.reset() : view.rebuild())
        .thenApply(done -> Response.of(202, new Rebuilding(params.part("name"))));
  }
}
