package dev.troupe.management.api;

import dev.troupe.core.access.AccessRole;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * One HTTP endpoint of a node.
 *
 * <p>An endpoint other than a GET rejects the header {@code Idempotency-Key}, unless it declares
 * why a retry is safe: see {@link #keyed}, {@link #deduplicated}, {@link #idempotent} and {@link
 * #idempotentWith}.
 *
 * <p>If the node has tokens, a GET needs the role read and any other request the role write, unless
 * the endpoint is declared {@link #admin} or {@link #probe}.
 *
 * @param <D> the type of the object that handles it
 */
public final class Endpoint<D> {

  /** Handles a request without a body. */
  @FunctionalInterface
  public interface Handler<D> {
    /**
     * @throws BadRequest if the request is invalid
     */
    CompletionStage<Response> answer(D endpoints, RequestParams params);
  }

  /** Handles a request with a body. */
  @FunctionalInterface
  public interface BodyHandler<D, B> {
    /**
     * @throws BadRequest if the request is invalid
     */
    CompletionStage<Response> answer(D endpoints, RequestParams params, B body);
  }

  private interface Reader<D> {
    CompletionStage<Response> answer(D endpoints, RequestParams params, byte[] body);
  }

  private final String method;
  private final PathTemplate path;
  private final Optional<Class<?>> body;
  private final Class<?> reply;
  private final Reader<D> reader;
  private final IdempotencyKey key;
  private final AccessRole role;
  private final RenamedRoutes renames;

  private Endpoint(
      Class<?> reply,
      String method,
      PathTemplate path,
      Optional<Class<?>> body,
      Reader<D> reader,
      IdempotencyKey key,
      AccessRole role) {
    this.method = method;
    this.path = path;
    this.body = body;
    this.reply = reply;
    this.reader = reader;
    this.key = key;
    this.role = role;
    this.renames = new RenamedRoutes(method + " " + path.toString().replaceFirst("\\?.*", ""));
  }

  private Endpoint(
      Class<?> reply, String method, String path, Optional<Class<?>> body, Reader<D> reader) {
    this(
        reply,
        method,
        PathTemplate.parse(path),
        body,
        reader,
        method.equals("GET")
            ? new IdempotencyKey.NotNeeded()
            : new IdempotencyKey.Unsupported(
                "Omit the header, and check whether the request was applied before you retry it",
                Optional.empty()),
        method.equals("GET") ? AccessRole.READ : AccessRole.WRITE);
  }

  /** Declares that the endpoint is for operators, and needs the role admin. */
  public static <D> Endpoint<D> admin(Endpoint<D> endpoint) {
    return endpoint.with(AccessRole.ADMIN);
  }

  /** Declares a health probe or a static file, which needs no token. */
  public static <D> Endpoint<D> probe(Endpoint<D> endpoint) {
    return endpoint.with(AccessRole.NONE);
  }

  /**
   * Lets the header {@code Idempotency-Key} replace these fields of the body. The first field gets
   * the key, and any other, a sequence number, gets 1. The handler returns 422 if the key belongs
   * to a different request; a client that did not send the header gets 409 instead.
   */
  public static <D> Endpoint<D> keyed(Endpoint<D> endpoint, String... fields) {
    return endpoint.with(new IdempotencyKey.InBody(List.of(fields)));
  }

  /** Declares that the handler deduplicates by {@link RequestParams#idempotencyKey}. */
  public static <D> Endpoint<D> deduplicated(Endpoint<D> endpoint) {
    return endpoint.with(new IdempotencyKey.ForHandler(false));
  }

  /** Like {@link #deduplicated}, for an endpoint that accepted any header in an earlier release. */
  public static <D> Endpoint<D> deduplicatedByAnyText(Endpoint<D> endpoint) {
    return endpoint.with(new IdempotencyKey.ForHandler(true));
  }

  /** Declares that repeating a request does no harm. */
  public static <D> Endpoint<D> idempotent(Endpoint<D> endpoint) {
    return endpoint.with(new IdempotencyKey.NotNeeded());
  }

  /**
   * Declares that a query parameter makes a retry safe.
   *
   * @param remedy for a client that sends {@code Idempotency-Key} without that parameter
   */
  public static <D> Endpoint<D> idempotentWith(
      Endpoint<D> endpoint, String parameter, String remedy) {
    return endpoint.with(new IdempotencyKey.Unsupported(remedy, Optional.of(parameter)));
  }

  /**
   * Declares that a retry is applied again, with advice for a client that sends {@code
   * Idempotency-Key}.
   *
   * @param remedy what to do instead
   */
  public static <D> Endpoint<D> notIdempotent(Endpoint<D> endpoint, String remedy) {
    return endpoint.with(new IdempotencyKey.Unsupported(remedy, Optional.empty()));
  }

  private Endpoint<D> with(IdempotencyKey other) {
    return new Endpoint<>(reply, method, path, body, reader, other, role);
  }

  private Endpoint<D> with(AccessRole other) {
    return new Endpoint<>(reply, method, path, body, reader, key, other);
  }

  /**
   * Declares a GET endpoint.
   *
   * @param reply the type of a successful response's body, from which its schema is derived
   * @param path a template with {@code {name}} for path parameters, and an example of each query
   *     parameter: {@code /registers/{key}?read=local}. A {@code !} after an example documents that
   *     the handler requires the parameter
   */
  public static <D> Endpoint<D> get(Class<?> reply, String path, Handler<D> handler) {
    return of(reply, "GET", path, handler);
  }

  /** Declares a DELETE endpoint; see {@link #get}. */
  public static <D> Endpoint<D> delete(Class<?> reply, String path, Handler<D> handler) {
    return of(reply, "DELETE", path, handler);
  }

  /** Declares a POST endpoint without a body; see {@link #get}. */
  public static <D> Endpoint<D> post(Class<?> reply, String path, Handler<D> handler) {
    return of(reply, "POST", path, handler);
  }

  /** Declares a PUT endpoint without a body; see {@link #get}. */
  public static <D> Endpoint<D> put(Class<?> reply, String path, Handler<D> handler) {
    return of(reply, "PUT", path, handler);
  }

  /**
   * Declares a POST endpoint that takes a JSON object.
   *
   * @param path as in {@link #get}
   * @param body a record with the object's fields, all of which are required.
   *     {@code @JsonSetter(nulls = SET)} documents that a field may be null
   */
  public static <D, B extends Record> Endpoint<D> post(
      Class<?> reply, String path, Class<B> body, BodyHandler<D, B> handler) {
    return of(reply, "POST", path, body, handler);
  }

  /**
   * Declares a PUT endpoint that takes a JSON object; see {@link #post(Class, String, Class,
   * BodyHandler)}.
   */
  public static <D, B extends Record> Endpoint<D> put(
      Class<?> reply, String path, Class<B> body, BodyHandler<D, B> handler) {
    return of(reply, "PUT", path, body, handler);
  }

  private static <D> Endpoint<D> of(
      Class<?> reply, String method, String path, Handler<D> handler) {
    return new Endpoint<>(
        reply,
        method,
        path,
        Optional.empty(),
        (endpoints, params, unread) -> handler.answer(endpoints, params));
  }

  private static <D, B extends Record> Endpoint<D> of(
      Class<?> reply, String method, String path, Class<B> body, BodyHandler<D, B> handler) {
    return new Endpoint<>(
        reply,
        method,
        path,
        Optional.of(body),
        (endpoints, params, json) -> handler.answer(endpoints, params, Json.read(json, body)));
  }

  /** Declares a PUT endpoint whose body has one of several types, and a parser of its own. */
  public static <D, B> Endpoint<D> put(
      Class<?> reply,
      String path,
      Class<B> body,
      Function<byte[], B> parser,
      BodyHandler<D, B> handler) {
    return new Endpoint<>(
        reply,
        "PUT",
        path,
        Optional.of(body),
        (endpoints, params, json) -> handler.answer(endpoints, params, parser.apply(json)));
  }

  Class<?> reply() {
    return reply;
  }

  String method() {
    return method;
  }

  PathTemplate path() {
    return path;
  }

  Optional<Class<?>> body() {
    return body;
  }

  IdempotencyKey key() {
    return key;
  }

  /** Returns the least role that may call it. */
  public AccessRole role() {
    return role;
  }

  RenamedRoutes renames() {
    return renames;
  }

  /** Returns the path parameters by name, if the path matches. */
  Optional<Map<String, String>> match(Target target) {
    return path.match(renames.path(target.path()));
  }

  /** Returns whether {@code Idempotency-Key} stands for fields of the body. */
  boolean isKeyed() {
    return key instanceof IdempotencyKey.InBody;
  }

  /**
   * @param header the value of {@code Idempotency-Key}, if it was sent
   */
  CompletionStage<Response> answer(
      D endpoints, RequestParams params, byte[] json, Optional<String> header) {
    if (header.isEmpty()) {
      return reader.answer(endpoints, params, json).thenApply(Endpoint::withoutHeader);
    }
    return switch (key) {
      case IdempotencyKey.NotNeeded none -> reader.answer(endpoints, params, json);
      case IdempotencyKey.Unsupported(var remedy, var parameter) -> {
        if (parameter.flatMap(params::query).isEmpty()) {
          throw new BadRequest(
              "%s: this endpoint does not deduplicate by it, so nothing was done. %s"
                  .formatted(Endpoints.IDEMPOTENCY_KEY, remedy));
        }
        yield reader.answer(endpoints, params, json);
      }
      case IdempotencyKey.InBody(var fields) ->
          reader.answer(
              endpoints, params, Json.with(json, fields, IdempotencyKey.parse(header.get())));
      case IdempotencyKey.ForHandler handler ->
          reader.answer(
              endpoints,
              new RequestParams(params.parts(), params.query(), header.flatMap(handler::keyIn)),
              json);
    };
  }

  /** Only clients that sent the header get 422. */
  private static Response withoutHeader(Response answer) {
    return answer.status() == 422 ? new Response(409, answer.body()) : answer;
  }

  /** Returns a summary such as {@code PUT /registers/KEY?session=1&sequence=1 {"value"}}. */
  @Override
  public String toString() {
    return method + " " + path + body.map(type -> " " + Json.fields(type)).orElse("");
  }
}
