package dev.troupe.management.endpoints;

import dev.troupe.core.Bytes;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.management.api.BadRequest;
import dev.troupe.management.api.Endpoint;
import dev.troupe.management.api.RequestParams;
import dev.troupe.management.api.Response;
import dev.troupe.replication.store.Content;
import dev.troupe.replication.store.Level;
import dev.troupe.replication.store.Store;
import dev.troupe.replication.store.Store.FencedReply;
import dev.troupe.replication.store.Store.Found;
import dev.troupe.replication.store.Store.GetReply;
import dev.troupe.replication.store.Store.NotBegun;
import dev.troupe.replication.store.Store.NotEnough;
import dev.troupe.replication.store.Store.Overloaded;
import dev.troupe.replication.store.Store.PutReply;
import dev.troupe.replication.store.Store.Refused;
import dev.troupe.replication.store.Store.StaleToken;
import dev.troupe.replication.store.Store.Tried;
import dev.troupe.replication.store.Store.Unknown;
import dev.troupe.replication.store.Store.Written;
import dev.troupe.time.version.VersionVector;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * The HTTP endpoints for reading and writing keys. Any node can coordinate a request. Values are
 * strings, and concurrent writes are returned as siblings.
 */
public final class StoreEndpoints {

  record ReplicaBody(String node, int partitions, int copying, List<String> from) {}

  record ReadBody(
      String key,
      List<String> values,
      String context,
      List<String> answered,
      Optional<String> session) {}

  record WriteBody(String key, String write, List<String> acknowledged, Optional<String> session) {}

  public static final List<Endpoint<StoreEndpoints>> ENDPOINTS =
      List.of(
          Endpoint.get(ReplicaBody.class, "/store", (endpoints, params) -> endpoints.partitions()),
          Endpoint.get(
              StoreKeys.KeyPage.class,
              "/store-keys?after=KEY&limit=100",
              (endpoints, params) -> new StoreKeys(endpoints.store.require()).list(params)),
          Endpoint.get(
              ReadBody.class,
              "/store/{key}?level=one|zone|sloppy|quorum|all&session=SESSION",
              (endpoints, params) ->
                  endpoints.admit(
                      params,
                      () ->
                          params.query("session").isPresent()
                              ? endpoints.sessions.get(params, params.query("session").get())
                              : endpoints.get(params.part("key"), params.query("level")))),
          Endpoint.notIdempotent(
              Endpoint.put(
                  WriteBody.class,
                  "/store/{key}?level=one|zone|sloppy|quorum|all&token=1&session=SESSION",
                  StoreBody.class,
                  (endpoints, params, form) ->
                      endpoints.admit(params, () -> endpoints.put(params, form))),
              "Omit the header. A retry may add a sibling with the same value, which a write with the context of a later read replaces"),
          Endpoint.idempotent(
              Endpoint.delete(
                  WriteBody.class,
                  "/store/{key}?context=CONTEXT&level=one|zone|sloppy|quorum|all&token=1&session=SESSION",
                  (endpoints, params) -> endpoints.admit(params, () -> endpoints.delete(params)))));

  /** Added to the store's own timeout, so that the store's reply arrives first. */
  private static final Duration GRACE = Duration.ofSeconds(1);

  static final String NO_STORE = "This cluster has no store: troupe.store.nodes is empty.";

  private final NodeContext node;
  private final LocalActor<Store.Command> store;
  private final StoreSessionEndpoints sessions;
  private final Map<Level, RouteAdmission> admissions = new EnumMap<>(Level.class);

  /**
   * @param timeout the store's timeout; empty if this cluster has no store
   */
  public StoreEndpoints(ActorSystem<?> system, NodeContext node, Optional<Duration> timeout) {
    this.node = node;
    this.store =
        new ActorClient(system, node, timeout.orElse(Duration.ZERO).plus(GRACE))
            .local(Store.KEY, "the store")
            .runningIf(timeout.isPresent(), 400, NO_STORE);
    this.sessions = new StoreSessionEndpoints(store);
    for (Level level : Level.values()) {
      admissions.put(level, new RouteAdmission(system, node, "store", timeout.orElse(GRACE)));
    }
  }

  private CompletionStage<Response> admit(
      RequestParams params, Supplier<CompletionStage<Response>> route) {
    return Objects.requireNonNull(admissions.get(level(params.query("level")))).run(route);
  }

  /**
   * Returns a key's siblings and the context for the next write. The status is 404 if it has no
   * value, and 503 if too few replicas responded.
   *
   * @param level {@code one}, {@code zone}, {@code sloppy}, {@code quorum} (default) or {@code all}
   * @throws BadRequest if a parameter is invalid
   */
  public CompletionStage<Response> get(String key, Optional<String> level) {
    return look(key, level(level)).thenApply(StoreEndpoints::read);
  }

  private CompletionStage<Response> put(RequestParams params, StoreBody form) {
    var session = params.query("session");
    if (session.isPresent()) {
      var value = Optional.of(value(form));
      return sessions.write(params, session.get(), value, Optional.ofNullable(form.context()));
    }
    return params.query("token").isPresent()
        ? write(params, form.context(), Optional.of(value(form)))
        : put(params.part("key"), params.query("level"), form);
  }

  private CompletionStage<Response> delete(RequestParams params) {
    var session = params.query("session");
    var context = params.query("context");
    if (session.isPresent()) {
      return sessions.write(params, session.get(), Optional.empty(), context);
    }
    return params.query("token").isPresent()
        ? write(params, context.orElse(""), Optional.empty())
        : delete(params.part("key"), params.query("level"), context);
  }

  private CompletionStage<GetReply> look(String key, Level level) {
    return store.<GetReply>query(replyTo -> new Store.Get(key, level, replyTo));
  }

  /** Returns how many of this node's partitions are still being copied, and from which nodes. */
  public CompletionStage<Response> partitions() {
    return store
        .query(Store.GetHome::new)
        .thenApply(
            it ->
                Response.ok(
                    new ReplicaBody(
                        node.id().name(), it.partitions(), it.copying(), names(it.from()))));
  }

  /**
   * Writes a value. The status is 200 once the level is met, and 504 if the outcome is unknown.
   *
   * @param level as for {@link #get}
   * @throws BadRequest if a parameter is invalid
   */
  public CompletionStage<Response> put(String key, Optional<String> level, StoreBody form) {
    Level wanted = level(level);
    var context = StoreContext.parse(key, form.context());
    var value = value(form);
    return write(key, context, (seen, replyTo) -> new Store.Put(key, value, seen, wanted, replyTo));
  }

  /**
   * A fenced write needs no checksum, since the store limits its context to what a quorum knows.
   */
  private CompletionStage<Response> write(
      RequestParams params, String context, Optional<Bytes> value) {
    String key = params.part("key");
    Level level = level(params.query("level"));
    if (level == Level.ONE) {
      throw new BadRequest("level: a write with a token needs quorum or all");
    }
    var seen = StoreContext.parse(key, context).seen();
    long token = params.number("token", 1, Long.MAX_VALUE, 0);
    return store
        .<FencedReply>ask(replyTo -> new Store.PutFenced(key, value, seen, level, token, replyTo))
        .thenApply(
            reply ->
                switch (reply) {
                  case StaleToken(var same, long highest) ->
                      Response.of(
                          409,
                          "key",
                          key,
                          "token",
                          highest,
                          "error",
                          "Nothing was written: the key has the higher fencing token %d, so another client holds the lock now."
                              .formatted(highest));
                  case NotBegun(var reason) -> read(reason);
                  case Tried(var outcome) -> written(outcome);
                });
  }

  private static Bytes value(StoreBody form) {
    if (form.value() == null) {
      throw new BadRequest("value: required, as a string. To delete the key, use DELETE.");
    }
    return Bytes.of(form.value());
  }

  /**
   * Deletes the versions that the context covers.
   *
   * @param context as returned by a read
   * @throws BadRequest if a parameter is invalid
   */
  public CompletionStage<Response> delete(
      String key, Optional<String> level, Optional<String> context) {
    Level wanted = level(level);
    return write(
        key,
        StoreContext.parse(key, context.orElse(null)),
        (seen, replyTo) -> new Store.Delete(key, seen, wanted, replyTo));
  }

  private interface Write {
    Store.Command of(VersionVector seen, ActorRef<PutReply> replyTo);
  }

  /**
   * A context without a checksum may cover writes that have not happened yet, and would hide them.
   * So it is limited to what a quorum of the key's replicas knows.
   */
  private CompletionStage<Response> write(String key, StoreContext context, Write write) {
    if (context.checked() || context.seen().equals(VersionVector.EMPTY)) {
      return write(write, context.seen());
    }
    return look(key, Level.QUORUM)
        .thenCompose(
            reply ->
                reply instanceof Found found
                    ? write(write, context.seen().meet(found.siblings().context()))
                    : CompletableFuture.completedFuture(read(reply)));
  }

  private CompletionStage<Response> write(Write write, VersionVector seen) {
    return store.<PutReply>ask(to -> write.of(seen, to)).thenApply(StoreEndpoints::written);
  }

  static Level level(Optional<String> name) {
    String level = name.orElse("quorum");
    for (Level known : Level.values()) {
      if (known.name().toLowerCase(Locale.ROOT).equals(level)) {
        return known;
      }
    }
    throw new BadRequest("level: one, zone, sloppy, quorum or all, not " + level);
  }

  static Response read(GetReply reply) {
    return switch (reply) {
      case Found(var key, var siblings, var replicas) -> {
        List<String> values =
            siblings.values().stream()
                .map(Content::value)
                .flatMap(Optional::stream)
                .map(Bytes::text)
                .toList();
        yield Response.of(
            values.isEmpty() ? 404 : 200,
            new ReadBody(
                key,
                values,
                StoreContext.text(key, siblings.context()),
                names(replicas),
                Optional.empty()));
      }
      case NotEnough(var key, var replicas, var needed, var copying) ->
          Response.error(
                  503,
                  "%d of the key's replicas responded, but this level needs %d%s. Retry, or use a lower level."
                      .formatted(
                          replicas.size(),
                          needed,
                          copying.isEmpty()
                              ? ""
                              : "; a replica on a new disk counts only after it has copied from all others"))
              .with("answered", names(replicas))
              .with("copying", names(copying));
      case Overloaded(var limit) -> overloaded(limit);
      case Refused(var reason) -> Response.error(400, reason);
    };
  }

  static Response written(PutReply reply) {
    return switch (reply) {
      case Written(var key, var dot, var replicas) ->
          Response.ok(new WriteBody(key, dot.toString(), names(replicas), Optional.empty()));
      case NotEnough(var key, var replicas, var needed, var none) ->
          Response.error(
                  504,
                  "%d of the key's replicas acknowledged the write, but this level needs %d. It may still become visible; read before you write again."
                      .formatted(replicas.size(), needed))
              .with("acknowledged", names(replicas));
      case Unknown(var key, var silent) ->
          Response.error(
              504,
              silent
                  + " did not respond. The write may still become visible; read before you write again.");
      case Overloaded(var limit) -> overloaded(limit);
      case Refused(var reason) -> Response.error(400, reason);
    };
  }

  private static List<String> names(List<NodeId> nodes) {
    return nodes.stream().map(NodeId::name).toList();
  }

  private static Response overloaded(int limit) {
    return Response.error(
        429,
        limit
            + " requests are already in flight on this node (troupe.store.max-requests). Nothing was done; retry later.");
  }
}
