package dev.troupe.node;

import com.typesafe.config.Config;
import dev.troupe.consensus.replicatedlog.ReplicatedLogSettings;
import dev.troupe.consensus.state.StateGroup;
import dev.troupe.coordination.Coordination;
import dev.troupe.coordination.CoordinationSettings;
import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.settings.Keys;
import dev.troupe.node.Roles.Starter;
import java.util.List;
import java.util.function.BiFunction;

/**
 * The role {@code coordination}: {@link CoordinationService}, with a member of its group. With an
 * agreed ring, every store node has this role, so that it can take over a leaving node's vote.
 *
 * @param group creates the group's definition
 */
public record CoordinationRole(BiFunction<NodeContext, CoordinationSettings, StateGroup<?>> group)
    implements Roles.Role {

  /** The role with the real state machine. */
  public static final CoordinationRole STANDARD =
      new CoordinationRole((node, settings) -> Coordination.group(settings));

  @Override
  public Starter prepare(NodeId id, Config config) {
    var settings = CoordinationSettings.from(config);
    var log = ReplicatedLogSettings.from(config, Coordination.GROUP);
    List<NodeId> ring =
        StoreRole.isAgreed(config)
            ? new Keys(config).texts("troupe.store.nodes").stream().map(NodeId::new).toList()
            : List.of();
    return (node, spawner) -> {
      if (equals(STANDARD) && ring.isEmpty()) {
        spawner.start(CoordinationService::get);
        return;
      }
      // A twin has another state machine, and the members of an agreed ring change by themselves.
      StateGroup<?> definition = group.apply(node, settings);
      var client =
          ring.isEmpty()
              ? definition.create(node, log, true)
              : definition.createStandby(node, log, ring);
      spawner.replacing("group-coordination", client).start(CoordinationService::get);
    };
  }
}
