package dev.troupe.demos.accounts;

import com.typesafe.config.Config;
import dev.troupe.consensus.state.StateClient;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.node.Roles;
import dev.troupe.node.Roles.Starter;
import dev.troupe.node.accounts.AccountPlacement;
import dev.troupe.node.accounts.Accounts;
import dev.troupe.transactions.twophase.TwoPhase;
import dev.troupe.transactions.twophase.TwoPhaseSettings;
import java.util.function.BiFunction;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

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
    TwoPhaseSettings.from(config);
    return (node, spawner) -> spawner.spawn(host(node, config, accounts), "accounts");
  }

  private record Verified() {}

  /** Takes part in no transaction before the placement of the accounts is verified. */
  private Behavior<Verified> host(NodeContext node, Config config, Accounts accounts) {
    return Behaviors.setup(
        context -> {
          var self = context.getSelf();
          var placement =
              AccountPlacement.create(node.id(), accounts, () -> self.tell(new Verified()));
          context.watch(context.spawn(placement, "placement"));
          return Behaviors.receive(Verified.class)
              .onAnyMessage(
                  verified -> {
                    TwoPhase.start(
                        context, node, config, accounts::add, decisions.apply(node, config));
                    return Behaviors.same();
                  })
              .onSignal(
                  ChildFailed.class,
                  child -> {
                    throw new IllegalStateException(
                        child.getRef().path() + " failed", child.cause());
                  })
              .onSignal(Terminated.class, stopped -> Behaviors.stopped())
              .build();
        });
  }
}
