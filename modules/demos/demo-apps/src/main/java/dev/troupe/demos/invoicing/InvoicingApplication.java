package dev.troupe.demos.invoicing;

import com.typesafe.config.Config;
import dev.troupe.consensus.extension.Consensus;
import dev.troupe.consensus.replicatedlog.ReplicatedLogSettings;
import dev.troupe.consensus.state.StateGroup;
import dev.troupe.coordination.fencing.Fence;
import dev.troupe.coordination.fencing.Ledger;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.settings.RenamedSettings;
import dev.troupe.core.settings.SettingsException;
import dev.troupe.node.Application;
import dev.troupe.node.Roles;
import dev.troupe.node.Roles.Starter;
import dev.troupe.node.endpoints.EndpointGroup;
import dev.troupe.node.endpoints.EndpointSettings;
import dev.troupe.node.http.RequestTimeout;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorSystem;

/** Registers the invoicing demo with a node. */
public final class InvoicingApplication implements Application {

  @Override
  public Map<String, Roles.Role> roles() {
    var roles = new TreeMap<String, Roles.Role>();
    roles.put("contender", InvoicingApplication::prepareContender);
    roles.put("ledger", new LedgerRole(Fence.lowered()));
    return roles;
  }

  @Override
  public Map<String, String> groups() {
    var groups = new TreeMap<String, String>();
    groups.put("contender", InvoicingJob.GROUP);
    groups.put("ledger", Ledger.GROUP);
    return groups;
  }

  @Override
  public List<EndpointGroup<?>> endpoints() {
    return List.of(EndpointGroup.small(InvoiceEndpoints.ENDPOINTS, InvoicingApplication::handler));
  }

  private static InvoiceEndpoints handler(
      ActorSystem<?> system, NodeContext node, EndpointSettings settings) {
    var ledger = settings.groups().get(Ledger.GROUP);
    return new InvoiceEndpoints(
        system,
        node,
        ledger == null ? Duration.ZERO : ledger.waiting().patience(),
        Optional.ofNullable(settings.groups().get(InvoicingJob.GROUP)));
  }

  @Override
  public List<Starter> prepare(NodeId id, List<String> roles, Config config) {
    if (roles.contains("ledger")) {
      String defaults = "troupe.replicated-log";
      String group = defaults + ".groups." + Ledger.GROUP;
      var renamed = RenamedSettings.apply(config, group, defaults);
      RequestTimeout.check(
          renamed, (renamed.hasPath(group + ".timeout") ? group : defaults) + ".timeout");
    } else if (roles.contains("contender")) {
      throw new SettingsException(
          "troupe.node.roles = %s cannot work: a contender books invoices through its own node's ledger member, so add ledger"
              .formatted(roles));
    }
    return List.of();
  }

  @Override
  public List<String> waitingFor(NodeContext node, EndpointSettings settings) {
    return settings.roles().contains("ledger")
            && node.discovery().peers(StateGroup.key(Ledger.GROUP)).find(node.id()).isEmpty()
        ? List.of("this node's ledger client")
        : List.of();
  }

  private static Starter prepareContender(NodeId id, Config config) {
    ReplicatedLogSettings.from(config, InvoicingJob.GROUP);
    var settings = InvoicingSettings.from(config);
    return (node, spawner) -> {
      var sender = spawner.spawn(BatchSender.create(node, settings), "invoicing");
      var setup = new InvoicingJob.Setup(node, settings, sender);
      spawner.start(
          system ->
              Consensus.get(system)
                  .runOnLeader(InvoicingJob.GROUP, lease -> InvoicingJob.create(setup, lease)));
    };
  }
}
