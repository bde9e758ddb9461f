package com.example.market;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofMinutes;

import com.example.shop.Baskets;
import com.example.shop.Baskets.Basket;
import com.example.shop.Cards;
import com.example.shop.Mailer;
import com.example.shop.Order;
import com.example.shop.Subscriptions;
import com.example.shop.Subscriptions.Subscription;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.resilience.Guard;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.saga.ShardSurvey;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.SagaParticipant;
import dev.troupe.transactions.typedsaga.Sagas;
import dev.troupe.transactions.typedsaga.Signal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The example shop's baskets and subscriptions, through months of deploys and rollbacks. Version 2
 * of each adds a last step. {@link ShopLedger} has what each customer must have paid and received.
 */
final class ShopFlows extends Part<ShopFlows.Handle> {
  /** Release 1 has only version 1. */
  private static final int KNOWS_2 = 2;

  private static final int STARTS_2 = 3;

  /** It has the steps of version 2 under the number 1. */
  static final int FORGETS = 4;

  private static final List<List<Integer>> SEQUENCES =
      List.of(
          List.of(KNOWS_2, STARTS_2, KNOWS_2),
          List.of(STARTS_2, 1, STARTS_2),
          List.of(FORGETS, 1),
          List.of(FORGETS, STARTS_2),
          List.of(STARTS_2, FORGETS, KNOWS_2));

  record Handle(
      int version,
      Sagas<Basket> baskets,
      Sagas<Subscription> subscriptions,
      Optional<SagaParticipant<Order, Integer>> stock) {
    Sagas<?> of(Purchase purchase) {
      return purchase.isBasket() ? baskets : subscriptions;
    }
  }

  private final ShopLedger ledger = new ShopLedger(run, this);
  private final Calls starts = new Calls(run, "purchase");
  private final Map<Long, Purchase> purchases = new TreeMap<>();
  private Duration jumped = Duration.ZERO;

  ShopFlows(Run run) {
    super(run, "shop");
  }

  @Override
  Handle start(Instance node) {
    var transactions = Transactions.get(node.system());
    if (!node.usesTransactions()) {
      return new Handle(
          1,
          transactions.remoteSagas("basket", 1, Basket.class),
          transactions.remoteSagas("subscription", 1, Subscription.class),
          Optional.empty());
    }
    var stock =
        transactions
            .participant("stock", Order.class, Integer.class)
            .statePer(Order::item, 0)
            .action("reserve", (reserved, line) -> reserved + line.quantity())
            .compensation("release", (reserved, line) -> reserved - line.quantity())
            .start();
    Cards cards = ledger.cards(node);
    Mailer mailer = ledger::mail;
    return new Handle(
        node.release() == STARTS_2 ? 2 : 1,
        deploy(node, it -> Baskets.flow(it, cards, mailer)),
        deploy(node, it -> Subscriptions.flow(it, cards, mailer)),
        Optional.of(stock));
  }

  private <T> Sagas<T> deploy(Instance node, IntFunction<SagaFlow<T>> example) {
    var transactions = Transactions.get(node.system());
    SagaFlow<T> first = example.apply(1);
    SagaFlow<T> second = example.apply(node.release() == FORGETS ? 1 : 2);
    second.step("thank", it -> ledger.mail(it.idempotencyKey(), "Thank you"));
    return switch (node.release()) {
      case KNOWS_2 -> transactions.sagas(first, second.build());
      case STARTS_2 -> transactions.sagas(second, first.build());
      case FORGETS -> transactions.sagas(second);
      default -> transactions.sagas(first);
    };
  }

  /** Returns the time of the cluster's calendar. */
  Instant now() {
    return run.sim.instant().plus(jumped);
  }

  Purchase purchase(long id) {
    return purchases.get(id);
  }

  @Override
  void request(Instance node, Handle handle, long id) {
    var purchase = new Purchase(id, handle.version(), LocalDate.ofInstant(now(), ZoneOffset.UTC));
    purchases.put(id, purchase);
    CompletionStage<?> start =
        purchase.isBasket()
            ? start(handle.baskets(), purchase, purchase.basket(), Baskets.CONFIRMED)
            : start(
                handle.subscriptions(), purchase, purchase.subscription(), Subscriptions.CANCELLED);
    boolean isRefused = node.release() == FORGETS && node.usesTransactions();
    starts
        .track(node, id, start)
        .whenComplete(
            (result, failure) -> {
              require(Promise.NO_EFFECT, !isRefused || failure != null, "%d was not refused", id);
              if (Guard.cause(failure) instanceof UnavailableException it
                  && it.getMessage().contains("version 1 has the new step 'thank'")) {
                require(Promise.GOOD_WORK_SUCCEEDS, isRefused, "%d failed with %s", id, it);
                run.sim.reached("a forgotten version number");
              }
            });
  }

  private static <T> CompletionStage<?> start(
      Sagas<T> sagas, Purchase purchase, T data, Signal<Boolean> signal) {
    return purchase.signalsFirst()
        ? startWithSignal(sagas, purchase.key(), data, signal)
        : sagas.start(purchase.key(), data);
  }

  /** Simulating every heartbeat would take hours, so the clocks move ahead before each deploy. */
  void passMonths(IntConsumer deploy) {
    run.traffic.pause();
    var random = run.swarm.random("months");
    int release = 1;
    for (int next : SEQUENCES.get(random.nextInt(SEQUENCES.size()))) {
      send(random.nextInt(4, 12));
      run.sim.runFor(ledger.provider.usualLatency().plusMillis(random.nextInt(2_000)));
      Duration jump = ofDays(random.nextInt(4, 45));
      jumped = jumped.plus(jump);
      run.sim.nodes().forEach(it -> it.clocks().jump(jump));
      for (int i = 0; i < 8; i++) { // while two releases run
        run.sim.after(Duration.ofMillis(random.nextInt(30_000)), () -> send(1));
      }
      deploy.accept(next);
      run.operator.awaitCluster();
      confirmSome(release == STARTS_2 && next == 1);
      release = next;
    }
    run.sim.runFor(Duration.ofSeconds(30));
  }

  private void send(int requests) {
    IntStream.range(0, requests).forEach(any -> run.traffic.send(this, run.traffic.nextId()));
  }

  /** A signal is stored even while no node has its saga's version. */
  private void confirmSome(boolean isAfterAnUnpreparedRollback) {
    for (Purchase it : List.copyOf(purchases.values())) {
      var saga =
          it.confirmsLater() && !ledger.isConfirmed(it)
              ? find(it)
              : Optional.<Saga.Standing>empty();
      if (saga.isPresent()) {
        var reply =
            ask(handle -> handle.baskets().signal(it.key(), Baskets.CONFIRMED, true, it.key()));
        var again =
            ask(
                "n2",
                handle -> handle.baskets().signal(it.key(), Baskets.CONFIRMED, true, it.key()));
        require(
            Promise.APPLIED_ONCE,
            reply != Signal.Delivery.ACCEPTED || again == reply,
            "the repeated confirmation of %s is %s",
            it.key(),
            again);
        ledger.confirmed(it, reply);
        if (isAfterAnUnpreparedRollback && saga.get().version() == 2) {
          run.sim.reached("a signal for a version that no node has");
        }
      }
    }
  }

  private Optional<Saga.Standing> find(Purchase purchase) {
    return ask(it -> it.of(purchase).find(purchase.key()));
  }

  @Override
  void audit() {
    starts.awaitCompletion();
    var started = purchases.values().stream().filter(it -> find(it).isPresent()).toList();
    starts.compareWith(started.stream().map(Purchase::id).toList());
    var sagas = awaitAll(started, false);
    checkCounts(sagas, true);
    checkCounts(sagas, false);
    sagas.forEach((id, saga) -> end(purchases.get(id), saga));
    awaitAll(started, true).forEach((id, saga) -> ledger.check(purchases.get(id), saga));
    for (String item : Purchase.ITEMS) {
      int reserved = ask(it -> it.stock().orElseThrow().state(item));
      require(
          Promise.TOTALS_ADD_UP,
          reserved == ledger.shipped(item),
          "%d of %s are reserved",
          reserved,
          item);
    }
    purchases.values().stream().filter(it -> !started.contains(it)).forEach(ledger::checkUntouched);
  }

  /** Waits until each saga has finished, or else waits for a later day. */
  private Map<Long, Saga.Standing> awaitAll(List<Purchase> started, boolean mustEnd) {
    var settled = new TreeMap<Long, Saga.Standing>();
    run.await(
        Promise.WORK_ENDS,
        name,
        ofMinutes(15),
        () -> {
          for (Purchase it : started) {
            var saga = settled.containsKey(it.id()) ? settled.get(it.id()) : find(it).orElseThrow();
            if (!saga.status().ended() && (mustEnd || !waitsForLater(saga))) {
              return List.of(saga);
            }
            settled.put(it.id(), saga);
          }
          return ledger.provider.inProgress();
        });
    return settled;
  }

  private boolean waitsForLater(Saga.Standing saga) {
    return saga.note().startsWith("waits for")
        && Instant.parse(saga.note().replaceFirst(".* until ", "")).isAfter(now());
  }

  private void checkCounts(Map<Long, Saga.Standing> sagas, boolean ofBaskets) {
    var expected =
        sagas.entrySet().stream()
            .filter(it -> purchases.get(it.getKey()).isBasket() == ofBaskets)
            .map(Map.Entry::getValue)
            .filter(it -> !it.status().ended())
            .collect(Collectors.groupingBy(Saga.Standing::version, Collectors.counting()));
    var counted =
        ask(it -> Sagas.versions(ofBaskets ? it.baskets() : it.subscriptions())).stream()
            .filter(it -> it.unfinished() > 0)
            .collect(
                Collectors.toMap(ShardSurvey.Version::version, ShardSurvey.Version::unfinished));
    require(
        Promise.PROBLEMS_ARE_VISIBLE,
        counted.equals(expected),
        "%s are counted as %s",
        expected,
        counted);
  }

  private void end(Purchase purchase, Saga.Standing saga) {
    if (saga.status().ended()) {
      return;
    }
    String node = run.has(Feature.THIN_CLIENT) ? Run.CLIENT : "n2";
    ledger.endedByCustomer(purchase);
    boolean isAccepted =
        purchase.isBasket()
            ? ask(node, it -> it.baskets().cancel(purchase.key(), "not confirmed"))
            : ask(
                    node,
                    it ->
                        it.subscriptions()
                            .signal(purchase.key(), Subscriptions.CANCELLED, true, purchase.key()))
                == Signal.Delivery.ACCEPTED;
    require(Promise.REQUESTS_TAKE_EFFECT, isAccepted, "%s could not be ended", purchase.key());
  }

  /** The first value ends both loops, so a retry is harmless with and without an id. */
  private static <T> CompletionStage<?> startWithSignal(
      Sagas<T> sagas, String key, T data, Signal<Boolean> signal) {
    return key.hashCode() % 2 == 0
        ? sagas.startWithSignal(key, data, signal, true, key)
        : sagas.startWithSignal(key, data, signal, true);
  }
}
