package dev.troupe.transactions.cqrs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.Wire;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.trace.TraceEvent;
import dev.troupe.simulation.Simulation;
import dev.troupe.transactions.cqrs.Generation.State;
import dev.troupe.transactions.example.Sales;
import dev.troupe.transactions.example.Sold;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;

/** A node that sells things, and has a view of its sales. */
final class Tills implements AutoCloseable {

  /** A customer whose events have no tag, and are not counted. */
  static final String UNTAGGED = "untagged";

  record Sell(List<Sold> sales) implements Wire {}

  /** By customer. */
  record Books(TreeMap<String, Long> sold) implements Wire {}

  /** Persists what is sold. */
  private final class Till extends EventSourcedBehavior<Sell, Sold, Books> {

    Till() {
      super(PersistenceId.ofUniqueId("till"));
    }

    @Override
    public Books emptyState() {
      return new Books(new TreeMap<>());
    }

    @Override
    public CommandHandler<Sell, Sold, Books> commandHandler() {
      return (state, sell) -> Effect().persist(sell.sales());
    }

    @Override
    public EventHandler<Books, Sold> eventHandler() {
      return (state, event) -> {
        if (!event.customer().equals(UNTAGGED)) {
          state.sold().merge(event.customer(), event.cents(), Long::sum);
        }
        sold = state.sold();
        return state;
      };
    }

    @Override
    public SignalHandler<Books> signalHandler() {
      return newSignalHandlerBuilder()
          .onSignal(RecoveryCompleted.instance(), state -> sold = state.sold())
          .build();
    }

    /** Optionally deletes the events that a snapshot covers. */
    @Override
    public RetentionCriteria retentionCriteria() {
      return deletes
          ? RetentionCriteria.snapshotEvery(2, 1).withDeleteEventsOnSnapshot()
          : RetentionCriteria.disabled();
    }

    @Override
    public Set<String> tagsFor(Sold event) {
      return event.customer().equals(UNTAGGED) ? Set.of() : Set.of("sales");
    }
  }

  final Simulation sim;
  final FragileDatabase database;

  /** The version of the projection at the node's next start. */
  int version = 1;

  /** Whether the node deletes events that are in a snapshot; from its next start on. */
  boolean deletes;

  /** Creates the projection when the node starts. */
  Supplier<Projection> projection = () -> new Sales(version);

  /** The view of the node's current incarnation. */
  ReadModel view;

  /** The totals by customer, according to the events. */
  private SortedMap<String, Long> sold = new TreeMap<>();

  Tills(long seed, Consumer<TraceEvent> onEvent) {
    this(seed, "", onEvent);
  }

  Tills(long seed, String config, Consumer<TraceEvent> onEvent) {
    database = new FragileDatabase("tills-" + seed, this::crash);
    sim =
        Simulation.seeded(seed)
            .config("troupe.cqrs { batch-size = 2, retry-interval = 500ms }\n" + config)
            .onEvent(onEvent)
            .nodes(1, this::guardian)
            .start();
  }

  private Behavior<Sell> guardian(NodeContext node) {
    return Behaviors.setup(
        context -> {
          view =
              ReadModel.start(
                  context, node, database.forNextIncarnation(), projection.get(), new Sales(1));
          var till = context.spawn(new Till(), "till");
          return Behaviors.receiveMessage(
              sell -> {
                till.tell(sell);
                return Behaviors.same();
              });
        });
  }

  void crash() {
    sim.node("n1").crash();
    sim.after(Duration.ofSeconds(1), sim.node("n1")::restart);
  }

  void sell(String customer, long... cents) {
    var sales = new ArrayList<Sold>();
    for (long one : cents) {
      sales.add(new Sold(customer, one));
    }
    sim.node("n1").tell(new Sell(sales));
  }

  /** Returns the view's totals by customer; empty until it is first built. */
  SortedMap<String, Long> rows() {
    var rows = new TreeMap<String, Long>();
    var serving = generations().filter(it -> it.state() == State.SERVING).findFirst();
    if (serving.isPresent()) {
      try (var connection = database.connect();
          var statement = connection.createStatement();
          var found =
              statement.executeQuery(
                  "SELECT customer, cents FROM \"%s\".sales".formatted(serving.get().schema()))) {
        while (found.next()) {
          rows.put(found.getString(1), found.getLong(2));
        }
      } catch (SQLException e) {
        throw new IllegalStateException(e);
      }
    }
    return rows;
  }

  Stream<Generation> generations() {
    try {
      return new Generations(Customers.withTimeouts(database.fromOutside()), new Sales(version))
          .all().stream();
    } catch (SQLException notThere) {
      return Stream.empty();
    }
  }

  /**
   * Waits until the view matches the events and stays so, in a single generation with at least this
   * number.
   */
  void awaitAll(int number) {
    int good = 0; // consecutive matches; four take longer than a restart
    for (int i = 0; i < 60 && good < 4; i++) {
      sim.runFor(Duration.ofMillis(500));
      good = hasAll(number) ? good + 1 : 0;
    }
    assertThat(rows()).isEqualTo(sold);
    assertThat(good).as("%s", generations().toList()).isEqualTo(4);
  }

  private boolean hasAll(int number) {
    var all = generations().toList();
    return !sold.isEmpty()
        && all.size() == 1
        && all.getFirst().number() >= number
        && rows().equals(sold);
  }

  @Override
  public void close() throws SQLException {
    sim.close();
    database.close();
  }
}
