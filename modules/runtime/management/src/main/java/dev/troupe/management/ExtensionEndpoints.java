package dev.troupe.management;

import com.typesafe.config.Config;
import dev.troupe.coordination.CoordinationSettings;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.settings.Keys;
import dev.troupe.management.api.Endpoint;
import dev.troupe.management.api.Endpoints;
import dev.troupe.management.api.Endpoints.BodyLimit;
import dev.troupe.management.application.Orchestrators;
import dev.troupe.management.application.SagaEndpoints;
import dev.troupe.management.endpoints.CoordinationEndpoints;
import dev.troupe.management.endpoints.HintEndpoints;
import dev.troupe.management.endpoints.OutboxEndpoints;
import dev.troupe.management.endpoints.RepairEndpoints;
import dev.troupe.management.endpoints.StoreEndpoints;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/**
 * The endpoints for the store, coordination, sagas and outboxes, which a node and an application
 * both serve.
 *
 * @param replicas the nodes of the store; empty if there is none
 * @param ringChanges whether the store keeps its ring among the keys
 */
@API(status = API.Status.INTERNAL)
public record ExtensionEndpoints(
    List<NodeId> replicas,
    Duration storeTimeout,
    BodyLimit valueLimit,
    boolean ringChanges,
    Duration coordinationTimeout) {
  /**
   * @throws dev.troupe.core.settings.SettingsException if a value is invalid; it names the key
   */
  public static ExtensionEndpoints from(Config config, List<NodeId> replicas) {
    var keys = new Keys(config);
    String limit = "troupe.store.max-value-bytes";
    return new ExtensionEndpoints(
        replicas,
        keys.duration("troupe.store.timeout", Duration.ofMillis(1)),
        BodyLimit.ofValues(1, keys.integer(limit, 1, 100_000_000), limit),
        keys.choice("troupe.store.ring", "fixed", "agreed").equals("agreed"),
        CoordinationSettings.from(config).timeout());
  }

  public static Stream<Endpoint<?>> declared() {
    return Stream.of(
            StoreEndpoints.ENDPOINTS,
            HintEndpoints.ENDPOINTS,
            RepairEndpoints.ENDPOINTS,
            CoordinationEndpoints.ENDPOINTS,
            SagaEndpoints.ENDPOINTS,
            OutboxEndpoints.ENDPOINTS)
        .flatMap(List::stream);
  }

  /**
   * @param sagaOwners the nodes that run orchestrators without the extension
   */
  public Endpoints table(
      ActorSystem<?> system, NodeContext node, Optional<Orchestrators.Owners> sagaOwners) {
    var timeout = replicas.stream().findAny().map(any -> storeTimeout);
    boolean isReplica = replicas.contains(node.id());
    return Endpoints.none()
        .with(StoreEndpoints.ENDPOINTS, new StoreEndpoints(system, node, timeout), valueLimit)
        .with(HintEndpoints.ENDPOINTS, new HintEndpoints(system, node, replicas))
        .with(RepairEndpoints.ENDPOINTS, new RepairEndpoints(system, node, isReplica))
        .with(
            CoordinationEndpoints.ENDPOINTS,
            new CoordinationEndpoints(system, node, coordinationTimeout, ringChanges),
            CoordinationEndpoints.LIMIT)
        .with(
            SagaEndpoints.ENDPOINTS,
            new SagaEndpoints(system, node, sagaOwners),
            SagaEndpoints.LIMIT)
        .with(OutboxEndpoints.ENDPOINTS, new OutboxEndpoints(system));
  }
}
