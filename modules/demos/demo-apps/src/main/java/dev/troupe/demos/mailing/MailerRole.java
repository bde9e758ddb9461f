package dev.troupe.demos.mailing;

import com.typesafe.config.Config;
import dev.troupe.consensus.replicatedlog.ReplicatedLog;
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
import org.apache.pekko.actor.typed.Behavior;

/**
 * The role {@code mailer}: a member of the group {@code mailing}, which sends the nightly mail
 * while it leads.
 */
public record MailerRole(Member member) implements Roles.Role {

  /** Creates a node's member of the group. */
  @FunctionalInterface
  public interface Member {
    Behavior<ReplicatedLog.Command> create(NodeContext node, ReplicatedLogSettings settings);
  }

  /** The real Raft member. */
  public static final Member STANDARD =
      (node, settings) -> Replicator.create(node, Mailing.GROUP, NextCustomer::new, settings);

  @Override
  public Starter prepare(NodeId id, Config config) {
    var settings = ReplicatedLogSettings.from(config, Mailing.GROUP);
    Duration pace = new Keys(config).duration("troupe.mailing.pace", Duration.ofMillis(1));
    return (node, spawner) -> {
      var group = spawner.spawn(member.create(node, settings), Mailing.GROUP);
      spawner.spawn(MailingActor.create(node, pace, group), "round");
    };
  }
}
