package dev.troupe.demos.invoicing;

import com.typesafe.config.Config;
import dev.troupe.consensus.replicatedlog.ReplicatedLogSettings;
import dev.troupe.coordination.fencing.Fence;
import dev.troupe.coordination.fencing.Ledger;
import dev.troupe.coordination.fencing.LedgerSettings;
import dev.troupe.core.node.NodeId;
import dev.troupe.node.Roles;
import dev.troupe.node.Roles.Starter;

/**
 * The role {@code ledger}: a member of the group that stores the booked invoices.
 *
 * @param initial the fence before any token has been seen
 */
@SuppressWarnings("deprecation") // part of the ledger demo
public record LedgerRole(Fence initial) implements Roles.Role {

  @Override
  public Starter prepare(NodeId id, Config config) {
    var group = Ledger.group(LedgerSettings.from(config), initial);
    var settings = ReplicatedLogSettings.from(config, group.name());
    return (node, spawner) -> spawner.spawn(group.create(node, settings, true), group.name());
  }
}
