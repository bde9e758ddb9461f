package dev.troupe.simulation.pekko.substitutes;

import dev.troupe.simulation.pekko.Incarnation;
import dev.troupe.simulation.pekko.ManagementConfig;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.function.Consumer;
import org.apache.pekko.actor.AbstractExtensionId;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Extension;
import org.apache.pekko.dispatch.Futures;
import org.apache.pekko.event.LoggingAdapter;
import org.apache.pekko.http.scaladsl.Http;
import org.apache.pekko.http.scaladsl.HttpExt;
import org.apache.pekko.http.scaladsl.HttpsConnectionContext;
import org.apache.pekko.http.scaladsl.ServerBuilder;
import org.apache.pekko.http.scaladsl.model.HttpRequest;
import org.apache.pekko.http.scaladsl.model.HttpResponse;
import org.apache.pekko.http.scaladsl.settings.ConnectionPoolSettings;
import org.apiguardian.api.API;
import scala.Function1;
import scala.concurrent.ExecutionContext;
import scala.concurrent.Future;
import scala.concurrent.Promise;
import scala.runtime.BoxedUnit;
import scala.util.Failure;
import scala.util.Try;

/**
 * Carries the HTTP requests of Pekko Management over the simulated network, so that its routes and
 * Cluster Bootstrap's probes and join decision are Pekko's own code. {@code EscapeSites} redirects
 * Management's calls here; outside a simulation they go to Pekko HTTP.
 */
@API(status = API.Status.INTERNAL)
public final class ManagementHttp implements Extension {

  private static final AbstractExtensionId<ManagementHttp> ID =
      new AbstractExtensionId<>() {
        @Override
        public ManagementHttp createExtension(ExtendedActorSystem system) {
          return new ManagementHttp();
        }
      };

  private Function1<HttpRequest, Future<HttpResponse>> routes; // null while the port is closed

  private ManagementHttp() {}

  /** Opens the node's management port. */
  public static Future<Http.ServerBinding> bind(
      ServerBuilder real, Function1<HttpRequest, Future<HttpResponse>> routes) {
    Incarnation node = Incarnation.running();
    if (node == null) {
      return real.bind(routes);
    }
    ManagementHttp server = ID.get(node.classic());
    server.routes = routes;
    return Future.successful(
        new Http.ServerBinding(
            InetSocketAddress.createUnresolved(node.host(), ManagementConfig.PORT),
            () -> server.close(BoxedUnit.UNIT),
            deadline -> server.close(Http.HttpServerTerminated$.MODULE$)));
  }

  private <T> Future<T> close(T result) {
    routes = null;
    return Future.successful(result);
  }

  /** Sends a request. If it or its response is lost, the caller's own timeout applies. */
  public static Future<HttpResponse> singleRequest(
      HttpExt real,
      HttpRequest request,
      HttpsConnectionContext https,
      ConnectionPoolSettings pool,
      LoggingAdapter log) {
    Incarnation client = Incarnation.running();
    if (client == null) {
      return real.singleRequest(request, https, pool, log);
    }
    Promise<HttpResponse> response = Futures.promise();
    String host = request.uri().authority().host().address();
    send(client, host, "HttpRequest", server -> serve(server, request, client, response));
    return response.future();
  }

  private static void serve(
      Incarnation server, HttpRequest request, Incarnation client, Promise<HttpResponse> response) {
    var routes = ID.get(server.classic()).routes;
    Consumer<Try<HttpResponse>> reply =
        result ->
            send(
                server,
                client.host(),
                "HttpResponse",
                receiver -> {
                  if (receiver == client) { // a connection does not survive a restart
                    response.tryComplete(result);
                  }
                });
    if (routes == null) {
      reply.accept(new Failure<>(new ConnectException("Connection refused: " + server.host())));
    } else {
      routes
          .apply(request)
          .onComplete(
              result -> {
                reply.accept(result);
                return BoxedUnit.UNIT;
              },
              ExecutionContext.parasitic$.MODULE$);
    }
  }

  private static void send(
      Incarnation from, String host, String what, Consumer<Incarnation> arrival) {
    if (from.alive()) {
      from.sendPacket(host, what, arrival);
    }
  }

  /** Keeps every simulated node from loading the JVM's trust store. */
  public static HttpsConnectionContext https(HttpExt real) {
    return Incarnation.running() == null ? real.defaultClientHttpsContext() : null;
  }

  /** Returns the time by which Cluster Bootstrap measures its stable margin. */
  public static LocalDateTime now() {
    Incarnation node = Incarnation.running();
    return node == null
        ? LocalDateTime.now()
        : LocalDateTime.ofInstant(Instant.ofEpochMilli(node.wallMillis()), ZoneOffset.UTC);
  }
}
