package dev.troupe.starter.jobs;

import dev.troupe.consensus.extension.Consensus;
import dev.troupe.consensus.extension.RecordMachine;
import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.coordination.extension.JobQueue;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.SagaParticipant;
import dev.troupe.transactions.typedsaga.Sagas;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import org.apache.pekko.actor.typed.ActorSystem;

/** The four calls that take an idempotency key, and a ledger of their effects. */
final class KeyedCalls {
  record Total(long cents) {}

  record Pay(long cents, Optional<String> note) implements RecordMachine.Command<Total, Long> {
    Pay(long cents) {
      this(cents, Optional.empty());
    }

    @Override
    public RecordMachine.Result<Total, Long> applyTo(Total total) {
      return new RecordMachine.Result<>(new Total(total.cents() + cents), total.cents() + cents);
    }
  }

  private final Sagas<Pay> sagas;
  private final SagaParticipant<Pay, Long> wallet;
  private final JobQueue<Pay> queue;
  private final RecordMachine<Total> machine;
  private long paidBySagas;
  private long paidByJobs;

  KeyedCalls(ActorSystem<?> system) {
    var flow = new SagaFlow<>("pay", 1, Pay.class);
    flow.step("send", it -> paidBySagas += it.data().cents()).asPivot();
    sagas = Transactions.get(system).sagas(flow);
    wallet =
        Transactions.get(system)
            .participant("wallet", Pay.class, Long.class)
            .statePer(any -> "ada", 0L)
            .action("credit", (total, pay) -> total + pay.cents())
            .start();
    queue = CoordinationService.get(system).jobQueue("pay", Pay.class);
    queue.handle(job -> paidByJobs += job.payload().cents());
    machine = Consensus.get(system).stateMachine("pay", new Total(0), Pay.class);
  }

  static KeyedCalls start(Mailer app) {
    return app.await(system -> CompletableFuture.completedStage(new KeyedCalls(system)));
  }

  List<BiFunction<String, Pay, CompletionStage<?>>> each() {
    return List.of(
        sagas::start,
        (key, pay) -> wallet.perform(key, "credit", pay),
        queue::enqueue,
        machine::submit);
  }

  CompletionStage<?> all(String key, Pay pay) {
    return CompletableFuture.allOf(
        each().stream()
            .map(it -> it.apply(key, pay).toCompletableFuture())
            .toArray(CompletableFuture<?>[]::new));
  }

  /** Returns the cents that each kind of call has paid. */
  CompletionStage<List<Long>> paid() {
    return wallet
        .state("ada")
        .thenCombine(
            machine.submit(new Pay(0)),
            (performed, submitted) -> List.of(paidBySagas, performed, paidByJobs, submitted));
  }
}
