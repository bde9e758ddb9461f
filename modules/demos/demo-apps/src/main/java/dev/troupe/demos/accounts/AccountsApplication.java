package dev.troupe.demos.accounts;

import com.typesafe.config.Config;
import dev.troupe.core.node.NodeId;
import dev.troupe.node.Application;
import dev.troupe.node.Roles;
import dev.troupe.node.Roles.Starter;
import dev.troupe.node.accounts.Accounts;
import dev.troupe.node.endpoints.EndpointGroup;
import dev.troupe.transactions.twophase.TwoPhase;
import dev.troupe.transactions.twophase.TwoPhaseSettings;
import java.util.List;
import java.util.Map;

/** Registers the accounts demo with a node. */
public final class AccountsApplication implements Application {

  @Override
  public Map<String, Roles.Role> roles() {
    return Map.of("accounts", AccountsRole.STANDARD);
  }

  @Override
  public Map<String, String> groups() {
    return Map.of("accounts", TwoPhase.GROUP);
  }

  @Override
  public List<EndpointGroup<?>> endpoints() {
    return List.of(EndpointGroup.small(AccountEndpoints.ENDPOINTS, AccountEndpoints::new));
  }

  @Override
  public List<Starter> prepare(NodeId id, List<String> roles, Config config) {
    Accounts.from(config);
    TwoPhaseSettings.from(config);
    return List.of();
  }
}
