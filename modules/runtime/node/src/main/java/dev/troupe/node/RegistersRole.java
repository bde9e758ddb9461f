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
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;

/**
 * The role {@code registers}: a member of the registers group, and the forwarder through which this
 * node's clients reach it. The initial voters, and later the log, define the membership. A node
 * that is in neither waits to be added.
 *
 * @param member creates the member
 * @param forwarder creates the forwarder, given the member
 */
public record RegistersRole(
    Function<Parts, Behavior<Command>> member,
    BiFunction<Parts, ActorRef<Command>, Behavior<Request>> forwarder)
    implements Roles.Role {

  /** The role with the production actors. */
  public static final RegistersRole STANDARD =
      new RegistersRole(parts -> parts.member(parts.log()), Parts::forwarder);

  /** Everything that the actors are created from. */
  public record Parts(NodeContext node, ReplicatedLogSettings log, RegistersSettings limits) {

    /** Creates the production member, with these settings. */
    public Behavior<Command> member(ReplicatedLogSettings settings) {
      return Replicator.create(node, Registers.GROUP, () -> Registers.machine(limits), settings);
    }

    /** Creates the production forwarder. */
    public Behavior<Request> forwarder(ActorRef<Command> member) {
      return Forwarder.create(node, Registers.GROUP, member, limits.timeout());
    }
  }

  @Override
  public Starter prepare(NodeId id, Config config) {
    var limits = RegistersSettings.from(config);
    var log = ReplicatedLogSettings.from(config, Registers.GROUP).withLimits(limits.limits());
    return (node, spawner) -> {
      var parts = new Parts(node, log, limits);
      var own = spawner.spawn(member.apply(parts), Registers.GROUP);
      spawner.spawn(forwarder.apply(parts, own), Registers.GROUP + "-forwarder");
    };
  }
}
