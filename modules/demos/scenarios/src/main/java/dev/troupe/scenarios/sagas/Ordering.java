package dev.troupe.scenarios.sagas;

import dev.troupe.demos.shop.PaymentsRole;
import dev.troupe.demos.shop.ShopRoles;
import dev.troupe.harness.cluster.NodeSpec;
import dev.troupe.harness.run.Clients;
import dev.troupe.node.Roles;
import dev.troupe.pekko.PluginAccess;
import dev.troupe.scenarios.sagas.checkers.EachEffectOnce;
import dev.troupe.scenarios.sagas.checkers.EveryOrderEnds;
import dev.troupe.scenarios.sagas.checkers.NoParcelWithoutPayment;
import dev.troupe.scenarios.sagas.checkers.NoPaymentWithoutParcel;
import dev.troupe.scenarios.sagas.checkers.NothingAcknowledgedIsLost;
import dev.troupe.scenarios.sagas.checkers.views.ViewEqualsEvents;
import dev.troupe.scenarios.sagas.checkers.views.ViewKeepsAnswering;
import dev.troupe.scenarios.sagas.checkers.views.ViewNeverGoesBack;
import dev.troupe.scenarios.stage.ClientContext;
import dev.troupe.scenarios.stage.FixedRateClients;
import dev.troupe.scenarios.stage.Job;
import dev.troupe.scenarios.store.checkers.EverybodyIsServed;
import dev.troupe.transactions.outbox.Receipt.Taken;
import dev.troupe.transactions.outbox.Sink;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** A shop: orders that need stock, a payment and a parcel. */
public final class Ordering {

  static final String DECLINED = "card-declined";
  static final String UNREACHABLE = "Atlantis";

  /** The services. Each runs on the node of the same name. */
  static final List<String> SERVICES = List.of("stock", "payments", "shipping");

  /** The longest allowed outage of the payments view: a restart of its node on a busy machine. */
  private static final Duration LONGEST_SILENCE = Duration.ofSeconds(60);

  /** The time allowed for downing a failed node and starting its services elsewhere. */
  private static final Duration LONGEST_MOVE = Duration.ofSeconds(30);

  private Ordering() {}

  /** {@code node-1} to {@code node-N} own the orders, and each service has its own node. */
  public static Job job() {
    return onFixedNodes(orders("ordering", OrderingClients::new))
        .twin(
            "saga",
            "the services are called in sequence, from memory, with try and catch",
            Roles.standard().with("orders", NaiveOrchestrator::role))
        .twin(
            "idempotent",
            "the payment service generates the idempotency keys, so a retry is another payment",
            Roles.standard().with("payments", RekeyingProxy::role));
  }

  /** The same without an orchestrator: services react to events. */
  public static Job choreographed() {
    return onFixedNodes(orders("choreographing", OrderingClients::new))
        .nodeSetting("troupe.orders.choreographed", true)
        .nodeSetting("troupe.outbox.timeout", "1s")
        .nodeSetting("troupe.outbox.exponential-max-wait-duration", "1s")
        .twin(
            "choreography",
            "each event is sent once, without retries",
            Roles.standard().with(new ShopRoles(Ordering::once).byName()));
  }

  private static Sink once(Sink others) {
    return (message, deadline) -> {
      others.send(message, deadline);
      return CompletableFuture.completedFuture(new Taken());
    };
  }

  /** Orders and services run on any node, and fail over. */
  public static Job moving() {
    return orders("moving", MovingClients::new)
        .checkedBy(new EverybodyIsServed("place", "order", LONGEST_MOVE))
        .inCluster()
        .electingRarely()
        .fewest(3)
        .hosting("shop")
        .nodeSetting("pekko.cluster.roles", List.of("shop")) // for simulated nodes
        .including("troupe-failover.conf")
        // Five JVMs that share a machine pause for longer than the include allows.
        .nodeSetting("pekko.cluster.failure-detector.acceptable-heartbeat-pause", "3s")
        .nodeSetting("pekko.persistence.journal.plugin", "troupe.cluster-journal")
        .nodeSetting("pekko.persistence.snapshot-store.plugin", "troupe.cluster-snapshot-store")
        .nodeSetting("troupe.cluster-journal.nodes", nodes -> nodes)
        .nodeSetting("troupe.cluster-journal.groups", 1)
        .nodeSetting("troupe.cqrs.read-journal", "troupe.cluster-read-journal")
        .nodeSetting("troupe.orders.owners", List.of("orders-1", "orders-2", "orders-3"))
        // A service that cannot reach a majority of its journal nodes stops, and is restarted.
        .allowingFailure(PluginAccess.FAILURE)
        .twin(
            "resolver",
            "unreachable nodes are never downed, so their services do not fail over",
            "pekko.cluster.downing-provider-class",
            "")
        .reached("home-moved", run -> run.later("home-opened"));
  }

  private static Job orders(String name, Function<ClientContext, Clients> clients) {
    return shop(name, clients)
        .checkedBy(
            new NoParcelWithoutPayment(),
            new NoPaymentWithoutParcel(),
            new EveryOrderEnds(),
            new EachEffectOnce(),
            new NothingAcknowledgedIsLost());
  }

  /** The same shop, with a view of payments by day that clients read and rebuild. */
  public static Job reporting() {
    return onFixedNodes(shop("reporting", ReportingClients::new))
        .twin(
            "cqrs",
            "the view's offset is saved once per second, separately from its rows",
            Roles.standard()
                .with("payments", new PaymentsRole(ShopRoles.STANDARD, NonAtomicOffset::create)))
        .checkedBy(
            new ViewEqualsEvents(),
            new ViewNeverGoesBack(),
            new ViewKeepsAnswering(LONGEST_SILENCE))
        .reached("view-rebuilt", run -> run.later("view-built"))
        .reached("crashed-while-rebuilding", run -> new RunStatistics(run).crashedWhileBuilding())
        .tracePoints("charged", "refunded", "view-building", "view-built", "view-updated")
        .figures(run -> new RunStatistics(run).viewed());
  }

  private static Job shop(String name, Function<ClientContext, Clients> clients) {
    return new Job(name, clients)
        .settings(FixedRateClients.SETTINGS)
        .withLocalDatabases()
        .nodeSetting("troupe.saga.owners.stock", "stock")
        .nodeSetting("troupe.saga.owners.payments", "payments")
        .nodeSetting("troupe.saga.owners.shipping", "shipping")
        // One item is plentiful, and the other runs out.
        .nodeSetting("troupe.shop.items.anvil.pieces", 100_000)
        .nodeSetting("troupe.shop.items.anvil.cents", 4_900)
        .nodeSetting("troupe.shop.items.rope.pieces", 20)
        .nodeSetting("troupe.shop.items.rope.cents", 1_200)
        .nodeSetting("troupe.payments.declined", List.of(DECLINED))
        .nodeSetting("troupe.payments.daily-limit", Integer.MAX_VALUE)
        .nodeSetting("troupe.cqrs.batch-size", 1) // makes a rebuild slow enough to be interrupted
        .nodeSetting("troupe.shipping.unreachable", List.of(UNREACHABLE))
        // The retries outlast every fault, so a parked saga is not just due to a short timeout.
        .nodeSetting("troupe.orders.retry.timeout", "1000ms")
        .nodeSetting("troupe.orders.retry.max-attempts", 25)
        .nodeSetting("troupe.orders.retry.wait-duration", "100ms")
        .nodeSetting("troupe.orders.retry.exponential-max-wait-duration", "1000ms")
        .reached("saga-compensated", run -> new RunStatistics(run).ended("COMPENSATED"))
        .reached("orchestrator-crashed-mid-saga", run -> new RunStatistics(run).crashedMidSaga())
        .reached("reply-lost", run -> run.later("step-retried"))
        .reached("charge-refunded", run -> run.later("refunded"))
        .reached("node-crashed", run -> run.later("crashed"))
        .tracePoints(
            "reserved",
            "charged",
            "booked",
            "taken-on",
            "shipped",
            "released",
            "refunded",
            "cancelled",
            "refused",
            "undone-before-done",
            "saga-started",
            "step-decided",
            "step-done",
            "step-retried",
            "saga-compensating",
            "compensation-decided",
            "compensation-done",
            "saga-parked",
            "saga-ended")
        .figures(run -> new RunStatistics(run).figures());
  }

  /** Places the orders and services on fixed nodes. */
  private static Job onFixedNodes(Job shop) {
    return shop.hosting("orders")
        .others(SERVICES.stream().map(service -> new NodeSpec(service, List.of(service))).toList())
        .keepingMembers()
        .nodeSetting("troupe.orders.owners", Ordering::owners);
  }

  private static List<String> owners(List<String> nodes) {
    return nodes.stream().filter(node -> !SERVICES.contains(node)).toList();
  }
}
