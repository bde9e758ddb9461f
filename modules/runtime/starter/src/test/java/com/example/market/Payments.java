package com.example.market;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import com.example.market.ProviderCalls.Target;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.saga.Step;
import dev.troupe.transactions.saga.StepStatus;
import dev.troupe.transactions.typedsaga.FlowStep;
import dev.troupe.transactions.typedsaga.SagaContext;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.SagaService;
import dev.troupe.transactions.typedsaga.Sagas;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;

/**
 * A saga whose four steps each take money at the {@link Provider}: a blocking function, a function
 * that returns a stage, and a service, in the seed's order, and then a blocking pivot. Some check
 * the customer's {@link Funds} first, and an operator settles the pivots that this leaves in doubt.
 */
final class Payments extends Part<Sagas<Long>> {
  static final String PIVOT = "settle";
  private static final List<String> STEPS = List.of("charge", "fee", "hold", PIVOT);

  private record Request(Target target, String key, Supplier<String> operation) {}

  private final OptionalInt limit =
      run.has(Feature.CHOSEN_CONCURRENCY) ? OptionalInt.of(3) : OptionalInt.empty();
  private final Duration deadline = run.swarm.between("deadline", ofSeconds(1), ofMinutes(4));
  final Provider provider = new Provider(run);
  final ProviderCalls calls = new ProviderCalls(run, limit);
  private final ProviderLedger ledger = new ProviderLedger();
  private final Funds funds = new Funds(ledger);
  private final boolean hasPivotResult = run.swarm.enabled("pivot with a result");
  private final Calls starts = new Calls(run, "payment");
  private final Calls cancels = new Calls(run, "cancellation of a payment");
  private final Set<Long> requested = new TreeSet<>();
  private final Map<Long, Boolean> cancelReplies = new TreeMap<>();
  private final Map<Long, Optional<Saga.Standing>> outcomes = new TreeMap<>();

  Payments(Run run) {
    super(run, "payments");
  }

  @Override
  Sagas<Long> start(Instance node) {
    var flow = new SagaFlow<>("payment", 1, Long.class).deadline(deadline);
    var steps = new ArrayList<Runnable>();
    steps.add(() -> addCharge(node, flow));
    steps.add(() -> addFee(node, flow));
    steps.add(() -> addHold(node, flow));
    Collections.shuffle(steps, run.swarm.random("steps"));
    steps.forEach(Runnable::run);
    FlowStep<Long, ?> pivot =
        hasPivotResult
            ? flow.step(PIVOT, String.class, it -> call(node, payment(PIVOT, it)))
            : flow.step(PIVOT, it -> call(node, payment(PIVOT, it)));
    limited(pivot).asPivot();
    return Transactions.get(node.system()).sagas(flow);
  }

  private void addCharge(Instance node, SagaFlow<Long> flow) {
    limited(flow.step("charge", String.class, it -> call(node, payment("charge", it))))
        .compensatedBy((it, paid) -> call(node, refund("charge", it, paid)));
  }

  private void addFee(Instance node, SagaFlow<Long> flow) {
    limited(flow.call("fee", String.class, it -> callAsync(node, payment("fee", it))))
        .undoneBy((it, paid) -> callAsync(node, refund("fee", it, paid)));
  }

  private void addHold(Instance node, SagaFlow<Long> flow) {
    SagaService<Long> service =
        SagaService.blocking(
            (it, order) ->
                call(
                    node,
                    it.action().equals("hold")
                        ? payment("hold", order, it.idempotencyKey(), it.stepId())
                        : refundByReference(
                            new Target(order, "hold", true), it.idempotencyKey(), it.stepId())));
    var transactions = Transactions.get(node.system());
    limit.ifPresentOrElse(
        it -> transactions.service("deposits", Long.class, it, service),
        () -> transactions.service("deposits", Long.class, service));
    flow.step(Step.of("deposits", "hold").undoneBy("release"));
  }

  private <R> FlowStep<Long, R> limited(FlowStep<Long, R> step) {
    limit.ifPresent(step::withConcurrency);
    return step;
  }

  private Request payment(String step, SagaContext<Long> it) {
    return payment(step, it.data(), it.idempotencyKey(), it.stepId());
  }

  private Request payment(String step, long order, String key, String reference) {
    return new Request(
        new Target(order, step, false),
        key,
        () -> {
          if (isDeclined(order, step)) {
            throw RejectedException.conclusive("the card is declined");
          }
          return ledger.pay(order, step, reference);
        });
  }

  private Request refund(String step, SagaContext<Long> it, Optional<String> paid) {
    var target = new Target(it.data(), step, true);
    if (paid.isPresent()) {
      return new Request(target, it.idempotencyKey(), () -> ledger.refund(paid.get()));
    }
    run.sim.reached("a compensation without a result");
    require(
        Promise.COMPENSATION_HAS_THE_RESULT, calls.hasStepFailed(target), "%s has none", target);
    return refundByReference(target, it.idempotencyKey(), it.stepId());
  }

  /** Blocking the reference in other cases would hide a refund that overtakes its payment. */
  private Request refundByReference(Target target, String key, String reference) {
    boolean blocks = calls.hasStepFailed(target);
    return new Request(target, key, () -> ledger.refundByReference(reference, blocks));
  }

  private String call(Instance node, Request request) throws Exception {
    var call = calls.begin(node, request.target());
    var response = send(node, request, call);
    try {
      String id = run.has(Feature.INTERRUPTIBLE_CLIENT) ? response.get() : response.join();
      call.ended(Optional.empty());
      return id;
    } catch (InterruptedException | ExecutionException | CompletionException e) {
      Exception failure = e.getCause() instanceof Exception cause ? cause : e;
      call.ended(Optional.of(failure));
      throw failure;
    }
  }

  private CompletionStage<String> callAsync(Instance node, Request request) {
    var call = calls.begin(node, request.target());
    return send(node, request, call)
        .whenComplete((id, failure) -> call.ended(Optional.ofNullable(failure)));
  }

  private CompletableFuture<String> send(Instance node, Request request, ProviderCalls.Call call) {
    Target target = request.target();
    if (!Funds.areCheckedBy(target)) {
      return provider.send(node, request.key(), request.operation());
    } else if (funds.check(target)) {
      return provider.send(node, request.key(), request.operation(), 2);
    }
    call.refusedAsRetry();
    if (!target.step().equals(PIVOT) && ledger.find(target.order(), target.step()).isPresent()) {
      run.sim.reached("a refused retry of a paid step");
    }
    return CompletableFuture.failedFuture(new RejectedException("insufficient funds"));
  }

  private static boolean isDeclined(long order, String step) {
    return order % 19 == STEPS.indexOf(step);
  }

  private static boolean isCancelled(long order) {
    return order % 3 == 0;
  }

  @Override
  void request(Instance node, Sagas<Long> sagas, long id) {
    requested.add(id);
    var started = starts.track(node, id, sagas.start("p" + id, id));
    if (isCancelled(id)) {
      started
          .thenCompose(done -> node.after(provider.usualLatency().multipliedBy(4)))
          .thenCompose(done -> cancels.track(node, id, sagas.cancel("p" + id, "by the customer")))
          .thenAccept(
              isAccepted -> {
                cancelReplies.put(id, isAccepted);
                if (isAccepted && calls.hasOpenStep(id)) {
                  run.sim.reached("a cancellation during a call");
                }
              });
    }
  }

  @Override
  void audit() {
    run.await(Promise.WORK_ENDS, name, ofMinutes(15), this::unfinished);
    starts.compareWith(requested.stream().filter(it -> outcomes.get(it).isPresent()).toList());
    outcomes.forEach(
        (id, saga) -> {
          var status = saga.map(Saga.Standing::status);
          var paid = ledger.paidFor(id);
          require(
              Promise.TOTALS_ADD_UP,
              status.equals(Optional.of(SagaStatus.COMPLETED))
                  ? paid.equals(STEPS)
                  : paid.isEmpty(),
              "p%d is %s, and has paid for %s",
              id,
              status,
              paid);
          saga.ifPresent(it -> checkOutcome(id, it));
        });
  }

  /** The provider may still take money after every saga has ended. */
  private List<?> unfinished() {
    if (provider.inProgress().isEmpty()) {
      for (long id : missing(requested, outcomes.keySet())) {
        var saga = ask(it -> it.find("p" + id));
        if (saga.isPresent() && !saga.get().status().ended()) {
          if (saga.get().status() == SagaStatus.PARKED && provider.inProgress().isEmpty()) {
            repair(id, saga.get());
          }
          return List.of(saga.get());
        }
        outcomes.put(id, saga);
      }
    }
    return provider.inProgress();
  }

  /** Acts as the operator. The provider must be idle, or its ledger could still change. */
  private void repair(long id, Saga.Standing saga) {
    String key = "p" + id;
    Optional<String> late =
        saga.steps().stream()
            .filter(it -> it.status() == StepStatus.DONE && calls.hasLateSuccess(id, it.name()))
            .map(Saga.StepStanding::name)
            .filter(
                it ->
                    it.equals(PIVOT) || saga.note().startsWith("'" + it + "' has succeeded after"))
            .findFirst();
    if (late.isEmpty()) {
      settlePivot(id, saga);
    } else if (late.get().equals(PIVOT)) {
      run.sim.reached("a late success of a parked pivot");
    } else {
      // The operator refunds nothing, so the audit still finds a payment that has remained.
      ask(it -> it.settleAsUndone(key, late.get(), "it was refunded by its reference"));
      run.sim.reached("a success after its compensation");
    }
    ask(it -> it.deadLetterQueue().retry(key));
  }

  private void settlePivot(long id, Saga.Standing saga) {
    require(
        Promise.GOOD_WORK_SUCCEEDS,
        calls.hasRefusedRetry(id, PIVOT),
        "p%d is parked: %s",
        id,
        saga.note());
    String key = "p" + id;
    ask(it -> it.stop(key, "to consult the ledger"));
    Optional<String> payment = ledger.find(id, PIVOT);
    if (payment.isEmpty()) {
      ask(it -> it.settleAsUndone(key, PIVOT, "not in the ledger"));
    } else if (hasPivotResult) {
      ask(it -> it.settleAsDone(key, PIVOT, "in the ledger", payment.get()));
    } else {
      ask(it -> it.settleAsDone(key, PIVOT, "in the ledger"));
    }
    run.sim.reached(payment.isPresent() ? "a pivot settled as done" : "a pivot settled as undone");
  }

  private void checkOutcome(long id, Saga.Standing saga) {
    boolean isCompleted = saga.status() == SagaStatus.COMPLETED;
    require(
        Promise.REQUESTS_TAKE_EFFECT,
        !isCompleted || !cancelReplies.getOrDefault(id, false),
        "p%d has completed despite its cancellation",
        id);
    boolean mayBeCancelled = cancelReplies.getOrDefault(id, isCancelled(id));
    boolean isRefused =
        STEPS.stream().anyMatch(it -> isDeclined(id, it) || calls.hasRefusedRetry(id, it));
    if (!isCompleted && !mayBeCancelled && !isRefused) {
      require(
          Promise.GOOD_WORK_SUCCEEDS, saga.pastDeadline(), "p%d has failed: %s", id, saga.note());
      run.sim.reached("a payment past its deadline");
    }
  }
}
