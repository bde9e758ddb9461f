package dev.troupe.node.http;

import dev.troupe.node.api.Response;
import dev.troupe.resilience.deadline.Deadline;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.server.Directives;
import org.apache.pekko.http.javadsl.server.Route;

/** Applies the deadline that a client sends as {@code grpc-timeout: 1500m}. */
final class ClientDeadline {

  private final ActorSystem<?> system;
  private final Duration longest;
  private final Route route;

  private ClientDeadline(ActorSystem<?> system, Route route) {
    this.system = system;
    this.longest = system.settings().config().getDuration(RequestTimeout.KEY);
    this.route = route;
  }

  /** Limits a route to the client's deadline, if that is shorter than the server's timeout. */
  static Route heeded(ActorSystem<?> system, Route route) {
    var deadline = new ClientDeadline(system, route);
    return Directives.optionalHeaderValueByName(
        Deadline.HEADER, header -> header.map(deadline::within).orElse(route));
  }

  private Route within(String header) {
    Duration left;
    try {
      left = Deadline.parse(system, header).left();
    } catch (IllegalArgumentException e) {
      return refused(Response.error(400, e.getMessage()));
    }
    if (left.isZero()) {
      return refused(
          Response.error(503, "%s has passed: nothing was done".formatted(Deadline.HEADER)));
    }
    return left.compareTo(longest) >= 0 ? route : Directives.withRequestTimeout(left, () -> route);
  }

  /** Drains the body, so that the connection can be reused. */
  private Route refused(Response answer) {
    return Directives.extractRequest(
        request -> {
          request.discardEntityBytes(system);
          return Directives.complete(Api.response(answer));
        });
  }
}
