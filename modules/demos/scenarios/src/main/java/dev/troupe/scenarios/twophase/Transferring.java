package dev.troupe.scenarios.twophase;

import dev.troupe.checkers.bank.Bank;
import dev.troupe.checkers.history.Operation.Type;
import dev.troupe.demos.accounts.AccountsRole;
import dev.troupe.node.Roles;
import dev.troupe.scenarios.stage.FixedRateClients;
import dev.troupe.scenarios.stage.Job;
import dev.troupe.transactions.twophase.TwoPhase;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The workload of this package. */
public final class Transferring {

  static final int ACCOUNTS = 12;

  private Transferring() {}

  public static Job job() {
    return new Job("transferring", TransferringClients::new)
        .settings(FixedRateClients.SETTINGS)
        .group(TwoPhase.GROUP)
        .hosting("accounts")
        .keepingMembers()
        .nodeSetting("troupe.replicated-log.groups.transactions.voters", nodes -> nodes)
        .nodeSetting("troupe.accounts.owners", Transferring::owners)
        .nodeSetting("troupe.two-phase.timeout", "1s")
        .nodeSetting("troupe.two-phase.in-doubt-after", "1s")
        .twin(
            "twophase",
            "only the coordinator knows the outcome; a participant that cannot reach it aborts",
            Roles.standard().with("accounts", new AccountsRole(Memory::create)))
        .checkedBy(new Bank(false))
        .reached("transaction-in-doubt", run -> run.later("transaction-in-doubt"))
        .tracePoints("transaction-promised", "transaction-decided", "leader-elected")
        .figures(
            run ->
                Map.of(
                    "transferred", run.calls("transfer", Type.OK),
                    "refused", run.calls("transfer", Type.FAIL)));
  }

  static String account(int number) {
    return "account-" + number;
  }

  /** Assigns the accounts to the nodes round-robin. */
  private static Map<String, String> owners(List<String> nodes) {
    var owners = new TreeMap<String, String>();
    for (int i = 0; i < ACCOUNTS; i++) {
      owners.put(account(i), nodes.get(i % nodes.size()));
    }
    return owners;
  }
}
