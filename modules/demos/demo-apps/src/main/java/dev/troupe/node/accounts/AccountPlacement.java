package dev.troupe.node.accounts;

import dev.troupe.core.Wire;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.settings.SettingsException;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * Records the owner node and the opening balance of every account that this node has ever been
 * configured with, and fails if the settings change either. Balances do not move between nodes, and
 * an account without a stored balance has the opening one. So both changes would create money.
 */
public final class AccountPlacement
    extends EventSourcedBehavior<
        AccountPlacement.Verify,
        AccountPlacement.Opened,
        PSortedMap<String, AccountPlacement.Opened>> {

  record Verify() {}

  record Opened(String account, NodeId owner, int opening) implements Wire {}

  private final List<Opened> configured;
  private final Runnable onVerified;

  /**
   * Creates the actor, which fails with a {@link SettingsException} if the settings conflict with
   * what is recorded.
   *
   * @param onVerified runs once the settings are verified and recorded
   */
  public static Behavior<?> create(NodeId self, Accounts accounts, Runnable onVerified) {
    return Behaviors.<Verify>setup(
        context -> {
          context.getSelf().tell(new Verify());
          return new AccountPlacement(self, accounts, onVerified);
        });
  }

  private AccountPlacement(NodeId self, Accounts accounts, Runnable onVerified) {
    super(PersistenceId.of("account-placement", self.name()));
    this.configured =
        accounts.owners().entrySet().stream()
            .map(it -> new Opened(it.getKey(), it.getValue(), accounts.opening()))
            .toList();
    this.onVerified = onVerified;
  }

  /** It receives only {@link Verify}, once. */
  @Override
  public Optional<Integer> stashCapacity() {
    return Optional.of(16);
  }

  @Override
  public PSortedMap<String, Opened> emptyState() {
    return TreePMap.empty();
  }

  @Override
  public EventHandler<PSortedMap<String, Opened>, Opened> eventHandler() {
    return (recorded, opened) -> recorded.plus(opened.account(), opened);
  }

  @Override
  public CommandHandler<Verify, Opened, PSortedMap<String, Opened>> commandHandler() {
    return (recorded, verify) -> {
      configured.forEach(now -> verify(now, recorded.getOrDefault(now.account(), now)));
      var added = configured.stream().filter(it -> !recorded.containsKey(it.account())).toList();
      return Effect().persist(added).thenRun(onVerified::run);
    };
  }

  private static void verify(Opened now, Opened before) {
    if (!now.equals(before)) {
      throw new SettingsException(
          "troupe.accounts puts '%s' on %s with an opening balance of %d, but it was opened on %s with %d. Balances do not move: restore these settings, and transfer the money to a new account"
              .formatted(
                  now.account(), now.owner(), now.opening(), before.owner(), before.opening()));
    }
  }
}
