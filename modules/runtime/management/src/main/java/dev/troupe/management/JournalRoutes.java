package dev.troupe.management;

import static dev.troupe.core.access.AccessRole.ADMIN;
import static dev.troupe.core.access.AccessRole.READ;
import static org.apache.pekko.http.javadsl.server.Directives.complete;
import static org.apache.pekko.http.javadsl.server.Directives.completeWithFuture;
import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.entity;
import static org.apache.pekko.http.javadsl.server.Directives.extractRequest;
import static org.apache.pekko.http.javadsl.server.Directives.get;
import static org.apache.pekko.http.javadsl.server.Directives.path;
import static org.apache.pekko.http.javadsl.server.Directives.pathEnd;
import static org.apache.pekko.http.javadsl.server.Directives.pathPrefix;
import static org.apache.pekko.http.javadsl.server.Directives.put;
import static org.apache.pekko.http.javadsl.server.Directives.withSizeLimit;
import static org.apache.pekko.http.javadsl.server.PathMatchers.segment;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.cfg.EnumFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import dev.troupe.clusterjournal.JournalAdmin;
import dev.troupe.core.access.AccessRole;
import dev.troupe.core.access.Tokens.Denial;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.UnavailableException;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.http.javadsl.server.Route;
import org.apache.pekko.http.javadsl.unmarshalling.Unmarshaller;
import org.apache.pekko.management.javadsl.ManagementRouteProvider;
import org.apache.pekko.management.javadsl.ManagementRouteProviderSettings;
import org.apiguardian.api.API;

/** The routes under {@code /troupe/journal}, which {@code reference.conf} registers. */
@API(status = API.Status.INTERNAL)
public final class JournalRoutes implements ManagementRouteProvider {

  private static final long MAX_BODY_BYTES = 64 * 1024;

  private static final ObjectMapper JSON =
      JsonMapper.builder()
          .addModule(new Jdk8Module())
          .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
          .defaultPropertyInclusion(
              JsonInclude.Value.construct(
                  JsonInclude.Include.NON_ABSENT, JsonInclude.Include.NON_ABSENT))
          .enable(EnumFeature.WRITE_ENUMS_TO_LOWERCASE)
          // A missing, null or empty dry_run must not count as false.
          .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
          .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
          .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
          .defaultSetterInfo(JsonSetter.Value.construct(Nulls.FAIL, Nulls.FAIL))
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .build();

  private final ExtendedActorSystem system;
  private final Operations operations = new Operations();

  /** Called by Pekko Management. */
  public JournalRoutes(ExtendedActorSystem system) {
    this.system = system;
  }

  @Override
  public Route routes(ManagementRouteProviderSettings settings) {
    var access = RouteAccess.from(system.settings().config(), settings.readOnly());
    if (!access.tokens().isEmpty()
        && !access.loopback()
        && settings.httpsConnectionContext().isEmpty()) {
      system
          .log()
          .warning(
              "Pekko Management listens beyond loopback without TLS, so the tokens of troupe.management can be read on the network. Start it with withHttpsConnectionContext, or reach it only through an encrypted tunnel");
    }
    Route status = get(() -> as(access, READ, JournalRoutes::status));
    Route list = get(() -> as(access, READ, admin -> complete(json(200, operations.all()))));
    Function<String, Route> operation =
        id ->
            concat(
                get(() -> as(access, READ, admin -> complete(find(id)))),
                put(() -> as(access, ADMIN, admin -> start(admin, id))));
    return pathPrefix(
        segment("troupe").slash("journal"),
        () ->
            concat(
                pathEnd(() -> status),
                path("operations", () -> list),
                path(segment("operations").slash(segment()), operation)));
  }

  private Route as(RouteAccess access, AccessRole role, Function<JournalAdmin, Route> inner) {
    return extractRequest(
        request -> {
          Optional<HttpResponse> denied = access.check(request, role).map(JournalRoutes::denied);
          Optional<JournalAdmin> admin = JournalHealthCheck.adminOf(system);
          if (denied.isEmpty() && admin.isPresent()) {
            return inner.apply(admin.get());
          }
          request.discardEntityBytes(system);
          String unused =
              "this node does not use the cluster journal: troupe.cluster-journal.nodes is empty";
          return complete(denied.orElseGet(() -> error(404, unused)));
        });
  }

  private static Route status(JournalAdmin admin) {
    return completeWithFuture(
        admin
            .status()
            .thenCombine(admin.notices(), StatusBody::new)
            .thenApply(status -> json(200, status)));
  }

  private HttpResponse find(String id) {
    String unknown =
        "this node does not know the operation: it was started on another node, this node has restarted, or %d newer ones have replaced it"
            .formatted(Operations.MAX_KEPT);
    return operations.find(id).map(it -> json(200, it)).orElseGet(() -> error(404, unknown));
  }

  private Route start(JournalAdmin admin, String id) {
    return withSizeLimit(
        MAX_BODY_BYTES,
        () -> entity(Unmarshaller.entityToString(), body -> complete(start(admin, id, body))));
  }

  private HttpResponse start(JournalAdmin admin, String id, String body) {
    if (!id.matches("[\\w-]{1,64}")) {
      return error(400, "the id of an operation has 1 to 64 letters, digits, '-' or '_'");
    }
    try {
      Request request = JSON.readValue(body, Request.class);
      return request == null
          ? error(400, "the body: an object with a type, not null")
          : json(202, operations.start(id, request, () -> request.start(admin)));
    } catch (JsonProcessingException e) {
      return error(400, "the body: " + e.getOriginalMessage());
    } catch (RejectedException e) {
      return error(409, e.getMessage());
    } catch (UnavailableException e) {
      return error(429, e.getMessage());
    }
  }

  private static HttpResponse denied(Denial denial) {
    return error(denial.status(), denial.message())
        .addHeader(RawHeader.create("WWW-Authenticate", denial.challenge()));
  }

  private static HttpResponse error(int status, String message) {
    return json(status, Map.of("error", message));
  }

  private static HttpResponse json(int status, Object body) {
    return HttpResponse.create()
        .withStatus(status)
        .withEntity(ContentTypes.APPLICATION_JSON, JSON.valueToTree(body).toString());
  }
}
