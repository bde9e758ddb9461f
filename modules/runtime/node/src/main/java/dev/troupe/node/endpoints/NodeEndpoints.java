package dev.troupe.node.endpoints;

import static dev.troupe.node.endpoints.EndpointGroup.small;

import dev.troupe.core.node.NodeContext;
import dev.troupe.management.ExtensionEndpoints;
import dev.troupe.management.api.Endpoint;
import dev.troupe.management.api.Endpoints;
import dev.troupe.management.api.Endpoints.BodyLimit;
import dev.troupe.node.Application;
import java.util.List;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;

/** The list of all endpoint handlers of a node, shared by real and simulated nodes. */
public final class NodeEndpoints {

  private static final List<EndpointGroup<?>> OWN =
      List.of(
          small(PeerEndpoints.ENDPOINTS, PeerEndpoints::new),
          small(GossipEndpoints.ENDPOINTS, GossipEndpoints::new),
          small(RingEndpoints.ENDPOINTS, RingEndpoints::new),
          new EndpointGroup<>(
              RegisterEndpoints.ENDPOINTS,
              it ->
                  BodyLimit.ofValues(
                      2, it.registers().maxValueBytes(), "troupe.registers.max-value-bytes"),
              (system, node, it) -> new RegisterEndpoints(system, node, it.registers())),
          new EndpointGroup<>(
              DecreeEndpoints.ENDPOINTS,
              it -> DecreeEndpoints.LIMIT,
              (system, node, it) -> new DecreeEndpoints(system, node, it.paxos())),
          small(
              GroupEndpoints.ENDPOINTS,
              (system, node, it) ->
                  new GroupEndpoints(system, node, List.copyOf(it.groups().keySet()))));

  private NodeEndpoints() {}

  private static Stream<EndpointGroup<?>> all() {
    return Stream.concat(
        OWN.stream(), Application.installed().stream().flatMap(it -> it.endpoints().stream()));
  }

  /** Returns all endpoints of a node, except those about its Pekko cluster. */
  public static Endpoints of(ActorSystem<?> system, NodeContext node, EndpointSettings settings) {
    var sagaOwners =
        Application.installed().stream().flatMap(it -> it.sagaOwners(settings.config()).stream());
    var endpoints = settings.extensions().table(system, node, sagaOwners.findFirst());
    for (EndpointGroup<?> group : all().toList()) {
      endpoints = group.addTo(endpoints, system, node, settings);
    }
    return endpoints;
  }

  /** Returns the declarations of those endpoints. */
  public static Stream<Endpoint<?>> declared() {
    return Stream.concat(
        ExtensionEndpoints.declared(), all().flatMap(group -> group.endpoints().stream()));
  }
}
