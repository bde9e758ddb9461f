package dev.troupe.transactions.swarm;

import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.Peers;
import dev.troupe.simulation.HostileInput;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.Swarm;
import dev.troupe.transactions.saga.Facts;
import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.saga.Saga.Standing;
import dev.troupe.transactions.saga.SagaStatus;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Starts sagas, polls them and acts as their operator. Every accepted saga must finish, with all of
 * its actions in effect or none, and keep its outcome. Sagas that were started before a disk lost
 * data are exempt; later ones are not.
 */
final class SagaWorkload implements Workload {

  /** Equals {@code troupe.saga.sessions.max-retry-duration}. */
  private static final Duration LONGEST_RETRY = Duration.ofSeconds(5);

  private static final int PROBES = 10;

  private static final class Order {
    String definition;
    Facts facts;
    boolean isProbe;

    /** When the first start was sent whose outcome is unknown. */
    Duration sentAt;

    boolean isAccepted;

    /** It was never started, or its owner no longer knows it. */
    boolean isGone;

    Standing last;

    boolean isFinished() {
      return last != null && last.status().ended();
    }
  }

  private final SagaDeployment deployment;
  private final RandomGenerator random;
  private final HostileInput input;
  private final boolean hostileStrings;
  private final boolean oddDurations;
  private final boolean slowSagas;
  private final boolean evicts;
  private final boolean clientPerOrder;
  private final int perSecond;
  private final Map<RequestKey, Order> orders = new LinkedHashMap<>();
  private Simulation sim;
  private Peers<Saga.Command> owners;
  private ActorRef<Object> replies;
  private boolean isLoading = true;
  private int loans;

  /**
   * @param evicts whether owners keep so few finished sagas that some are evicted
   */
  SagaWorkload(Swarm swarm, boolean choreographed, boolean evicts) {
    this.deployment = new SagaDeployment(swarm, choreographed);
    this.random = swarm.random("orders");
    this.input = swarm.input("orders");
    this.hostileStrings = swarm.enabled("hostile-strings");
    this.oddDurations = !choreographed && swarm.enabled("odd-durations", 0.3);
    this.slowSagas = !choreographed && swarm.enabled("slow-sagas", 0.3);
    this.clientPerOrder = swarm.enabled("client-per-order");
    this.perSecond = swarm.pick("orders per second", 1, 2);
    this.evicts = evicts;
  }

  @Override
  public void startServer(NodeContext node, ActorContext<?> context) {
    deployment.start(node, context);
  }

  @Override
  public void startClient(NodeContext node, ActorContext<?> context) {
    owners = node.discovery().peers(Saga.KEY);
    replies =
        context.spawn(
            Behaviors.receiveMessage(
                reply -> {
                  received(reply);
                  return Behaviors.same();
                }),
            "replies");
  }

  @Override
  public void attach(Simulation simulation) {
    sim = simulation;
    sim.healthCheck(
        "new sagas are accepted",
        () -> orders.values().stream().allMatch(it -> !it.isProbe || it.isAccepted));
    sim.healthCheck(
        "accepted sagas finish",
        () ->
            orders.values().stream()
                .filter(it -> it.isAccepted && isChecked(it) && it.definition.equals("order"))
                .allMatch(it -> it.isFinished() || it.isGone));
  }

  private boolean isChecked(Order order) {
    return order.isProbe || sim.damagedNodes().isEmpty();
  }

  @Override
  public void tick() {
    for (int i = 0; isLoading && i < perSecond; i++) {
      addOrder();
    }
    orders.forEach(
        (id, order) -> {
          if (order.isGone || order.isFinished()) {
            return;
          }
          order.sentAt = order.sentAt == null ? sim.time() : order.sentAt;
          boolean mayRetry = sim.time().minus(order.sentAt).compareTo(LONGEST_RETRY) < 0;
          send(
              id,
              !order.isAccepted && mayRetry
                  ? new Saga.Start(id, order.definition, order.facts, replies.narrow())
                  : new Saga.Get(id, replies.narrow()));
        });
    if (!isLoading && !sim.damagedNodes().isEmpty()) {
      var list = new Saga.ListSagas(Optional.empty(), Optional.empty(), 100, replies.narrow());
      deployment.owners.forEach(owner -> owners.tell(owner, list));
    }
  }

  private void addOrder() {
    var order = new Order();
    order.definition = "order";
    if (slowSagas && loans < 4) {
      loans++;
      order.definition = "loan";
    } else if (oddDurations && orders.size() % 20 == 5) {
      order.definition = "odd";
    }
    order.facts = Facts.of("refuse", new String[] {"reserve", "charge", "", ""}[random.nextInt(4)]);
    long number = orders.size() + 1;
    try {
      String client = clientPerOrder ? "web-" + number : "web";
      if (hostileStrings && random.nextBoolean()) {
        client = input.string(Saga.LONGEST_CLIENT);
        order.facts = order.facts.with("x" + input.shortString(), input.string(1_000));
      }
      var start = new Saga.Start(new RequestKey(client, number), "order", order.facts, null);
      orders.put(start.id(), order);
    } catch (IllegalArgumentException rejected) {
      sim.reached("input rejected");
    }
  }

  private void send(RequestKey id, Saga.Command command) {
    owners.tell(deployment.owner(id), command);
  }

  private void received(Object reply) {
    switch (reply) {
      case Saga.Started it -> orders.get(it.id()).isAccepted = true;
      case Saga.AlreadyStarted it -> orders.get(it.id()).isAccepted = true;
      case Saga.Overloaded it -> {
        sim.reached("overloaded");
        Order order = orders.get(it.id());
        order.sentAt = order.isProbe ? null : order.sentAt;
      }
      case Saga.NoSuchSaga it -> missing(orders.get(it.id()));
      case Standing it -> observed(it);
      case Saga.Page page ->
          // A lost disk can leave sagas that never finish, and that count towards max-running.
          page.sagas().stream()
              .filter(it -> !it.status().ended() && !orders.get(it.id()).isProbe)
              .forEach(it -> operate(it.id(), true));
      case Saga.StartExpired it -> sim.reached("start expired");
      // It was parked for another reason before its definition was edited.
      case Saga.NotRegistered it when deployment.editedInPlace -> {
        sim.reached("parked saga cannot be resumed");
        operate(it.id(), true);
      }
      case Saga.OperatorReply it -> {}
      default -> throw new AssertionError("unexpected reply " + reply);
    }
  }

  private void missing(Order order) {
    if (order.isAccepted && isChecked(order) && !evicts) {
      throw new AssertionError("an accepted saga is lost");
    }
    if (order.isProbe && !order.isAccepted) {
      order.sentAt = null;
    } else {
      sim.reached(order.isAccepted ? "evicted" : "never started");
      order.isGone = true;
    }
  }

  private void observed(Standing saga) {
    Order order = orders.get(saga.id());
    if (order.isFinished()
        && !isLoading
        && isChecked(order)
        && saga.status() != order.last.status()) {
      throw new AssertionError("a finished saga is now " + saga.status());
    }
    order.isAccepted = true;
    order.last = order.isFinished() ? order.last : saga;
    if (saga.status() == SagaStatus.PARKED) {
      operate(saga.id(), deployment.editedInPlace && saga.note().contains("was changed"));
    }
  }

  private void operate(RequestKey id, boolean abandon) {
    send(
        id,
        abandon
            ? new Saga.Abandon(id, "operator", "repaired by hand", replies.narrow())
            : new Saga.Resume(id, "operator", replies.narrow()));
  }

  @Override
  public void faultsEnded() {
    isLoading = false;
    for (int i = 0; i < PROBES; i++) {
      var probe = new Order();
      probe.definition = "order";
      probe.facts = Facts.of("refuse", "");
      probe.isProbe = true;
      orders.put(RequestKey.of("probe-" + i), probe);
    }
    orders.forEach(
        (id, order) -> {
          if (order.isFinished()) {
            sim.after(Duration.ofSeconds(10), () -> query(id));
          }
        });
  }

  private void query(RequestKey id) {
    sim.node("web").call("query", system -> send(id, new Saga.Get(id, replies.narrow())));
  }

  @Override
  public void check() {
    if (!deployment.choreographed) {
      deployment.services.retriedWhenDone().forEach(it -> sim.reached(it + " retried when done"));
    }
    orders.forEach(
        (id, order) -> {
          if (order.isAccepted && isChecked(order)) {
            check(id, order);
          }
        });
  }

  /** Three snapshots and the events between them hold each retained saga. */
  @Override
  public long liveBytes() {
    return (evicts ? PROBES : orders.size()) * (hostileStrings ? 8_000L : 3_000L);
  }

  private void check(RequestKey id, Order order) {
    Services services = deployment.services;
    if (order.isProbe) {
      services.expect(id, "charge", true, "new, and refused by nobody");
    }
    if (order.isFinished()) {
      SagaStatus outcome = order.last.status();
      sim.reached(outcome.name());
      if (outcome != SagaStatus.ABANDONED && !order.definition.equals("loan")) {
        boolean completed = outcome == SagaStatus.COMPLETED;
        services.expect(id, "reserve", completed, outcome.name());
        services.expect(id, "charge", completed, outcome.name());
        if (!deployment.editedInPlace) {
          sim.reached("version " + order.last.version());
          services.expect(id, "mail", completed && order.last.version() == 2, outcome.name());
        }
      }
    } else if (order.isGone && !deployment.editedInPlace) {
      services.expect(id, "reserve", services.isInEffect(id, "charge"), "finished and evicted");
    }
  }
}
