package com.example.bank;

import com.example.bank.Account.Statement;
import dev.troupe.workload.Plan;
import dev.troupe.workload.Workload;
import java.util.List;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/** Says how to start the bank on a node, what its customers do, and what must hold. */
public final class BankWorkload implements Workload<Bank> {
  private static final List<String> ACCOUNTS = List.of("ada", "bob", "cy", "dee", "eve", "fay");

  record Payment(String account, String id) {}

  @Override
  public Bank start(ActorContext<?> guardian) {
    return new Bank(guardian.getSystem());
  }

  @Override
  public void define(Plan<Bank> plan) {
    var deposit =
        plan.operation("deposit", Payment.class, (bank, it) -> bank.deposit(it.account(), it.id()));
    var statement = plan.operation("statement", String.class, Statement.class, Bank::statement);

    plan.clients(
        client -> client.call(deposit, new Payment(client.oneOf(ACCOUNTS), "d" + client.turn())));
    plan.audit(statement, run -> ACCOUNTS);

    plan.expect(
        "no-deposit-lost",
        run -> {
          for (var paid : run.succeeded(deposit)) {
            Payment payment = paid.argument();
            boolean isBooked =
                run.audited(statement).stream()
                    .filter(read -> read.argument().equals(payment.account()))
                    .allMatch(read -> read.result().deposits().contains(payment.id()));
            run.check(isBooked, "%s was confirmed, but is missing", payment);
          }
        });
  }
}
