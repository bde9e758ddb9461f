package com.example.market;

import static java.time.Duration.ofDays;

import com.example.market.Shipments.Add;
import com.example.market.Shipments.Count;
import com.example.market.Shipments.Get;
import dev.troupe.consensus.extension.Consensus;
import dev.troupe.consensus.extension.RecordMachine;
import dev.troupe.coordination.extension.JobQueue;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.SagaParticipant;
import dev.troupe.transactions.typedsaga.Sagas;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.pekko.japi.function.Procedure;

/**
 * A job and a saga step that call other extensions with idempotency keys, and then a partner that
 * refuses. An operator retries the dead letter and the parked saga ten days later.
 */
final class Settlements extends Part<Settlements.Handle> {
  private static final List<String> KEYS = List.of("of-the-job", "of-the-step");

  record Handle(
      JobQueue<String> jobs,
      Sagas<String> sagas,
      RecordMachine<Count> machine,
      SagaParticipant<String, Integer> wallet) {}

  private final Set<String> settled = new TreeSet<>();
  private final Set<Long> payoutJobs = new TreeSet<>();
  private int transferSteps;
  private boolean partnerRefuses = true;

  Settlements(Run run) {
    super(run, "settlements");
  }

  @Override
  boolean runsOn(Instance node) {
    return node.usesTransactions();
  }

  @Override
  Handle start(Instance node) {
    var transactions = Transactions.get(node.system());
    var machine =
        Consensus.get(node.system()).stateMachine("fees", new Count(0), Add.class, Get.class);
    var wallet =
        transactions
            .participant("wallet", String.class, Integer.class)
            .statePer(key -> "all", 0)
            .action("credit", (credits, key) -> credits + 1)
            .start();
    var payouts = node.coordination().jobQueue("payouts", String.class);
    payouts.handle(job -> payoutJobs.add(job.jobId()));
    var transfer = new SagaFlow<>("transfer", 1, String.class);
    transfer.step("send", step -> transferSteps++).asPivot();
    var transfers = transactions.sagas(transfer);
    Procedure<String> settle =
        key -> {
          machine.submit(key, new Add(0)).toCompletableFuture().get();
          wallet.perform(key, "credit", key).toCompletableFuture().get();
          payouts.enqueue(key, key).toCompletableFuture().get();
          transfers.start(key, key).toCompletableFuture().get();
          if (partnerRefuses) {
            throw new RejectedException("the partner has suspended the account");
          }
          settled.add(key);
        };
    var jobs = node.coordination().jobQueue("settlements", String.class);
    jobs.handle(job -> settle.apply(job.payload()));
    var flow = new SagaFlow<>("settlement", 1, String.class);
    flow.step("agree", step -> {}).asPivot();
    flow.step("settle", step -> settle.apply(step.data()));
    return new Handle(jobs, transactions.sagas(flow), machine, wallet);
  }

  /** Lets both fail before the deploys, and retries them ten days after. */
  void retryTenDaysAfter(Runnable deploys) {
    ask(it -> it.jobs.enqueue("first", KEYS.getFirst()));
    ask(it -> it.sagas.start("first", KEYS.getLast()));
    run.await(
        Promise.PROBLEMS_ARE_VISIBLE, name, () -> deadLetters() == KEYS.size() ? List.of() : KEYS);
    deploys.run();
    run.traffic.pause();
    for (int day = 0; day < 10; day++) {
      run.sim.skip(ofDays(1));
    }
    partnerRefuses = false;
    ask(it -> it.jobs.deadLetterQueue().retryAll());
    ask(it -> it.sagas.deadLetterQueue().retryAll());
    run.await(Promise.WORK_ENDS, name, () -> missing(KEYS, settled));
    run.sim.skip(ofDays(1)); // completes the payouts and transfers
    run.sim.reached("a retry after ten days");
  }

  private int deadLetters() {
    return ask(it -> it.jobs.deadLetterQueue().list(2)).size()
        + ask(it -> it.sagas.deadLetterQueue().list(2)).size();
  }

  @Override
  void audit() {
    int commands = ask(it -> it.machine.query(new Get()));
    int credits = ask(it -> it.wallet.state("all"));
    var effects = List.of(commands, credits, payoutJobs.size(), transferSteps);
    int expected = deadLetters() + settled.size();
    require(
        Promise.APPLIED_ONCE,
        effects.stream().allMatch(it -> it == expected),
        "%d settlements have caused %s commands, credits, payouts and transfers",
        expected,
        effects);
  }
}
