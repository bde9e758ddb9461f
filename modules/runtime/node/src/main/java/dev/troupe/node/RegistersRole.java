package dev.troupe.node;

import com.typesafe.config.Config;
import dev.troupe.consensus.replicatedlog.Forwarder;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Command;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Request;
import dev.troupe.consensus.replicatedlog.ReplicatedLogSettings;
import dev.troupe.consensus.replicatedlog.Replicator;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.node.Roles.Starter;
import dev.troupe.node.registers.Registers;
import dev.troupe.node.registers.RegistersSettings;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;

/**
 * The role {@code registers}: a member of the registers group, and the forwarder through which this
 * node's clients reach it. The initial voters, and later the log, define the membership. A node
 * that is in neither waits to be added.
 *
 * @param bodies creates the two actors
 */
public record RegistersRole(Bodies bodies) implements Roles.Role {

  /** Creates the actors of this role. */
  public interface Bodies {

    default Behavior<Command> member(
        NodeContext node, ReplicatedLogSettings log, RegistersSettings limits) {
      return Replicator.create(node, Registers.GROUP, () -> Registers.machine(limits), log);
    }

    default Behavior<Request> forwarder(
        NodeContext node,
        ActorRef<Command> member,
        ReplicatedLogSettings log,
        RegistersSettings limits) {
      return Forwarder.create(node, Registers.GROUP, member, limits.patience());
    }
  }

  /** The production actors. */
  public static final Bodies STANDARD = new Bodies() {};

  @Override
  public Starter prepare(NodeId id, Config config) {
    var limits = RegistersSettings.from(config);
    var log = ReplicatedLogSettings.from(config, Registers.GROUP).withLimits(limits.limits());
    return (node, spawner) -> {
      var member = spawner.spawn(bodies.member(node, log, limits), Registers.GROUP);
      spawner.spawn(bodies.forwarder(node, member, log, limits), Registers.GROUP + "-forwarder");
    };
  }
}
