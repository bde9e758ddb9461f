package dev.troupe.demos.shop;

import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.node.NodeContext;
import dev.troupe.management.api.BadRequest;
import dev.troupe.management.api.Endpoint;
import dev.troupe.management.api.RequestParams;
import dev.troupe.management.api.Response;
import dev.troupe.management.endpoints.ActorClient;
import dev.troupe.node.orders.OrdersSettings;
import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.saga.Saga.Accepted;
import dev.troupe.transactions.saga.Saga.GetReply;
import dev.troupe.transactions.saga.Saga.NoSuchSaga;
import dev.troupe.transactions.saga.Saga.NotParked;
import dev.troupe.transactions.saga.Saga.NotRegistered;
import dev.troupe.transactions.saga.Saga.OfOne;
import dev.troupe.transactions.saga.Saga.OperatorReply;
import dev.troupe.transactions.saga.Saga.Page;
import dev.troupe.transactions.saga.Saga.Standing;
import dev.troupe.transactions.saga.Saga.Summary;
import dev.troupe.transactions.saga.SagaStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;

/** The endpoints that query orders and sagas, and that resume or abandon parked ones. */
public final class SagaEndpoints {

  private static final String PAGE = "?state=parked&limit=100&after=CLIENT/SEQUENCE";
  private static final String ONE = "/{client}/{sequence}";

  /** An order is a saga, and is available under both paths. */
  static final List<Endpoint<SagaEndpoints>> ENDPOINTS =
      List.of(
          Endpoint.get("/orders" + PAGE, SagaEndpoints::list),
          Endpoint.get("/orders" + ONE + "?await=end", SagaEndpoints::find),
          Endpoint.get("/sagas" + PAGE, SagaEndpoints::list),
          Endpoint.get("/sagas" + ONE + "?await=end", SagaEndpoints::find),
          Endpoint.get(
              "/sagas/overview?limit=20",
              (endpoints, params) ->
                  endpoints.overview((int) params.number("limit", 1, Saga.MOST_PER_PAGE, 20))),
          Endpoint.admin(
              Endpoint.post(
                  "/sagas" + ONE + "/resume",
                  ResumeRequest.class,
                  (endpoints, params, word) ->
                      endpoints.resume(params.part("client"), params.number("sequence"), word))),
          Endpoint.admin(
              Endpoint.idempotent(
                  Endpoint.post(
                      "/sagas" + ONE + "/abandon",
                      AbandonRequest.class,
                      (endpoints, params, word) ->
                          endpoints.abandon(
                              params.part("client"), params.number("sequence"), word)))));

  private CompletionStage<Response> list(RequestParams params) {
    return list(
        params.query("state"),
        params.query("after"),
        (int) params.number("limit", 1, Saga.MOST_PER_PAGE, 100));
  }

  private CompletionStage<Response> find(RequestParams params) {
    String client = params.part("client");
    long sequence = params.number("sequence");
    var until = params.query("await");
    if (until.isEmpty()) {
      return find(client, sequence);
    } else if (until.get().equals("end")) {
      return await(client, sequence);
    }
    throw new BadRequest("await: end, or leave it out, not '" + until.get() + "'");
  }

  /** The timeout for the reply of an owner node. */
  public static final Duration TIMEOUT = Duration.ofSeconds(5);

  private static final String WHO = "the orchestrator";

  /** The unfinished statuses, most urgent first. */
  private static final List<SagaStatus> OPEN =
      List.of(SagaStatus.PARKED, SagaStatus.COMPENSATING, SagaStatus.RUNNING);

  private static final Comparator<Summary> BY_ID =
      Comparator.comparing((Summary saga) -> saga.id().client())
          .thenComparing(saga -> saga.id().sequence());

  private final ActorClient actors;
  private final OrdersSettings settings;

  /**
   * @param system of this node
   */
  public SagaEndpoints(ActorSystem<?> system, NodeContext node, OrdersSettings settings) {
    this.actors = new ActorClient(system, node, TIMEOUT);
    this.settings = settings;
    settings.homes().forEach(home -> actors.discover(Saga.KEY, home));
  }

  static void refuseWithoutHomes(OrdersSettings settings) {
    if (settings.homes().isEmpty()) {
      throw new BadRequest("this cluster takes no orders: troupe.orders.owners names no node");
    }
  }

  /**
   * Returns a saga with its steps; 404 if it is unknown.
   *
   * @throws BadRequest if an argument is invalid
   */
  public CompletionStage<Response> find(String client, long sequence) {
    return ActorClient.respond(
        one(client, sequence, (RequestKey id, ActorRef<GetReply> to) -> new Saga.Get(id, to)),
        SagaEndpoints::standing);
  }

  private static Response standing(GetReply reply) {
    return switch (reply) {
      case NoSuchSaga(var id) -> unknown(id);
      case Standing standing -> new Response(200, SagaResponses.standing(standing));
    };
  }

  /**
   * Returns a saga when it has finished or is parked, or as it is after {@link #TIMEOUT}.
   *
   * @throws BadRequest if an argument is invalid
   */
  public CompletionStage<Response> await(String client, long sequence) {
    CompletionStage<GetReply> ended =
        one(client, sequence, (RequestKey id, ActorRef<GetReply> to) -> new Saga.AwaitEnd(id, to));
    return ended
        .thenApply(Optional::of)
        .exceptionally(goesOn -> Optional.empty())
        .thenCompose(
            reply ->
                reply
                    .<CompletionStage<Response>>map(
                        it -> CompletableFuture.completedFuture(standing(it)))
                    .orElseGet(() -> find(client, sequence)));
  }

  /**
   * Returns a page of the sagas of all owner nodes, in the order of their ids.
   *
   * @param state only this status, in lower case; empty for all
   * @param after the last id of the previous page; empty for the first page
   * @param limit the page size, from 1 to {@link Saga#MOST_PER_PAGE}
   * @throws BadRequest if an argument is invalid
   */
  public CompletionStage<Response> list(Optional<String> state, Optional<String> after, int limit) {
    refuseWithoutHomes(settings);
    Optional<SagaStatus> status = state.map(SagaEndpoints::status);
    Optional<RequestKey> from = after.map(SagaEndpoints::id);
    return ActorClient.respond(
        page(status, from, limit), page -> new Response(200, SagaResponses.page(page)));
  }

  private CompletableFuture<Page> page(
      Optional<SagaStatus> status, Optional<RequestKey> from, int limit) {
    List<CompletableFuture<Page>> pages = new ArrayList<>();
    for (var home : settings.homes()) {
      pages.add(
          actors
              .ask(
                  Saga.KEY,
                  home,
                  WHO,
                  (ActorRef<Page> to) -> new Saga.ListSagas(status, from, limit, to))
              .toCompletableFuture());
    }
    return all(pages).thenApply(all -> merged(all, limit));
  }

  private static <T> CompletableFuture<List<T>> all(List<CompletableFuture<T>> some) {
    return CompletableFuture.allOf(some.toArray(new CompletableFuture<?>[0]))
        .thenApply(done -> some.stream().map(CompletableFuture::join).toList());
  }

  /**
   * Returns sagas with their steps for a dashboard: first the unfinished ones, then the most
   * recently finished among the first {@link Saga#MOST_PER_PAGE}.
   *
   * @param limit from 1 to {@link Saga#MOST_PER_PAGE}
   */
  public CompletionStage<Response> overview(int limit) {
    refuseWithoutHomes(settings);
    var pages = new ArrayList<CompletableFuture<Page>>();
    OPEN.forEach(status -> pages.add(page(Optional.of(status), Optional.empty(), limit)));
    pages.add(page(Optional.empty(), Optional.empty(), Saga.MOST_PER_PAGE));
    return ActorClient.respond(
        all(pages).thenCompose(all -> withSteps(all, limit)), answer -> answer);
  }

  private CompletionStage<Response> withSteps(List<Page> pages, int limit) {
    Page any = pages.getLast();
    var shown = new LinkedHashMap<RequestKey, Summary>();
    pages.stream().limit(OPEN.size()).forEach(page -> page.sagas().forEach(it -> put(shown, it)));
    any.sagas().stream()
        .filter(saga -> saga.status().ended())
        .sorted(Comparator.comparing(Summary::since).reversed())
        .forEach(saga -> put(shown, saga));
    var first = shown.values().stream().limit(limit).toList();
    boolean more = any.counts().values().stream().mapToLong(n -> n).sum() > first.size();
    return all(first.stream().map(this::withSteps).toList())
        .thenApply(
            sagas ->
                new Response(200, SagaResponses.page(new Page(first, more, any.counts()), sagas)));
  }

  /** A saga can appear on two pages, if its status changed between the queries. */
  private static void put(Map<RequestKey, Summary> shown, Summary saga) {
    shown.putIfAbsent(saga.id(), saga);
  }

  private CompletableFuture<Map<String, Object>> withSteps(Summary saga) {
    return actors
        .ask(
            Saga.KEY,
            settings.home(saga.id()),
            WHO,
            (ActorRef<GetReply> to) -> new Saga.Get(saga.id(), to))
        .thenApply(
            reply ->
                reply instanceof Standing standing
                    ? SagaResponses.standing(standing)
                    : SagaResponses.summary(saga))
        .toCompletableFuture();
  }

  private static Page merged(List<Page> pages, int limit) {
    var counts = new TreeMap<SagaStatus, Long>();
    pages.forEach(page -> page.counts().forEach((status, n) -> counts.merge(status, n, Long::sum)));
    List<Summary> all = pages.stream().flatMap(p -> p.sagas().stream()).sorted(BY_ID).toList();
    boolean more = all.size() > limit || pages.stream().anyMatch(Page::more);
    return new Page(all.stream().limit(limit).toList(), more, counts);
  }

  /**
   * Resumes a parked saga: 202 when that is persisted, 409 if it is not parked.
   *
   * @throws BadRequest if an argument is invalid
   */
  public CompletionStage<Response> resume(String client, long sequence, ResumeRequest word) {
    String by = word.checked();
    return ActorClient.respond(
        one(
            client,
            sequence,
            (RequestKey id, ActorRef<OperatorReply> to) -> new Saga.Resume(id, by, to)),
        reply -> answer(reply, "resumed"));
  }

  /**
   * Abandons a parked saga: 202 when that is persisted, 409 if it is not parked.
   *
   * @throws BadRequest if an argument is invalid
   */
  public CompletionStage<Response> abandon(String client, long sequence, AbandonRequest word) {
    var checked = word.checked();
    return ActorClient.respond(
        one(
            client,
            sequence,
            (RequestKey id, ActorRef<OperatorReply> to) ->
                new Saga.Abandon(id, checked.by(), checked.reason(), to)),
        reply -> answer(reply, "abandoned"));
  }

  private static Response answer(OperatorReply reply, String done) {
    return switch (reply) {
      case Accepted(var id) ->
          Response.of(202, "saga", id.toString(), "state", done, "see", "/sagas/" + id);
      case NoSuchSaga(var id) -> unknown(id);
      case NotParked(var id, var status) ->
          Response.error(
              409,
              "%s is %s: only a parked saga can be %s"
                  .formatted(id, SagaResponses.state(status), done));
      case NotRegistered(var id, var definition, var version) ->
          Response.error(
              409,
              "%s is a saga '%s' of version %d, which its owner node does not have: restart that node with this version"
                  .formatted(id, definition, version));
    };
  }

  private interface Question<R> {
    OfOne of(RequestKey id, ActorRef<R> replyTo);
  }

  private <R> CompletionStage<R> one(String client, long sequence, Question<R> question) {
    refuseWithoutHomes(settings);
    var id = OrderRequest.id(client, sequence);
    Function<ActorRef<R>, Saga.Command> params = replyTo -> question.of(id, replyTo);
    return actors.ask(Saga.KEY, settings.home(id), WHO, params);
  }

  private static Response unknown(RequestKey id) {
    return Response.error(404, id + " was never placed here, or has finished and was evicted");
  }

  private static SagaStatus status(String state) {
    for (SagaStatus status : SagaStatus.values()) {
      if (SagaResponses.state(status).equals(state)) {
        return status;
      }
    }
    throw new BadRequest(
        "state: one of running, compensating, parked, completed, compensated, abandoned, not "
            + state.toLowerCase(Locale.ROOT));
  }

  private static RequestKey id(String after) {
    int slash = after.lastIndexOf('/');
    try {
      return OrderRequest.id(after.substring(0, slash), Long.parseLong(after.substring(slash + 1)));
    } catch (IndexOutOfBoundsException | NumberFormatException e) {
      throw new BadRequest("after: CLIENT/SEQUENCE of the last one seen, not " + after);
    }
  }
}
