package dev.troupe.node.endpoints;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.troupe.consensus.replicatedlog.Forwarder;
import dev.troupe.consensus.replicatedlog.ReadPolicy;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Applied;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.OpenSession;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Propose;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Read;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Refused;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Reply;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Request;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.SessionOpened;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Value;
import dev.troupe.core.Bytes;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.ProtocolKey;
import dev.troupe.management.api.BadRequest;
import dev.troupe.management.api.Endpoint;
import dev.troupe.management.api.RequestParams;
import dev.troupe.management.api.Response;
import dev.troupe.management.endpoints.ActorClient;
import dev.troupe.node.registers.Register;
import dev.troupe.node.registers.Register.Command;
import dev.troupe.node.registers.Register.CompareAndSet;
import dev.troupe.node.registers.Register.Delete;
import dev.troupe.node.registers.Register.Fenced;
import dev.troupe.node.registers.Register.Put;
import dev.troupe.node.registers.RegisterCodec;
import dev.troupe.node.registers.Registers;
import dev.troupe.node.registers.RegistersSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * The endpoints that read and write registers. Any node of the group serves them, because its
 * forwarder finds the leader. Clients manage their own sessions, so the log's replies are passed
 * on.
 */
public final class RegisterEndpoints {

  record ValueBody(String key, String value, long index) {}

  record Changed(String key, long index) {}

  record SessionBody(long session) {}

  record NewValue(String value) {}

  /**
   * @param expect the expected value; null if the key must be absent
   */
  record Exchange(@JsonSetter(nulls = Nulls.SET) String expect, String value) {}

  private static final String USE_A_SESSION =
      "Open a session with POST /registers-sessions, and send the same session and sequence with every attempt";

  static final List<Endpoint<RegisterEndpoints>> ENDPOINTS =
      List.of(
          Endpoint.get(
              ValueBody.class,
              "/registers/{key}?read=linearizable|lease|bounded:500ms|local",
              (endpoints, params) -> endpoints.get(params.part("key"), params.query("read"))),
          Endpoint.idempotentWith(
              Endpoint.put(
                  Changed.class,
                  "/registers/{key}?session=1&sequence=1&token=1",
                  NewValue.class,
                  (endpoints, params, form) ->
                      endpoints.change(
                          params, new Put(params.part("key"), endpoints.value(form.value())))),
              "session",
              USE_A_SESSION),
          Endpoint.idempotentWith(
              Endpoint.post(
                  Changed.class,
                  "/registers/{key}/compare-and-set?session=1&sequence=2&token=1",
                  Exchange.class,
                  (endpoints, params, form) ->
                      endpoints.change(
                          params,
                          new CompareAndSet(
                              params.part("key"),
                              Optional.ofNullable(form.expect()),
                              endpoints.value(form.value())))),
              "session",
              USE_A_SESSION),
          Endpoint.idempotentWith(
              Endpoint.delete(
                  Changed.class,
                  "/registers/{key}?session=1&sequence=3&token=1",
                  (endpoints, params) -> endpoints.change(params, new Delete(params.part("key")))),
              "session",
              USE_A_SESSION),
          Endpoint.idempotent(
              Endpoint.post(
                  SessionBody.class,
                  "/registers-sessions",
                  (endpoints, params) ->
                      endpoints.told(
                          replyTo -> new OpenSession(0, replyTo), RegisterEndpoints::opened))));

  /** Lets the reply to the forwarder's own timeout arrive first. */
  private static final Duration GRACE = Duration.ofSeconds(1);

  private static final ProtocolKey<Request> FORWARDER = Forwarder.key(Registers.GROUP);
  private static final RegisterCodec FORM = new RegisterCodec();
  private static final Pattern BOUND = Pattern.compile("bounded:(\\d{1,9})(ms|s)");

  private final NodeContext node;
  private final ActorClient actors;
  private final RegistersSettings limits;

  /**
   * @param system this node's actor system
   */
  public RegisterEndpoints(ActorSystem<?> system, NodeContext node, RegistersSettings limits) {
    this.node = node;
    this.limits = limits;
    this.actors =
        new ActorClient(system, node, limits.timeout().plus(GRACE)).discover(FORWARDER, node.id());
  }

  private CompletionStage<Response> get(String key, Optional<String> read) {
    usable(limits.faultOfKey(key));
    var policy = policy(read.orElse("linearizable"));
    var query = new Bytes(FORM.bytes(new Register.Get(key)));
    return told(replyTo -> new Read(0, policy, query, replyTo), reply -> read(key, reply));
  }

  private CompletionStage<Response> change(RequestParams params, Command wanted) {
    usable(limits.faultOfKey(wanted.key()));
    var place = place(params);
    long token = params.number("token", 1, Long.MAX_VALUE, 0);
    var command = token == 0 ? wanted : new Fenced(token, wanted);
    var bytes = new Bytes(FORM.bytes(command));
    return told(
        replyTo -> new Propose(place.session(), place.sequence(), bytes, replyTo),
        reply -> changed(command.key(), reply));
  }

  /**
   * A command's position in a client session. A retry with the same position gets the first reply.
   */
  private record Place(long session, long sequence) {}

  private static Place place(RequestParams params) {
    return params.query("session").or(() -> params.query("sequence")).isEmpty()
        ? new Place(Propose.NO_SESSION, 0)
        : new Place(number("session", params), number("sequence", params));
  }

  private static long number(String name, RequestParams params) {
    return params
        .query(name)
        .filter(it -> it.matches("[1-9]\\d{0,17}"))
        .map(Long::parseLong)
        .orElseThrow(
            () ->
                new BadRequest(
                    "%s: a whole number from 1, not '%s'; send both session and sequence, or neither"
                        .formatted(name, params.query(name).orElse(""))));
  }

  private CompletionStage<Response> told(
      Function<ActorRef<Reply>, Request> request, Function<Reply, Response> answer) {
    return actors.ask(FORWARDER, node.id(), "the group of registers", request).thenApply(answer);
  }

  private String value(String value) {
    if (value == null) {
      throw new BadRequest("value: a string is required; use DELETE to delete the key");
    }
    usable(limits.faultOfValue(value));
    return value;
  }

  private static void usable(Optional<String> fault) {
    if (fault.isPresent()) {
      throw new BadRequest(fault.get());
    }
  }

  private static ReadPolicy policy(String read) {
    var bound = BOUND.matcher(read);
    if (bound.matches()) {
      long number = Long.parseLong(bound.group(1));
      return ReadPolicy.bounded(
          bound.group(2).equals("s") ? Duration.ofSeconds(number) : Duration.ofMillis(number));
    }
    return switch (read) {
      case "linearizable" -> ReadPolicy.LINEARIZABLE;
      case "lease" -> ReadPolicy.LEASE;
      case "local" -> ReadPolicy.LOCAL;
      default ->
          throw new BadRequest(
              "read: linearizable, lease, local or one like bounded:500ms, not '%s'"
                  .formatted(read));
    };
  }

  private static Response read(String key, Reply reply) {
    if (!(reply instanceof Value(long id, long index, var result))) {
      return GroupResponses.otherwise(reply);
    }
    return ((Register.Value) FORM.message(result.array()))
        .value()
        .map(value -> Response.ok(new ValueBody(key, value, index)))
        .orElseGet(
            () -> Response.of(404, "key", key, "index", index, "error", "there is no value"));
  }

  private static Response changed(String key, Reply reply) {
    if (reply instanceof Refused refused && refused.lasting() && !refused.conflict()) {
      return Response.error(400, refused.why());
    }
    if (!(reply instanceof Applied(long id, long index, var result))) {
      return GroupResponses.otherwise(reply);
    }
    return switch ((Register.Answer) FORM.message(result.array())) {
      case Register.Done done -> Response.ok(new Changed(key, index));
      case Register.Different(var present) -> {
        var body = Response.object("key", key);
        present.ifPresent(value -> body.put("value", value));
        body.put("index", index);
        body.put("error", "the value is not the expected one: nothing was changed");
        yield new Response(409, body);
      }
      case Register.Stale(long highest) ->
          Response.of(
              409,
              "key",
              key,
              "token",
              highest,
              "error",
              "stale fencing token: this key has already seen token %d, so nothing was changed"
                  .formatted(highest));
      case Register.Refused(String reason) -> Response.error(400, reason);
    };
  }

  private static Response opened(Reply reply) {
    return reply instanceof SessionOpened(long id, long session)
        ? Response.ok(new SessionBody(session))
        : GroupResponses.otherwise(reply);
  }
}
