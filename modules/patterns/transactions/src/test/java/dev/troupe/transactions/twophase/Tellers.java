package dev.troupe.transactions.twophase;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.trace.TraceEvent;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import dev.troupe.transactions.example.Bank;
import dev.troupe.transactions.twophase.TwoPhase.Aborted;
import dev.troupe.transactions.twophase.TwoPhase.Begin;
import dev.troupe.transactions.twophase.TwoPhase.Committed;
import dev.troupe.transactions.twophase.TwoPhase.End;
import dev.troupe.transactions.twophase.TwoPhase.Order;
import dev.troupe.transactions.twophase.TwoPhase.Unknown;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * A bank on four simulated nodes. The first three have accounts and record the decisions. Clients
 * retry until they get an outcome.
 */
final class Tellers implements AutoCloseable {

  static final List<String> OWNERS = List.of("n1", "n2", "n3");
  static final long EACH = 1_000;

  /** A client's request to a node. */
  private record Request(String transaction, List<Order> orders, Consumer<End> onOutcome) {}

  final Simulation sim;

  /** The final outcome of each transaction. */
  final TreeMap<String, End> ends = new TreeMap<>();

  final TreeMap<String, TwoPhase> nodes = new TreeMap<>();
  private int reads;

  /**
   * @param onEvent receives each trace event synchronously
   */
  Tellers(long seed, Consumer<TraceEvent> onEvent) {
    this(seed, onEvent, "");
  }

  /**
   * @param more settings
   */
  Tellers(long seed, Consumer<TraceEvent> onEvent, String more) {
    sim =
        Simulation.seeded(seed)
            .config(
                """
                troupe.replicated-log.voters = [n1, n2, n3]
                troupe.two-phase { timeout = 1s, in-doubt-after = 2s, snapshot-every = 20 }
                """
                    + more)
            .onEvent(onEvent)
            .nodes(4, this::teller)
            .start();
    open("ada", "n1");
    open("bob", "n2");
    open("eve", "n3");
  }

  private Behavior<Request> teller(NodeContext node) {
    return Behaviors.setup(
        context -> {
          var bank = TwoPhase.start(context, node, Bank::add);
          nodes.put(node.id().name(), bank);
          return Behaviors.receiveMessage(
              request -> {
                ActorRef<End> replies =
                    context.spawnAnonymous(
                        Behaviors.receiveMessage(
                            end -> {
                              request.onOutcome().accept(end);
                              return Behaviors.stopped();
                            }));
                bank.coordinator.tell(
                    new Begin(request.transaction(), Optional.empty(), request.orders(), replies));
                return Behaviors.same();
              });
        });
  }

  void open(String account, String owner) {
    begin("n4", "open-" + account, List.of(order(owner, account, EACH)));
    sim.eventually(Duration.ofSeconds(30), account + " is there", () -> done("open-" + account));
  }

  boolean done(String transaction) {
    return ends.get(transaction) instanceof Committed;
  }

  static Order order(String owner, String account, long cents) {
    return new Order(new NodeId(owner), List.of(account), "" + cents);
  }

  /** Runs a transaction on this node, and retries on the next until there is an outcome. */
  void begin(String node, String transaction, List<Order> orders) {
    if (ends.containsKey(transaction)) {
      return;
    }
    SimulatedNode asked = sim.node(node);
    asked.tell(
        new Request(
            transaction,
            orders,
            end -> {
              if (end instanceof Unknown) {
                sim.reached("unknown");
              } else {
                End first = ends.putIfAbsent(transaction, end);
                assertThat(first == null || first.getClass() == end.getClass())
                    .as("%s: first %s, then %s", transaction, first, end)
                    .isTrue();
              }
            }));
    int next = sim.nodes().indexOf(asked) + 1;
    sim.after(
        Duration.ofSeconds(4),
        () -> begin(sim.nodes().get(next % 4).id().name(), transaction, orders));
  }

  /** Reads all balances in one transaction, and retries until none is locked. */
  List<Long> read() {
    var balances = new ArrayList<Long>();
    for (int i = 0; i < 60 && balances.isEmpty(); i++) {
      String read = readOnce();
      sim.runUntil(Duration.ofSeconds(30), () -> ends.containsKey(read));
      if (ends.get(read) instanceof Committed(var values) && !values.isEmpty()) {
        values.values().forEach(of -> of.values().forEach(it -> balances.add(Long.parseLong(it))));
      } else {
        sim.runFor(Duration.ofSeconds(1));
      }
    }
    assertThat(balances)
        .as("nothing stays locked; at last: %s", ends.get("read-" + reads))
        .isNotEmpty();
    return balances;
  }

  /** Starts one transaction that reads all balances. */
  String readOnce() {
    reads++;
    begin(
        "n4",
        "read-" + reads,
        List.of(order("n1", "ada", 0), order("n2", "bob", 0), order("n3", "eve", 0)));
    return "read-" + reads;
  }

  /** Checks that every committed read has seen the same total. */
  void check() {
    ends.forEach(
        (name, end) -> {
          if (name.startsWith("read") && end instanceof Committed(var all) && !all.isEmpty()) {
            long sum =
                all.values().stream()
                    .flatMap(of -> of.values().stream())
                    .mapToLong(Long::parseLong)
                    .sum();
            assertThat(sum).as("%s: %s", name, all).isEqualTo(3 * EACH);
          }
        });
  }

  String why(String transaction) {
    return ((Aborted) ends.get(transaction)).why();
  }

  @Override
  public void close() {
    sim.close();
  }
}
