package dev.troupe.demos.mailing;

import com.typesafe.config.Config;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Command;
import dev.troupe.consensus.replicatedlog.ReplicatedLogSettings;
import dev.troupe.consensus.replicatedlog.Replicator;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.settings.Keys;
import dev.troupe.node.Roles;
import dev.troupe.node.Roles.Starter;
import dev.troupe.node.mailing.Mailing;
import dev.troupe.node.mailing.MailingActor;
import dev.troupe.node.mailing.NextCustomer;
import java.time.Duration;
import java.util.function.BiFunction;
import org.apache.pekko.actor.typed.Behavior;

/**
 * The role {@code mailer}: a member of the group {@code mailing}, which sends the nightly mail
 * while it leads.
 *
 * @param member creates a node's member of the group
 */
public record MailerRole(BiFunction<NodeContext, ReplicatedLogSettings, Behavior<Command>> member)
    implements Roles.Role {

  /** Creates the real Raft member. */
  public static Behavior<Command> raftMember(NodeContext node, ReplicatedLogSettings settings) {
    return Replicator.create(node, Mailing.GROUP, NextCustomer::new, settings);
  }

  @Override
  public Starter prepare(NodeId id, Config config) {
    var settings = ReplicatedLogSettings.from(config, Mailing.GROUP);
    Duration pace = new Keys(config).duration("troupe.mailing.pace", Duration.ofMillis(1));
    return (node, spawner) -> {
      var group = spawner.spawn(member.apply(node, settings), Mailing.GROUP);
      spawner.spawn(MailingActor.create(node, pace, group), "round");
    };
  }
}
