package dev.troupe.node;

import com.typesafe.config.Config;
import dev.troupe.consensus.replicatedlog.ReplicatedLogSettings;
import dev.troupe.consensus.state.StateGroup;
import dev.troupe.coordination.Coordination;
import dev.troupe.coordination.CoordinationSettings;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.node.Roles.Starter;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * The role {@code coordination}: a member of the group of that name, and the node's way to it.
 *
 * @param group what its members agree on
 */
public record CoordinationRole(BiFunction<NodeContext, CoordinationSettings, StateGroup<?>> group)
    implements Roles.Role {

  /** As it should be. */
  public static final CoordinationRole STANDARD =
      new CoordinationRole((node, settings) -> Coordination.group(settings));

  /** Whether the group began, or begins, with this node. Any other asks those. */
  static boolean isVoter(NodeId id, Config config) {
    return ReplicatedLogSettings.from(config, Coordination.GROUP).founders().isVoter(id);
  }

  @Override
  public Starter prepare(NodeId id, Config config) {
    return prepare(id, config, (any, settings) -> true);
  }

  /**
   * The same for a node that may be none.
   *
   * @param isMember whether it is a member, or may become one
   */
  Starter prepare(NodeId id, Config config, BiPredicate<NodeId, Config> isMember) {
    var settings = CoordinationSettings.from(config);
    ReplicatedLogSettings.from(config, Coordination.GROUP);
    boolean hasMember = isMember.test(id, config);
    return (node, spawner) ->
        spawner.spawn(host(node, config, settings, hasMember), Coordination.GROUP);
  }

  private Behavior<Void> host(
      NodeContext node, Config config, CoordinationSettings settings, boolean hasMember) {
    return Behaviors.setup(
        context -> {
          Coordination.start(context, node, hasMember, config, group.apply(node, settings));
          return Behaviors.receive(Void.class)
              .onSignal(Terminated.class, ended -> Behaviors.stopped())
              .build();
        });
  }
}
