package dev.troupe.demos.accounts;

import com.typesafe.config.Config;
import dev.troupe.consensus.state.StateClient;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.demos.StartupCheck;
import dev.troupe.node.Roles;
import dev.troupe.node.Roles.Starter;
import dev.troupe.node.accounts.AccountPlacement;
import dev.troupe.node.accounts.Accounts;
import dev.troupe.transactions.twophase.TwoPhase;
import java.util.function.BiFunction;
import org.apache.pekko.actor.typed.Behavior;

/**
 * The role {@code accounts}: the accounts that this node owns, and a member of the group that
 * records the outcome of transfers.
 *
 * @param decisions creates the client of that group
 */
public record AccountsRole(BiFunction<NodeContext, Config, Behavior<StateClient.Message>> decisions)
    implements Roles.Role {

  /** The role with the replicated decision log. */
  public static final AccountsRole STANDARD =
      new AccountsRole((node, config) -> TwoPhase.decisions(node, config, true));

  @Override
  public Starter prepare(NodeId id, Config config) {
    var accounts = Accounts.from(config);

    return (node, spawner) -> spawner.spawn(host(node, config, accounts), "accounts");
  }

  /** Takes part in no transaction before the placement of the accounts is verified. */
  private Behavior<?> host(NodeContext node, Config config, Accounts accounts) {
    return StartupCheck.before(
        it -> TwoPhase.start(it, node, config, accounts::add, decisions.apply(node, config)),
        onVerified -> AccountPlacement.create(node.id(), accounts, onVerified));
  }
}
