package dev.troupe.node;

import com.typesafe.config.Config;
import dev.troupe.consensus.paxos.PaxosKeeper;
import dev.troupe.consensus.paxos.PaxosSettings;
import dev.troupe.core.node.NodeId;
import dev.troupe.node.Roles.Starter;
import java.util.function.UnaryOperator;

/**
 * The role {@code decrees}, which runs one Paxos instance per name.
 *
 * @param settings adjusts the settings after they are read
 */
public record DecreesRole(UnaryOperator<PaxosSettings> settings) implements Roles.Role {

  /** Returns the role with unmodified settings. */
  public static DecreesRole standard() {
    return new DecreesRole(UnaryOperator.identity());
  }

  @Override
  public Starter prepare(NodeId id, Config config) {
    var paxos = settings.apply(PaxosSettings.from(config));
    return (node, spawner) -> spawner.spawn(PaxosKeeper.create(node, paxos), "decrees");
  }
}
