package dev.troupe.node.endpoints;

import static dev.troupe.node.endpoints.EndpointGroup.small;

import dev.troupe.core.node.NodeContext;
import dev.troupe.management.api.Endpoint;
import dev.troupe.management.api.Endpoints;
import dev.troupe.management.api.Endpoints.BodyLimit;
import dev.troupe.management.application.SagaEndpoints;
import dev.troupe.management.endpoints.CoordinationEndpoints;
import dev.troupe.management.endpoints.HintEndpoints;
import dev.troupe.management.endpoints.OutboxEndpoints;
import dev.troupe.management.endpoints.RepairEndpoints;
import dev.troupe.management.endpoints.StoreEndpoints;
import dev.troupe.node.Application;
import dev.troupe.node.registers.RegistersSettings;
import dev.troupe.replication.store.StoreSettings;
import java.util.List;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;

/** The list of all endpoint handlers of a node, shared by real and simulated nodes. */
public final class NodeEndpoints {

  private static final List<EndpointGroup<?>> OWN =
      List.of(
          small(PeerEndpoints.ENDPOINTS, PeerEndpoints::new),
          small(GossipEndpoints.ENDPOINTS, GossipEndpoints::new),
          new EndpointGroup<>(
              StoreEndpoints.ENDPOINTS,
              it -> it.store().map(NodeEndpoints::limit).orElse(BodyLimit.SMALL),
              (system, node, it) ->
                  new StoreEndpoints(system, node, it.store().map(StoreSettings::patience))),
          small(
              HintEndpoints.ENDPOINTS,
              (system, node, it) -> new HintEndpoints(system, node, it.storeNodes())),
          small(
              RepairEndpoints.ENDPOINTS,
              (system, node, it) ->
                  new RepairEndpoints(system, node, it.storeNodes().contains(node.id()))),
          small(RingEndpoints.ENDPOINTS, RingEndpoints::new),
          new EndpointGroup<>(
              RegisterEndpoints.ENDPOINTS,
              it -> limit(it.registers()),
              (system, node, it) -> new RegisterEndpoints(system, node, it.registers())),
          new EndpointGroup<>(
              DecreeEndpoints.ENDPOINTS,
              it -> DecreeEndpoints.LIMIT,
              (system, node, it) -> new DecreeEndpoints(system, node, it.paxos())),
          new EndpointGroup<>(
              CoordinationEndpoints.ENDPOINTS,
              it -> CoordinationEndpoints.LIMIT,
              (system, node, it) ->
                  new CoordinationEndpoints(
                      system, node, it.coordination().patience(), it.ringChanges())),
          small(SagaEndpoints.ENDPOINTS, NodeEndpoints::sagas),
          small(OutboxEndpoints.ENDPOINTS, (system, node, it) -> new OutboxEndpoints(system)),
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
    var endpoints = Endpoints.none();
    for (EndpointGroup<?> group : all().toList()) {
      endpoints = group.addTo(endpoints, system, node, settings);
    }
    return endpoints;
  }

  /** Returns the declarations of those endpoints. */
  public static Stream<Endpoint<?>> declared() {
    return all().flatMap(group -> group.endpoints().stream());
  }

  private static BodyLimit limit(StoreSettings store) {
    return limit(store.maxValueBytes(), 1, "troupe.store.max-value-bytes");
  }

  private static BodyLimit limit(RegistersSettings registers) {
    return limit(registers.maxValueBytes(), 2, "troupe.registers.max-value-bytes");
  }

  private static BodyLimit limit(int bytes, int values, String key) {
    return BodyLimit.ofTexts(
        (long) values * bytes, "a value has at most %d bytes in UTF-8 (%s)".formatted(bytes, key));
  }

  private static SagaEndpoints sagas(
      ActorSystem<?> system, NodeContext node, EndpointSettings settings) {
    var owners =
        Application.installed().stream().flatMap(it -> it.sagaOwners(settings.config()).stream());
    return new SagaEndpoints(system, node, owners.findFirst());
  }
}
