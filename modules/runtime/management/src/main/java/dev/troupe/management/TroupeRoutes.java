package dev.troupe.management;

import com.typesafe.config.Config;
import dev.troupe.core.TroupeVersion;
import dev.troupe.core.access.AccessRole;
import dev.troupe.core.access.Tokens;
import dev.troupe.core.extension.Troupe;
import dev.troupe.core.live.LiveNode;
import dev.troupe.core.monitoring.Monitoring;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.settings.Keys;
import dev.troupe.core.settings.SettingsException;
import dev.troupe.core.trace.Trace;
import dev.troupe.management.api.Endpoint;
import dev.troupe.management.api.Endpoints;
import dev.troupe.management.http.EndpointServer;
import dev.troupe.management.http.IndexEndpoints;
import dev.troupe.management.http.MetricsEndpoint;
import dev.troupe.management.http.RouteAccess;
import dev.troupe.management.http.RouteAccess.Anonymous;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.http.javadsl.server.Directives;
import org.apache.pekko.http.javadsl.server.Route;
import org.apache.pekko.management.PekkoManagementSettings;
import org.apache.pekko.management.javadsl.ManagementRouteProvider;
import org.apache.pekko.management.javadsl.ManagementRouteProviderSettings;
import org.apiguardian.api.API;

/** Serves the endpoint table under {@code /troupe}. {@code reference.conf} registers it. */
@API(status = API.Status.INTERNAL)
public final class TroupeRoutes implements ManagementRouteProvider {

  private final ActorSystem<?> system;
  private final Endpoints table;

  /** Called by Pekko Management. */
  public TroupeRoutes(ExtendedActorSystem classic) {
    system = Adapter.toTyped(classic);
    Config config = new Keys(system.settings().config()).config();
    NodeContext node = node();
    List<NodeId> replicas =
        system.address().hasLocalScope()
            ? List.of(node.id())
            : config.getStringList("troupe.store.nodes").stream().map(NodeId::new).toList();
    var extensions =
        ExtensionEndpoints.from(config, replicas).table(system, node, Optional.empty());
    table =
        SystemEndpoints.addTo(extensions, system, true)
            .with(MetricsEndpoint.ENDPOINTS, new MetricsEndpoint(Monitoring.get(system).meters()))
            .with(
                IndexEndpoints.ENDPOINTS,
                new IndexEndpoints(node.id(), TroupeVersion.NUMBER, this::declared, "/troupe"));
  }

  /** An application that only uses the journal needs no valid {@code troupe.node-name}. */
  private NodeContext node() {
    try {
      return Troupe.get(system).node();
    } catch (SettingsException e) {
      return LiveNode.of(new NodeId("unnamed"), system, Trace.none());
    }
  }

  private List<Endpoint<?>> declared() {
    return table.declared();
  }

  @Override
  public Route routes(ManagementRouteProviderSettings settings) {
    var access = access(system.settings().config(), settings.readOnly());
    if (!access.tokens().isEmpty()
        && access.anonymous() == Anonymous.STATUS
        && settings.httpsConnectionContext().isEmpty()) {
      system
          .log()
          .warn(
              "Pekko Management listens beyond loopback without TLS, so the tokens of troupe.management can be read on the network. Set troupe.management.tls = on with auto-start, start it with withHttpsConnectionContext, or reach it only through an encrypted tunnel");
    }
    system.log().info("The live page is at {}/troupe/live", settings.selfBaseUri());
    var server = new EndpointServer(system, table, access);
    return Directives.pathPrefix(
        "troupe", () -> Directives.extractUnmatchedPath(path -> serve(server, path)));
  }

  private static Route serve(EndpointServer server, String path) {
    if (!path.startsWith("/")) {
      return Directives.reject(); // another provider's path, such as /troupes
    }
    return Directives.extractRequest(
        request -> {
          // The journal's routes have always ignored a query, such as a probe's cache buster.
          String query =
              request
                  .getUri()
                  .rawQueryString()
                  .filter(any -> !path.startsWith("/journal"))
                  .map(it -> "?" + it)
                  .orElse("");
          return Directives.completeWithFuture(
              server.answer(request, path + query).toCompletableFuture());
        });
  }

  /**
   * @param readOnly Pekko Management's {@code route-providers-read-only}
   */
  static RouteAccess access(Config config, boolean readOnly) {
    var tokens =
        Tokens.from(
            new Keys(config).config(),
            "troupe.management",
            AccessRole.READ,
            AccessRole.WRITE,
            AccessRole.ADMIN);
    String host = new PekkoManagementSettings(config).getHttpEffectiveBindHostname();
    var local = readOnly ? Anonymous.LOCAL_READS : Anonymous.LOCAL_CHANGES;
    boolean servesData = config.getBoolean("troupe.management.application-data");
    return new RouteAccess(tokens, isLoopback(host) ? local : Anonymous.STATUS, servesData);
  }

  private static boolean isLoopback(String host) {
    try {
      return InetAddress.getByName(host).isLoopbackAddress();
    } catch (UnknownHostException e) {
      return false;
    }
  }
}
