package com.example.market;

import com.example.shop.Cards;
import com.example.shop.Order;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.typedsaga.Signal;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** The payments and mails of {@link ShopFlows}, and what they must be for each outcome. */
final class ShopLedger {
  final Provider provider;
  private final Run run;
  private final ShopFlows shop;
  private final ProviderLedger payments = new ProviderLedger();

  /** The steps that have sent a mail, by purchase. */
  private final Map<Long, Set<String>> mails = new TreeMap<>();

  private final Map<Long, Integer> requests = new TreeMap<>();
  private final Map<Long, Signal.Delivery> confirmations = new TreeMap<>();
  private final Map<Long, Instant> endedByCustomer = new TreeMap<>();
  private final Map<Long, List<Order>> shipped = new TreeMap<>();

  ShopLedger(Run run, ShopFlows shop) {
    this.run = run;
    this.shop = shop;
    this.provider = new Provider(run);
  }

  /** A key looks like {@code basket:p12/1/charge[0]}. */
  private Purchase purchaseOf(String key) {
    return shop.purchase(Long.parseLong(key.replaceAll(".*:p|/.*", "")));
  }

  void mail(String key, String text) {
    mails.computeIfAbsent(purchaseOf(key).id(), any -> new TreeSet<>()).add(key.split("/", 3)[2]);
  }

  Cards cards(Instance node) {
    return new Cards() {
      @Override
      public String charge(String key, long cents) throws IOException, InterruptedException {
        return send(node, key, () -> pay(key, cents));
      }

      @Override
      public void refund(String key, String payment) throws IOException, InterruptedException {
        send(node, key, () -> payments.refund(payment));
      }
    };
  }

  private String send(Instance node, String key, Supplier<String> operation)
      throws IOException, InterruptedException {
    try {
      return provider.send(node, key, operation).get();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof RejectedException declined) {
        throw declined;
      }
      throw new IOException(e);
    }
  }

  /** It numbers the payments itself, so that it does not depend on the form of their keys. */
  private String pay(String key, long cents) {
    Purchase purchase = purchaseOf(key);
    int number = requests.merge(purchase.id(), 1, Integer::sum) - 1;
    shop.require(
        Promise.REQUESTS_TAKE_EFFECT,
        purchase.isBasket()
            || !shop.now().plusSeconds(60).isBefore(purchase.subscription().dueAt(number + 1)),
        "%s is charged before it is due",
        key);
    if (purchase.isDeclined(number)) {
      throw RejectedException.conclusive("the card is declined");
    }
    return payments.pay(purchase.id(), number + ": " + cents, key);
  }

  boolean isConfirmed(Purchase basket) {
    return confirmations.containsKey(basket.id());
  }

  void confirmed(Purchase basket, Signal.Delivery reply) {
    confirmations.put(basket.id(), reply);
  }

  void endedByCustomer(Purchase purchase) {
    endedByCustomer.put(purchase.id(), shop.now());
  }

  int shipped(String item) {
    return shipped.values().stream()
        .flatMap(List::stream)
        .filter(it -> it.item().equals(item))
        .mapToInt(Order::quantity)
        .sum();
  }

  void checkUntouched(Purchase purchase) {
    expect(purchase, "was not started", List.of(), List.of());
  }

  void check(Purchase purchase, Saga.Standing saga) {
    shop.require(
        Promise.REQUESTS_TAKE_EFFECT,
        saga.version() == purchase.version(),
        "%s ran version %d",
        purchase,
        saga.version());
    boolean completes = purchase.isBasket() ? checkBasket(purchase) : checkSubscription(purchase);
    shop.require(
        Promise.GOOD_WORK_SUCCEEDS,
        saga.status() == (completes ? SagaStatus.COMPLETED : SagaStatus.COMPENSATED),
        "%s is %s: %s",
        purchase,
        saga.status(),
        saga.note());
  }

  private boolean checkBasket(Purchase purchase) {
    List<Order> lines = purchase.basket().lines();
    boolean isConfirmed =
        purchase.signalsFirst() || confirmations.get(purchase.id()) == Signal.Delivery.ACCEPTED;
    boolean completes =
        isConfirmed && IntStream.range(0, lines.size()).noneMatch(purchase::isDeclined);
    long reminders = mailsOf(purchase).stream().filter(it -> it.startsWith("remind")).count();
    if (!isConfirmed && !endedByCustomer.containsKey(purchase.id())) {
      run.sim.reached("a basket that was never confirmed");
      reminders = 2;
    }
    var sent =
        new ArrayList<>(
            List.of("remind", "remind#2")
                .subList(0, purchase.signalsFirst() ? 0 : (int) Math.min(reminders, 2)));
    var paid = new ArrayList<String>();
    if (completes) {
      shipped.put(purchase.id(), lines);
      sent.addAll(lastMails(purchase, "ship"));
      IntStream.range(0, lines.size()).forEach(it -> paid.add(it + ": " + lines.get(it).cents()));
    } else if (requests.getOrDefault(purchase.id(), 0) > 1) {
      run.sim.reached("a refund of earlier lines");
    }
    expect(purchase, completes ? "has shipped" : "has failed", paid, sent);
    return completes;
  }

  private boolean checkSubscription(Purchase purchase) {
    Instant end =
        purchase.signalsFirst()
            ? Instant.MIN
            : endedByCustomer.getOrDefault(purchase.id(), shop.now());
    var paid = new ArrayList<String>();
    boolean isDeclined = false;
    while (!isDeclined && purchase.subscription().dueAt(paid.size() + 1L).isBefore(end)) {
      isDeclined = purchase.isDeclined(paid.size());
      if (!isDeclined) {
        paid.add(paid.size() + ": 900");
      }
    }
    if (paid.size() > 1) {
      run.sim.reached("a second renewal");
    }
    expect(purchase, "has ended", paid, isDeclined ? List.of() : lastMails(purchase, "end"));
    return !isDeclined;
  }

  private static List<String> lastMails(Purchase purchase, String first) {
    return purchase.version() == 2 ? List.of(first, "thank") : List.of(first);
  }

  private Set<String> mailsOf(Purchase purchase) {
    return mails.getOrDefault(purchase.id(), Set.of());
  }

  private void expect(Purchase purchase, String outcome, List<String> paid, List<String> sent) {
    shop.require(
        Promise.TOTALS_ADD_UP,
        payments.paidFor(purchase.id()).equals(paid) && mailsOf(purchase).equals(Set.copyOf(sent)),
        "%s %s, with the payments %s and the mails %s instead of %s and %s",
        purchase,
        outcome,
        payments.paidFor(purchase.id()),
        mailsOf(purchase),
        paid,
        sent);
  }
}
