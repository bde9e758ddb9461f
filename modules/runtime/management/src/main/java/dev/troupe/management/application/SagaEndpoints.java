package dev.troupe.management.application;

import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.node.NodeContext;
import dev.troupe.management.api.BadRequest;
import dev.troupe.management.api.Endpoint;
import dev.troupe.management.api.Endpoints.BodyLimit;
import dev.troupe.management.api.RequestFailed;
import dev.troupe.management.api.RequestParams;
import dev.troupe.management.api.Response;
import dev.troupe.management.application.SagaBodies.ByOperator;
import dev.troupe.management.application.SagaBodies.Changed;
import dev.troupe.management.application.SagaBodies.Overview;
import dev.troupe.management.application.SagaBodies.PageBody;
import dev.troupe.management.application.SagaBodies.Resumed;
import dev.troupe.management.application.SagaBodies.SagaBody;
import dev.troupe.management.application.SagaBodies.Settlement;
import dev.troupe.management.application.SagaBodies.SignalValue;
import dev.troupe.management.application.SagaBodies.Signaled;
import dev.troupe.management.application.SagaBodies.SummaryBody;
import dev.troupe.management.application.SagaBodies.Versions;
import dev.troupe.management.application.SagaBodies.WithReason;
import dev.troupe.management.endpoints.ActorClient;
import dev.troupe.transactions.saga.Facts;
import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.saga.Saga.Accepted;
import dev.troupe.transactions.saga.Saga.GetReply;
import dev.troupe.transactions.saga.Saga.NoSuchSaga;
import dev.troupe.transactions.saga.Saga.NotParked;
import dev.troupe.transactions.saga.Saga.NotRegistered;
import dev.troupe.transactions.saga.Saga.OperatorReply;
import dev.troupe.transactions.saga.Saga.Page;
import dev.troupe.transactions.saga.Saga.Standing;
import dev.troupe.transactions.saga.Saga.Summary;
import dev.troupe.transactions.saga.SagaHistory;
import dev.troupe.transactions.saga.SagaLabels;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.saga.ShardSurvey;
import dev.troupe.transactions.typedsaga.SagaOperator;
import dev.troupe.transactions.typedsaga.Sagas;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;

/** The endpoints that show, cancel and stop sagas, and that repair parked ones. */
public final class SagaEndpoints {

  private static final String ONE = "/sagas/{client}/{sequence}";

  private static final List<Endpoint<SagaEndpoints>> FOR_OPERATORS =
      List.of(
          Endpoint.get(Overview.class, "/sagas/overview?limit=20", SagaEndpoints::overview),
          Endpoint.get(Versions.class, "/sagas/versions", SagaEndpoints::versions),
          Endpoint.get(SagaHistory.class, ONE + "/history", SagaEndpoints::history),
          Endpoint.admin(
              Endpoint.post(
                  Resumed.class, "/sagas/resume?by=NAME&confirm=false", SagaEndpoints::resumeAll)),
          Endpoint.admin(
              Endpoint.deduplicatedByAnyText(
                  Endpoint.post(
                      Signaled.class,
                      ONE + "/signals/{signal}",
                      SignalValue.class,
                      SagaEndpoints::signal))),
          Endpoint.admin(
              Endpoint.post(
                  Changed.class,
                  ONE + "/resume?confirm=false",
                  ByOperator.class,
                  SagaEndpoints::resume)),
          Endpoint.admin(
              Endpoint.post(Changed.class, ONE + "/stop", WithReason.class, SagaEndpoints::stop)),
          Endpoint.admin(
              Endpoint.post(
                  Changed.class, ONE + "/settle", Settlement.class, SagaEndpoints::settle)),
          Endpoint.admin(
              Endpoint.idempotent(
                  Endpoint.post(
                      Changed.class, ONE + "/cancel", WithReason.class, SagaEndpoints::cancel))),
          Endpoint.admin(
              Endpoint.idempotent(
                  Endpoint.post(
                      Changed.class, ONE + "/abandon", WithReason.class, SagaEndpoints::abandon))));

  public static final List<Endpoint<SagaEndpoints>> ENDPOINTS =
      Stream.concat(queries("/sagas").stream(), FOR_OPERATORS.stream()).toList();

  public static final BodyLimit LIMIT =
      BodyLimit.ofTexts(Facts.MOST_BYTES, "a value of a saga has at most 64 kB of JSON");

  /** The unfinished statuses, most urgent first. */
  private static final List<SagaStatus> OPEN =
      List.of(SagaStatus.PARKED, SagaStatus.COMPENSATING, SagaStatus.RUNNING);

  private final Orchestrators sagas;

  public SagaEndpoints(
      ActorSystem<?> system, NodeContext node, Optional<Orchestrators.Owners> owners) {
    this.sagas = new Orchestrators(system, node, owners);
  }

  /** Returns the endpoints that list and show sagas under a path. */
  public static List<Endpoint<SagaEndpoints>> queries(String path) {
    return List.of(
        Endpoint.get(
            PageBody.class,
            path + "?state=parked&limit=100&after=CLIENT/SEQUENCE",
            SagaEndpoints::list),
        Endpoint.get(SagaBody.class, path + "/{client}/{sequence}?await=end", SagaEndpoints::find));
  }

  private CompletionStage<Response> list(RequestParams params) {
    var after = params.query("after").map(it -> id("after", it));
    int limit = (int) params.number("limit", 1, Saga.MOST_PER_PAGE, 100);
    var page =
        Stream.of(ShardSurvey.Condition.values())
            .filter(it -> params.query("state").equals(Optional.of(SagaLabels.name(it))))
            .findAny()
            .map(it -> list(new ShardSurvey.Query(it, after, limit)))
            .orElseGet(
                () -> sagas.page(params.query("state").map(SagaEndpoints::status), after, limit));
    return page.thenApply(PageBody::of).thenApply(Response::ok);
  }

  private CompletionStage<Page> list(ShardSurvey.Query query) {
    return sagas
        .page(Optional.of(SagaStatus.PARKED), Optional.empty(), 1)
        .thenCombine(
            sagas.survey(query),
            (any, survey) -> {
              if (survey.shards() == 0) {
                throw new RequestFailed(
                    409, "only the Transactions extension lists failing and waiting sagas");
              }
              return new Page(survey.page().sagas(), survey.page().more(), any.counts());
            });
  }

  /** An awaited saga is returned when it has finished or is parked, or as it is after a timeout. */
  private CompletionStage<Response> find(RequestParams params) {
    RequestKey id = id(params);
    var until = params.query("await");
    if (until.isPresent() && !until.get().equals("end")) {
      throw new BadRequest("await: end, or leave it out, not '" + until.get() + "'");
    }
    var reply =
        until.isEmpty()
            ? get(id)
            : sagas
                .<GetReply>ask(id, to -> new Saga.AwaitEnd(id, to))
                .exceptionallyCompose(timeout -> get(id));
    return reply.thenCompose(
        it ->
            it instanceof Standing saga
                ? withRemedies(saga).thenApply(Response::ok)
                : completedStage(unknown(id)));
  }

  private CompletionStage<SagaBody> withRemedies(Standing saga) {
    return saga.status().ended()
        ? completedStage(SagaBody.of(saga, Optional.empty()))
        : sagas.remedies(saga).thenApply(it -> SagaBody.of(saga, Optional.of(it)));
  }

  private CompletionStage<Response> versions(RequestParams params) {
    return sagas.versions().thenApply(Response::ok);
  }

  private CompletionStage<Response> history(RequestParams params) {
    RequestKey id = id(params);
    CompletionStage<List<Saga.Event>> events =
        sagas
            .handle(id)
            .map(it -> Sagas.history(it, id).exceptionally(unreadable -> List.of()))
            .orElse(completedStage(List.of()));
    return get(id)
        .thenCombine(
            events,
            (reply, all) ->
                reply instanceof Standing it ? Response.ok(SagaHistory.of(it, all)) : unknown(id));
  }

  private CompletionStage<GetReply> get(RequestKey id) {
    return sagas.query(id, to -> new Saga.Get(id, to));
  }

  /**
   * Returns sagas with their steps for a dashboard: first the unfinished ones, then the most
   * recently finished among the first {@link Saga#MOST_PER_PAGE}.
   */
  private CompletionStage<Response> overview(RequestParams params) {
    int limit = (int) params.number("limit", 1, Saga.MOST_PER_PAGE, 20);
    var pages = new ArrayList<CompletionStage<Page>>();
    OPEN.forEach(status -> pages.add(sagas.page(Optional.of(status), Optional.empty(), limit)));
    pages.add(sagas.page(Optional.empty(), Optional.empty(), Saga.MOST_PER_PAGE));
    var failing =
        sagas.survey(new ShardSurvey.Query(ShardSurvey.Condition.FAILING, Optional.empty(), limit));
    return ActorClient.all(pages)
        .thenCompose(all -> failing.thenCompose(survey -> overview(all, survey, limit)))
        .thenApply(Response::ok);
  }

  private CompletionStage<Overview> overview(List<Page> pages, ShardSurvey survey, int limit) {
    Page any = pages.getLast();
    var urgentFirst = new ArrayList<>(pages.subList(0, OPEN.size()));
    urgentFirst.add(1, survey.page());
    var open = urgentFirst.stream().flatMap(page -> page.sagas().stream());
    var finished =
        any.sagas().stream()
            .filter(saga -> saga.status().ended())
            .sorted(Comparator.comparing(Summary::since).reversed());
    // A saga can appear on two pages, if its status changed between the queries.
    var shown = new LinkedHashMap<RequestKey, Summary>();
    Stream.concat(open, finished).forEach(saga -> shown.putIfAbsent(saga.id(), saga));
    var first = shown.values().stream().limit(limit).map(this::withSteps).toList();
    boolean more = any.counts().values().stream().mapToLong(n -> n).sum() > first.size();
    var known = Optional.of(survey).filter(it -> it.shards() > 0);
    return ActorClient.all(first)
        .thenApply(
            all ->
                new Overview(
                    any.counts(),
                    known.map(ShardSurvey::failing),
                    known.map(ShardSurvey::waiting),
                    survey.page().sagas().stream().map(it -> it.id().toString()).toList(),
                    more,
                    all));
  }

  private CompletionStage<SagaBody> withSteps(Summary saga) {
    var summary =
        new SagaBody(SummaryBody.of(saga), Optional.empty(), Map.of(), List.of(), Optional.empty());
    return get(saga.id())
        .thenCompose(
            reply -> reply instanceof Standing it ? withRemedies(it) : completedStage(summary))
        .exceptionally(timeout -> summary);
  }

  private CompletionStage<Response> resume(RequestParams params, ByOperator body) {
    RequestKey id = id(params);
    String by = operator(body.by());
    CompletionStage<?> checked =
        params.flag("confirm") || sagas.operator(id).isEmpty() ? completedStage(id) : checkAge(id);
    return checked.thenCompose(any -> change(id, "resumed", to -> new Saga.Resume(id, by, to)));
  }

  private CompletionStage<?> checkAge(RequestKey id) {
    return get(id)
        .thenCompose(
            reply ->
                reply instanceof Standing saga
                    ? sagas.operator(id).orElseThrow().checkAge(saga).thenApply(any -> id)
                    : completedStage(id));
  }

  private CompletionStage<Response> resumeAll(RequestParams params) {
    String by = operator(params.query("by").orElse("an operator"));
    boolean isConfirmed = params.flag("confirm");
    var checks =
        sagas.operators().values().stream()
            .filter(any -> !isConfirmed)
            .map(it -> it.checkAges().thenApply(any -> it));
    return ActorClient.all(checks.toList())
        .thenCompose(any -> sagas.resumeAll(by))
        .thenApply(count -> Response.ok(new Resumed(count)));
  }

  private CompletionStage<Response> signal(RequestParams params, SignalValue body) {
    RequestKey id = id(params);
    String value = text("value", body.value(), Facts.MOST_BYTES, "give the signal's value as JSON");
    if (sagas.handle(id).isEmpty() || id.sequence() != 1) {
      throw new RequestFailed(404, id + " is not a saga of this node's Transactions extension");
    }
    String[] parts = id.client().split(":", 2);
    return sagas
        .operators()
        .get(parts[0])
        .signal(parts[1], params.part("signal"), value, params.idempotencyKey())
        .thenApply(it -> Response.ok(new Signaled(id.toString(), SagaLabels.name(it))));
  }

  private CompletionStage<Response> abandon(RequestParams params, WithReason body) {
    RequestKey id = id(params);
    String by = operator(body.by());
    String reason = text("reason", body.reason(), 500, "describe what was repaired by hand");
    return change(id, "abandoned", to -> new Saga.Abandon(id, by, reason, to));
  }

  private CompletionStage<Response> cancel(RequestParams params, WithReason body) {
    RequestKey id = id(params);
    String reason =
        operator(body.by()) + ": " + text("reason", body.reason(), 500, "say why it is cancelled");
    var handle = sagas.handle(id).filter(any -> id.sequence() == 1);
    if (handle.isEmpty()) {
      throw new RequestFailed(
          409, id + " cannot be cancelled: it is not a saga of this node's Transactions extension");
    }
    String tooLate =
        id
            + " cannot be cancelled: it has finished, or has requested its pivot, or is parked and must be repaired first";
    return handle
        .get()
        .cancel(id.client().split(":", 2)[1], reason)
        .thenApply(
            isCancelled -> isCancelled ? accepted(id, "cancelled") : Response.error(409, tooLate));
  }

  private CompletionStage<Response> stop(RequestParams params, WithReason body) {
    String by = operator(body.by());
    String reason = text("reason", body.reason(), 500, "say why it is stopped");
    return repair(id(params), "stopped", (it, key) -> it.stop(key, by, reason));
  }

  private CompletionStage<Response> settle(RequestParams params, Settlement body) {
    String by = operator(body.by());
    String reason = text("reason", body.reason(), 500, "say what you found or repaired");
    String step = text("step", body.step(), 500, "name a step of the saga");
    boolean isDone = "done".equals(body.as());
    if (!isDone && !"undone".equals(body.as())) {
      throw new BadRequest("as: done or undone, not '%s'".formatted(body.as()));
    } else if (!isDone && body.result().isPresent()) {
      throw new BadRequest("result: an undone step has none, so omit --result, or send null");
    }
    return repair(
        id(params),
        "settled",
        (it, key) -> it.settle(key, step, isDone, body.result(), by, reason));
  }

  private CompletionStage<Response> repair(
      RequestKey id, String done, BiFunction<SagaOperator, String, CompletionStage<?>> command) {
    String lowLevel =
        "%s cannot be %s: it is not a saga of the Transactions extension. Resume or abandon it once it is parked"
            .formatted(id, done);
    return get(id)
        .thenCompose(
            reply -> {
              if (reply instanceof NoSuchSaga) {
                return completedStage(unknown(id));
              }
              var operator = sagas.operator(id).orElseThrow(() -> new RequestFailed(409, lowLevel));
              return command
                  .apply(operator, id.client().split(":", 2)[1])
                  .thenApply(any -> accepted(id, done));
            });
  }

  private CompletionStage<Response> change(
      RequestKey id, String done, Function<ActorRef<OperatorReply>, Saga.Command> command) {
    return sagas
        .ask(id, command)
        .thenApply(
            reply ->
                switch (reply) {
                  case Accepted it -> accepted(id, done);
                  case NoSuchSaga it -> unknown(id);
                  case NotParked it -> notParked(it, done);
                  case NotRegistered it ->
                      Response.error(
                          409,
                          "%s is a saga '%s' of version %d, which its owner node does not have: restart that node with this version"
                              .formatted(id, it.definition(), it.version()));
                });
  }

  private Response notParked(NotParked saga, String done) {
    boolean canStop = !saga.status().ended() && sagas.operator(saga.id()).isPresent();
    return Response.error(
        409,
        "%s is %s: only a parked saga can be %s%s"
            .formatted(
                saga.id(), SagaLabels.name(saga.status()), done, canStop ? ". Stop it first" : ""));
  }

  private static Response accepted(RequestKey id, String done) {
    String client = URLEncoder.encode(id.client(), StandardCharsets.UTF_8).replace("+", "%20");
    return Response.of(
        202, new Changed(id.toString(), done, "/sagas/" + client + "/" + id.sequence()));
  }

  private static Response unknown(RequestKey id) {
    return Response.error(404, id + " was never started, or has finished and was evicted");
  }

  private static String operator(String name) {
    return text("by", name, 64, "give the operator's name");
  }

  private static String text(String name, String value, int maxLength, String remedy) {
    if (value == null || value.isBlank() || value.length() > maxLength) {
      throw new BadRequest("%s: %s, in 1 to %d characters".formatted(name, remedy, maxLength));
    }
    return value;
  }

  private static SagaStatus status(String state) {
    for (SagaStatus status : SagaStatus.values()) {
      if (SagaLabels.name(status).equals(state)) {
        return status;
      }
    }
    throw new BadRequest(
        "state: one of running, failing, waiting, compensating, parked, completed, compensated, abandoned, not "
            + state.toLowerCase(Locale.ROOT));
  }

  private static RequestKey id(RequestParams params) {
    return id("the path", params.part("client") + "/" + params.number("sequence"));
  }

  private static RequestKey id(String name, String text) {
    int slash = text.lastIndexOf('/');
    try {
      return new RequestKey(text.substring(0, slash), Long.parseLong(text.substring(slash + 1)));
    } catch (IndexOutOfBoundsException | IllegalArgumentException e) {
      throw new BadRequest("%s: CLIENT/SEQUENCE, such as shop/17, not %s".formatted(name, text));
    }
  }
}
