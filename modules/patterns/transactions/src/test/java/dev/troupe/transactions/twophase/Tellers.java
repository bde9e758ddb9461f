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
 * A bank on four simulated nodes, of which the first three have accounts and decide. Whoever asks
 * for something asks again until there is an answer, as every client must.
 */
final class Tellers implements AutoCloseable {

  static final List<String> HOMES = List.of("n1", "n2", "n3");
  static final long EACH = 1_000;

  /** What a client wants of a node. */
  private record Wish(String transaction, List<Order> orders, Consumer<End> heard) {}

  final Simulation sim;

  /** The last word on each transaction. */
  final TreeMap<String, End> ends = new TreeMap<>();

  final TreeMap<String, TwoPhase> nodes = new TreeMap<>();
  private int reads;

  /**
   * @param onEvent is told what the nodes report, in the step that reports it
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

  private Behavior<Wish> teller(NodeContext node) {
    return Behaviors.setup(
        context -> {
          var bank = TwoPhase.start(context, node, Bank::add);
          nodes.put(node.id().name(), bank);
          return Behaviors.receiveMessage(
              wish -> {
                ActorRef<End> replies =
                    context.spawnAnonymous(
                        Behaviors.receiveMessage(
                            end -> {
                              wish.heard().accept(end);
                              return Behaviors.stopped();
                            }));
                bank.coordinator.tell(
                    new Begin(wish.transaction(), Optional.empty(), wish.orders(), replies));
                return Behaviors.same();
              });
        });
  }

  void open(String account, String home) {
    begin("n4", "open-" + account, List.of(order(home, account, EACH)));
    sim.eventually(Duration.ofSeconds(30), account + " is there", () -> done("open-" + account));
  }

  boolean done(String transaction) {
    return ends.get(transaction) instanceof Committed;
  }

  static Order order(String home, String account, long cents) {
    return new Order(new NodeId(home), List.of(account), "" + cents);
  }

  /** Asks this node, and the next one when there is no answer. */
  void begin(String node, String transaction, List<Order> orders) {
    if (ends.containsKey(transaction)) {
      return;
    }
    SimulatedNode asked = sim.node(node);
    asked.tell(
        new Wish(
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

  /** All balances at one moment, asked for until nothing is locked; they always have one sum. */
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

  /** Asks for all balances, once. */
  String readOnce() {
    reads++;
    begin(
        "n4",
        "read-" + reads,
        List.of(order("n1", "ada", 0), order("n2", "bob", 0), order("n3", "eve", 0)));
    return "read-" + reads;
  }

  /** Every read that was answered has seen the same sum. */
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
