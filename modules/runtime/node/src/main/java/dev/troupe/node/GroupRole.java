package dev.troupe.node;

import com.typesafe.config.Config;
import dev.troupe.consensus.replicatedlog.ReplicatedLogSettings;
import dev.troupe.consensus.state.StateGroup;
import dev.troupe.coordination.fencing.Fence;
import dev.troupe.coordination.fencing.Ledger;
import dev.troupe.coordination.fencing.LedgerSettings;
import dev.troupe.core.node.NodeId;
import dev.troupe.node.Roles.Starter;
import java.util.function.Function;

/**
 * A role whose nodes are members of a group that agrees on a state.
 *
 * @param group as the settings have it
 */
public record GroupRole(Function<Config, StateGroup<?>> group) implements Roles.Role {

  /**
   * The role {@code ledger}.
   *
   * @param lowered the fence before any token
   */
  public static GroupRole ledger(Fence lowered) {
    return new GroupRole(config -> Ledger.group(LedgerSettings.from(config), lowered));
  }

  @Override
  public Starter prepare(NodeId id, Config config) {
    var state = group.apply(config);
    var settings = ReplicatedLogSettings.from(config, state.name());
    return (node, spawner) -> spawner.spawn(state.create(node, settings, true), state.name());
  }
}
