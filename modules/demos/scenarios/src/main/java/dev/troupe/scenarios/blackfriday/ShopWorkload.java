package dev.troupe.scenarios.blackfriday;

import dev.troupe.core.extension.Troupe;
import dev.troupe.demos.blackfriday.Cart;
import dev.troupe.demos.blackfriday.Providers;
import dev.troupe.demos.blackfriday.Shop;
import dev.troupe.scenarios.blackfriday.checkers.AuditedCart;
import dev.troupe.scenarios.blackfriday.checkers.Cases;
import dev.troupe.scenarios.blackfriday.checkers.EveryReplicaHasTheCart;
import dev.troupe.scenarios.blackfriday.checkers.GossipTracksTheNode;
import dev.troupe.scenarios.blackfriday.checkers.HeartbeatsResume;
import dev.troupe.scenarios.blackfriday.checkers.PaymentsMatchOrders;
import dev.troupe.scenarios.blackfriday.checkers.PhiDetectsTheCrash;
import dev.troupe.scenarios.blackfriday.checkers.SagasFailOver;
import dev.troupe.scenarios.blackfriday.checkers.Timeline;
import dev.troupe.workload.Call;
import dev.troupe.workload.Client;
import dev.troupe.workload.Operation;
import dev.troupe.workload.Plan;
import dev.troupe.workload.Run;
import dev.troupe.workload.Workload;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/**
 * Each turn brings a new customer, who puts two items into a cart and checks out. A customer whose
 * request fails leaves. The audit reads each cart's order, and each node's replica of the cart.
 *
 * <p>It uses only the public API, as your own workload would.
 */
public final class ShopWorkload implements Workload<ShopWorkload.Node> {
  private static final String RESOURCES = "dev/troupe/demos/blackfriday/";
  private static final List<String> ITEMS = List.copyOf(Cart.PRICES.keySet());

  /** One in this many orders cannot be shipped, and must be refunded. */
  private static final int UNDELIVERABLE = 6;

  record Node(Shop shop, ShopProbe probe) {}

  record Addition(String cart, String item) {}

  record Checkout(String cart, String address) {}

  private record Operations(
      Operation<Addition, Void> add,
      Operation<Checkout, Void> checkout,
      Operation<String, Shop.OrderStatus> order,
      Operation<String, AuditedCart.Replica> replica) {}

  @Override
  public String configResource() {
    return RESOURCES + "application.conf";
  }

  @Override
  public Node start(ActorContext<?> guardian) {
    ActorSystem<?> system = guardian.getSystem();
    String ledger = system.settings().config().getString("troupe.scenario.database");
    var shop = new Shop(system, new Providers(ledger, Troupe.get(system).node().trace()));
    return new Node(shop, new ShopProbe(system, shop));
  }

  @Override
  public void define(Plan<Node> plan) {
    var shop =
        new Operations(
            plan.operation("add", Addition.class, (node, it) -> node.shop.add(it.cart, it.item)),
            plan.operation(
                "checkout", Checkout.class, (node, it) -> node.shop.checkOut(it.cart, it.address)),
            plan.operation(
                "order", String.class, Shop.OrderStatus.class, (node, it) -> node.shop.order(it)),
            plan.operation(
                "replica",
                String.class,
                AuditedCart.Replica.class,
                (node, it) -> node.probe.replica(it)));
    plan.sharedDatabase(RESOURCES + "ledger.sql");
    plan.clients(client -> visit(client, shop));

    plan.audit(plan.query("is-open", Boolean.class, node -> node.probe.requireOpen()));
    plan.audit(shop.order, run -> names(run, shop));
    var repair = plan.operation("repair", String.class, (node, it) -> node.probe.repair(it));
    plan.audit(repair, run -> hasRestoredDisk(run) ? names(run, shop) : List.of());
    plan.audit(shop.replica, run -> names(run, shop));

    expect(
        plan,
        HeartbeatsResume.NAME,
        (run, cases) -> HeartbeatsResume.check(timeline(run, shop), cases));
    expect(
        plan,
        PhiDetectsTheCrash.NAME,
        (run, cases) -> PhiDetectsTheCrash.check(timeline(run, shop), cases));
    expect(
        plan,
        GossipTracksTheNode.NAME,
        (run, cases) -> GossipTracksTheNode.check(timeline(run, shop), cases));
    expect(
        plan,
        EveryReplicaHasTheCart.NAME,
        (run, cases) -> EveryReplicaHasTheCart.check(carts(run, shop), cases));
    expect(
        plan,
        SagasFailOver.NAME,
        (run, cases) -> SagasFailOver.check(timeline(run, shop), carts(run, shop), cases));
    expect(
        plan,
        PaymentsMatchOrders.NAME,
        (run, cases) -> PaymentsMatchOrders.check(carts(run, shop), cases));
  }

  /**
   * @param check returns what it has checked
   */
  private static void expect(Plan<Node> plan, String name, BiFunction<Run, Cases, String> check) {
    plan.expectEventually(name, run -> run.summarize(check.apply(run, new Cases(run::check))));
  }

  private static CompletionStage<?> visit(Client client, Operations shop) {
    String cart = "customer-" + client.turn();
    String address =
        client.turn() % UNDELIVERABLE == 0 ? Providers.UNREACHABLE : client.turn() + " Main Street";
    return client
        .call(shop.add, new Addition(cart, client.oneOf(ITEMS)))
        .thenCompose(added -> client.call(shop.add, new Addition(cart, client.oneOf(ITEMS))))
        .thenCompose(added -> client.call(shop.checkout, new Checkout(cart, address)));
  }

  /** Such a replica has lost writes that it had acknowledged, and for which there are no hints. */
  private static boolean hasRestoredDisk(Run run) {
    return run.events("disk-changed").stream().anyMatch(it -> it.text("change").equals("old-disk"));
  }

  private static Timeline timeline(Run run, Operations shop) {
    Instant end =
        run.audited(shop.order).stream()
            .map(Call::end)
            .max(Instant::compareTo)
            .orElse(Instant.EPOCH);
    return new Timeline(
        run.nodes(),
        run.events(Timeline.eventNames()),
        ChronoUnit.MICROS.between(Instant.EPOCH, end));
  }

  private static List<String> names(Run run, Operations shop) {
    return run.calls(shop.add).stream().map(it -> it.argument().cart).distinct().toList();
  }

  private static List<AuditedCart> carts(Run run, Operations shop) {
    var additions = byCart(run.succeeded(shop.add), Addition::cart);
    var checkouts = byCart(run.succeeded(shop.checkout), Checkout::cart);
    var replicas = byCart(run.audited(shop.replica), name -> name);
    var carts = new ArrayList<AuditedCart>();
    byCart(run.audited(shop.order), name -> name)
        .forEach(
            (name, reads) -> {
              var added = new TreeMap<String, Long>();
              for (var it : additions.getOrDefault(name, List.of())) {
                added.put(it.argument().item, Cart.PRICES.get(it.argument().item));
              }
              Shop.OrderStatus order = reads.getLast().result();
              carts.add(
                  new AuditedCart(
                      name,
                      added,
                      checkouts.containsKey(name),
                      order.state(),
                      order.ledger().stream().map(Providers.Entry::effect).toList(),
                      order.ledger().stream().map(Providers.Entry::cents).toList(),
                      replicas.getOrDefault(name, List.of()).stream()
                          .map(Call::result)
                          .distinct()
                          .toList()));
            });
    return carts;
  }

  private static <I, O> SortedMap<String, List<Call<I, O>>> byCart(
      List<Call<I, O>> calls, Function<I, String> cart) {
    return calls.stream()
        .collect(
            Collectors.groupingBy(
                it -> cart.apply(it.argument()), TreeMap::new, Collectors.toList()));
  }
}
