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
 * The role {@code coordination}: a member of the group of that name, and the node's client of it.
 *
 * @param group creates the group's state machine
 */
public record CoordinationRole(BiFunction<NodeContext, CoordinationSettings, StateGroup<?>> group)
    implements Roles.Role {

  /** The role with the real state machine. */
  public static final CoordinationRole STANDARD =
      new CoordinationRole((node, settings) -> Coordination.group(settings));

  /**
   * Returns whether this node is one of the group's initial voters. Other nodes are only clients.
   */
  static boolean isVoter(NodeId id, Config config) {
    return ReplicatedLogSettings.from(config, Coordination.GROUP).founders().isVoter(id);
  }

  @Override
  public Starter prepare(NodeId id, Config config) {
    return prepare(id, config, (any, settings) -> true);
  }

  /**
   * Prepares the role for a node that may be only a client.
   *
   * @param isMember whether the node is a member, or may become one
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
