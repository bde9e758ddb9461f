package com.example.released;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.completedStage;

import com.example.released.Order.Line;
import dev.troupe.consensus.extension.Consensus;
import dev.troupe.consensus.extension.RecordMachine;
import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.coordination.extension.JobQueue;
import dev.troupe.core.extension.RetryPolicy;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.saga.Step;
import dev.troupe.transactions.typedsaga.FlowStep;
import dev.troupe.transactions.typedsaga.SagaContext;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.SagaParticipant;
import dev.troupe.transactions.typedsaga.Sagas;
import dev.troupe.transactions.typedsaga.Signal;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;

/** The application that both builds run. It uses only the public extensions. */
final class Shop {

  static final Signal<Boolean> APPROVAL = new Signal<>("approval", Boolean.class);

  /** The delay of the delayed jobs, and the timeout of a saga's second round. */
  static final Duration LONG_WAIT = ofDays(30);

  /** The numbers of the jobs in each queue, of the credits and of the sales. */
  static final List<Integer> NUMBERS = IntStream.range(0, 100).boxed().toList();

  static final List<String> QUEUES = List.of("dead", "delayed", "ready");

  record Mail(int number) {}

  record Receipt(List<String> payments) {}

  record Wallet(int credits) {}

  record Credit(int number) implements RecordMachine.Command<Wallet, Integer> {
    @Override
    public RecordMachine.Result<Wallet, Integer> applyTo(Wallet wallet) {
      int credits = wallet.credits() + 1;
      return new RecordMachine.Result<>(new Wallet(credits), credits);
    }
  }

  final CoordinationService coordination;
  final SagaParticipant<Line, Integer> stock;
  final Sagas<Order> orders;
  final FlowStep<Order, Receipt> receipt;
  private final RecordMachine<Wallet> wallet;
  private final Ledger ledger;

  Shop(ActorSystem<?> system, Ledger ledger) {
    this.ledger = ledger;
    coordination = CoordinationService.get(system);
    wallet = Consensus.get(system).stateMachine("wallet", new Wallet(0), Credit.class);
    stock =
        Transactions.get(system)
            .participant("stock", Line.class, Integer.class)
            .statePer(Line::article, 0)
            .action("take", (taken, line) -> taken + line.quantity())
            .compensation("return", (taken, line) -> taken - line.quantity())
            .start();
    var flow = new SagaFlow<>("order", 1, Order.class);
    receipt = addSteps(flow);
    orders = Transactions.get(system).sagas(flow);
  }

  private FlowStep<Order, Receipt> addSteps(SagaFlow<Order> flow) {
    flow.step(Step.of("stock", "take").undoneBy("return"))
        .forEach(Line.class, it -> it.data().lines());
    var pack =
        flow.run("pack", it -> call("pack", it)).undoneBy((it, result) -> call("unpack", it));
    var insure = flow.run("insure", it -> call("insure", it)).leavingNothing();
    flow.together(pack, insure);
    var charge =
        flow.call("charge", String.class, it -> call("charge", article(it), it))
            .forEach(Line.class, it -> it.data().lines())
            .undoneBy(
                (it, payment) -> {
                  ledger.add(article(it) + " refunds", it.stepId());
                  ledger.add(article(it) + " refunds", payment.orElse("no result"));
                  return call("refund", article(it), it);
                });
    var approval = flow.awaitOptional(APPROVAL, Shop::approvalTimeout);
    flow.run("remind", it -> call("remind-" + it.round(), it))
        .onlyIf(it -> it.find(approval).isEmpty())
        .leavingNothing();
    flow.repeatFrom(approval, it -> it.find(approval).isEmpty() && it.round() < 3);
    flow.check("approved", it -> it.find(approval).orElse(false));
    flow.run("ship", it -> call("ship", it))
        .retried(RetryPolicy.DEFAULT.withMaxAttempts(1), ofMinutes(1))
        .asPivot();
    return flow.returns(Receipt.class, it -> new Receipt(it.getAll(charge)));
  }

  private static Duration approvalTimeout(SagaContext<Order> step) {
    return step.round() == 2 && step.data().stage() != Order.Stage.REMINDING
        ? LONG_WAIT
        : ofSeconds(1);
  }

  private static String article(SagaContext<Order> step) {
    return step.element(Line.class).article();
  }

  private CompletionStage<String> call(String action, SagaContext<Order> step) {
    return call(action, step.data().id(), step);
  }

  /**
   * Records an effect, and returns its key. The first call of an effect in doubt fails or hangs.
   */
  private CompletionStage<String> call(String action, String subject, SagaContext<Order> step) {
    String effect = action + " " + subject;
    boolean isFirst = ledger.valuesOf(effect).isEmpty();
    ledger.add(effect, step.idempotencyKey());
    if (isFirst && step.data().effectInDoubt().filter(effect::equals).isPresent()) {
      return step.data().stage() == Order.Stage.PARKED
          ? CompletableFuture.failedStage(new IOException("connection reset"))
          : new CompletableFuture<>();
    }
    return completedStage(step.idempotencyKey());
  }

  JobQueue<Mail> queue(String name) {
    return coordination.jobQueue(name, Mail.class);
  }

  static int priority(int number) {
    return number % 3;
  }

  /** Returns the id of the job. */
  CompletionStage<Long> enqueue(String queue, int number) {
    return queue(queue)
        .withPriority(priority(number))
        .withDelay(queue.equals("delayed") ? LONG_WAIT : Duration.ZERO)
        .enqueue(queue + "-" + number, new Mail(number));
  }

  void startWorker(String queue) {
    queue(queue)
        .withConcurrency(1)
        .process(
            job -> {
              ledger.add("ran " + queue, job.payload().number());
              return completedStage(job.jobId());
            });
  }

  /** Returns the number of credits, including this one. */
  CompletionStage<Integer> credit(int number) {
    return wallet.submit("credit-" + number, new Credit(number));
  }

  /** Takes one voucher from the stock, outside a saga. */
  CompletionStage<?> sell(int number) {
    return stock.perform("sale-" + number, "take", new Line("voucher", 1));
  }
}
