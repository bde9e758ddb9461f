package dev.troupe.node;

import com.typesafe.config.Config;
import dev.troupe.consensus.replicatedlog.ReplicatedLogSettings;
import dev.troupe.consensus.state.StateClient;
import dev.troupe.consensus.state.StateGroup;
import dev.troupe.coordination.Coordination;
import dev.troupe.coordination.CoordinationSettings;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.settings.Keys;
import dev.troupe.node.Roles.Starter;
import java.util.List;
import java.util.function.BiFunction;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * The role {@code coordination}: a member of the group of that name, and the node's client of it.
 * With an agreed ring, every store node has this role, so that it can take over a leaving node's
 * vote.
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
      StateGroup<?> definition = group.apply(node, settings);
      var client =
          ring.isEmpty()
              ? definition.create(node, log, true)
              : definition.createStandby(node, log, ring);
      spawner.spawn(host(node, config, client), Coordination.GROUP);
    };
  }

  private static Behavior<Void> host(
      NodeContext node, Config config, Behavior<StateClient.Message> client) {
    return Behaviors.setup(
        context -> {
          Coordination.start(context, node, true, config, client);
          return Behaviors.receive(Void.class)
              .onSignal(Terminated.class, ended -> Behaviors.stopped())
              .build();
        });
  }
}
