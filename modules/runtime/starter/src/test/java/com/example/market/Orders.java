package com.example.market;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.failedStage;

import com.example.market.Account.Kind;
import com.example.market.Downstream.Site;
import dev.troupe.core.ask.Asks;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.saga.SagaDefinition;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.saga.Step;
import dev.troupe.transactions.typedsaga.SagaParticipant;
import dev.troupe.transactions.typedsaga.Sagas;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.pekko.actor.typed.ActorSystem;

/** A saga that takes an item from the stock, and moves money from a customer to the merchant. */
final class Orders extends Part<Orders.Handle<?, ?>> {
  private static final int INITIAL_STOCK = 100_000;
  private static final SagaDefinition FIRST = steps(1).build();
  private static final SagaDefinition SECOND = steps(2).step(Step.of("bank", "notify")).build();

  record Handle<O extends Code.Identified, S extends Code.Counted>(
      ActorSystem<?> system, Code<O, S, ?> code, Sagas<O> sagas, SagaParticipant<O, S> stock) {}

  private final Calls starts = new Calls(run, "saga");
  private final Calls restocks = new Calls(run, "perform");
  private final Set<Long> requested = new TreeSet<>();
  private final Map<Long, Optional<SagaStatus>> outcomes = new TreeMap<>();

  Orders(Run run) {
    super(run, "sagas");
  }

  private static SagaDefinition.Builder steps(int version) {
    return SagaDefinition.named("order", version)
        .step(Step.of("stock", "reserve").undoneBy("release"))
        .step(Step.of("accounts", "DEBIT").undoneBy("REFUND"))
        .step(Step.of("bank", "authorize").leavingNothing())
        .pivot(Step.of("accounts", "CREDIT"));
  }

  @Override
  boolean runsOn(Instance node) {
    return node.usesTransactions();
  }

  @Override
  Handle<?, ?> start(Instance node) {
    return start(node, node.code());
  }

  private <O extends Code.Identified, S extends Code.Counted> Handle<O, S> start(
      Instance node, Code<O, S, ?> code) {
    var transactions = Transactions.get(node.system());
    var stock =
        transactions
            .participant("stock", code.orderType(), code.stockType())
            .statePer(
                order -> isRestock(order.id()) ? "restocked" : "sold", code.stock(INITIAL_STOCK))
            .action(
                "reserve",
                (left, order) ->
                    run.downstream.compute(
                        node, Site.PARTICIPANT, order.id(), () -> code.stock(left.count() - 1)))
            .compensation("release", (left, order) -> code.stock(left.count() + 1))
            .action("restock", (left, order) -> code.stock(left.count() + 1))
            .start();
    transactions.service(
        "accounts",
        code.orderType(),
        (call, order) -> run.accounts.post(node.system(), Kind.valueOf(call.action()), order.id()));
    transactions.service(
        "bank",
        code.orderType(),
        (call, order) ->
            isDeclined(order.id())
                ? failedStage(new RejectedException("the card is declined"))
                : run.downstream.call(node, Site.SERVICE, order.id(), ofMillis(20), () -> {}));
    var sagas =
        node.has(Feature.NEW_SAGA_VERSION)
            ? transactions.sagas(code.orderType(), SECOND, FIRST)
            : transactions.sagas(code.orderType(), FIRST);
    return new Handle<>(node.system(), code, sagas, stock);
  }

  static boolean isRestock(long id) {
    return id % 11 == 0;
  }

  private static boolean isDeclined(long id) {
    return id % 7 == 0;
  }

  @Override
  void request(Instance node, Handle<?, ?> handle, long id) {
    place(node, handle, id);
  }

  private <O extends Code.Identified> void place(Instance node, Handle<O, ?> handle, long id) {
    O order = handle.code.order(id, run.padding());
    Duration now = run.sim.time();
    if (isRestock(id)) {
      restocks.track(node, id, handle.stock.perform("r" + id, "restock", order));
      return;
    }
    requested.add(id);
    starts
        .track(node, id, handle.sagas.start("o" + id, order))
        .thenCompose(started -> handle.sagas.run("o" + id, order, ofSeconds(20)))
        .whenComplete((saga, failure) -> requirePrompt(id, now))
        .thenAccept(saga -> observe(id, saga));
  }

  private void observe(long id, Saga.Standing saga) {
    boolean hasFailed =
        saga.status() == SagaStatus.PARKED
            || saga.status() == SagaStatus.COMPENSATED && !isDeclined(id);
    require(
        Promise.GOOD_WORK_SUCCEEDS,
        !hasFailed || run.downstream.wasPoisoned(id) || run.excusesFailure(),
        "%d is %s: %s",
        id,
        saga.status(),
        saga.note());
    if (saga.status().ended()) {
      outcomes.put(id, Optional.of(saga.status()));
    }
  }

  @Override
  void audit() {
    if (run.isIn(Feature.RESTORE, Feature.LOST_QUORUM)) {
      outcomes.clear();
    }
    outcomes.values().removeIf(Optional::isEmpty);
    run.await(
        Promise.WORK_ENDS,
        name,
        () -> {
          missing(requested, outcomes.keySet()).forEach(this::lookUp);
          return missing(requested, outcomes.keySet());
        });
    starts.compareWith(
        outcomes.keySet().stream().filter(it -> outcomes.get(it).isPresent()).toList());
    checkTotals();
  }

  private void lookUp(long id) {
    var found = ask(it -> it.sagas.find("o" + id));
    found.ifPresentOrElse(saga -> observe(id, saga), () -> outcomes.put(id, Optional.empty()));
    found
        .filter(saga -> saga.status() == SagaStatus.PARKED)
        .ifPresent(saga -> ask(it -> it.sagas.deadLetterQueue().confirmed().retry("o" + id)));
  }

  /** Returns whether a rollback has left sagas that only the newer release can continue. */
  boolean needNewerRelease() {
    var page =
        ask(
            it ->
                Asks.get(it.system)
                    .<Saga.Command, Saga.Page>ask(
                        it.sagas.orchestrator(),
                        replyTo ->
                            new Saga.ListSagas(
                                Optional.of(SagaStatus.PARKED), Optional.empty(), 100, replyTo),
                        ofSeconds(5)));
    return page.sagas().stream().anyMatch(it -> it.status() != SagaStatus.PARKED);
  }

  private void checkTotals() {
    var completed =
        outcomes.keySet().stream()
            .filter(it -> outcomes.get(it).equals(Optional.of(SagaStatus.COMPLETED)))
            .toList();
    var entries = run.accounts.entries();
    var debited = missing(Accounts.ids(entries, Kind.DEBIT), Accounts.ids(entries, Kind.REFUND));
    var credited = Accounts.ids(entries, Kind.CREDIT);
    int sold = INITIAL_STOCK - inStock("sold");
    require(
        Promise.TOTALS_ADD_UP,
        completed.equals(debited) && completed.equals(credited) && completed.size() == sold,
        "%d completed orders have %d debits, %d credits and %d sold items",
        completed.size(),
        debited.size(),
        credited.size(),
        sold);
    int restocked = inStock("restocked") - INITIAL_STOCK;
    int acknowledged = restocks.acknowledged().size();
    require(
        Promise.TOTALS_ADD_UP,
        acknowledged <= restocked && restocked <= restocks.maxEffects(),
        "%d to %d restocks have added %d items",
        acknowledged,
        restocks.maxEffects(),
        restocked);
  }

  private int inStock(String item) {
    return ask(it -> it.stock.state(item).thenApply(Code.Counted::count));
  }
}
