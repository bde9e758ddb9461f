package dev.troupe.transactions.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.Wire;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.ProtocolKey;
import dev.troupe.core.trace.TraceEvent;
import dev.troupe.journal.query.LogReadJournal;
import dev.troupe.simulation.Simulation;
import dev.troupe.transactions.outbox.Sink.Delivery;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;

/**
 * The node {@code shop} has an outbox, and books that delete their events soon. The node {@code
 * world} has the topic that receives the messages.
 */
final class Books implements AutoCloseable {

  static final List<String> NAMES = List.of("ada", "bob", "eve");

  /** A book whose events have no tag. */
  static final String UNTAGGED = "untold";

  private static final ProtocolKey<Delivery> TOPIC = new ProtocolKey<>("world", Delivery.class);

  /** Appends to a book until it has this number of entries. */
  record Fill(String book, int entries) {}

  record Entry(int number) implements Wire {}

  final Simulation sim;
  final SortedMap<String, Integer> entries = new TreeMap<>();

  /** The outbox of the node's current incarnation. */
  Outbox outbox;

  /** The number of the entry for which the payload function throws. */
  int failingEntry;

  /** Decorates or replaces the sink that delivers to the topic. */
  UnaryOperator<Sink> sink = world -> world;

  /** From the next start on, this is the outbox's sink, without any wrapper. */
  Optional<Sink> directSink = Optional.empty();

  Books(long seed, String config, Consumer<TraceEvent> onEvent) {
    sim =
        Simulation.seeded(seed)
            .config("troupe.outbox { snapshot-every = 10, timeout = 1s }\n" + config)
            .onEvent(onEvent)
            .node("shop", this::shop)
            .node("world", Books::world)
            .start();
  }

  private static Behavior<Void> world(NodeContext node) {
    return Behaviors.setup(
        context -> {
          node.discovery().announce(TOPIC, context.spawn(Topic.create("told"), "told"));
          return Behaviors.empty();
        });
  }

  private Behavior<Fill> shop(NodeContext node) {
    return Behaviors.setup(
        context -> {
          var world = node.discovery().peers(TOPIC);
          outbox =
              Outbox.start(
                  context,
                  node,
                  "shop",
                  "entries",
                  event -> payload(((Entry) event.event()).number()),
                  directSink.orElse(
                      traced(
                          node,
                          Sink.actors(
                              context.getSystem(), message -> world.find(new NodeId("world"))))));
          var books = new TreeMap<String, ActorRef<Integer>>();
          NAMES.forEach(name -> books.put(name, context.spawn(book(name), name)));
          books.put(UNTAGGED, context.spawn(book(UNTAGGED), UNTAGGED));
          return Behaviors.receiveMessage(
              fill -> {
                books.get(fill.book()).tell(fill.entries());
                return Behaviors.same();
              });
        });
  }

  private Optional<String> payload(int number) {
    if (number == failingEntry) {
      throw new IllegalStateException(number + " cannot be mapped");
    }
    return Optional.of("" + number);
  }

  /** Adds a trace event for each step of a delivery. */
  private Sink traced(NodeContext node, Sink world) {
    return (message, deadline) -> {
      node.trace().emit("test-sends", "message", message.id());
      var receipt =
          sink.apply(world)
              .send(message, deadline)
              .thenApply(
                  it -> {
                    node.trace().emit("test-acknowledged", "message", message.id());
                    return it;
                  });
      node.trace().emit("test-sent", "message", message.id());
      return receipt;
    };
  }

  private Behavior<Integer> book(String name) {
    return Behaviors.setup(context -> new Book(name));
  }

  /** Its state is the number of its entries. */
  private final class Book extends EventSourcedBehavior<Integer, Entry, Integer> {
    private final String name;

    Book(String name) {
      super(PersistenceId.of("book", name));
      this.name = name;
    }

    @Override
    public Integer emptyState() {
      return 0;
    }

    @Override
    public CommandHandler<Integer, Entry, Integer> commandHandler() {
      return (now, wanted) ->
          now >= wanted
              ? Effect().none()
              : Effect()
                  .persist(new Entry(now + 1))
                  .thenRun(
                      then -> {
                        entries.put(name, then);
                        sim.node("shop").tell(new Fill(name, wanted));
                      });
    }

    @Override
    public EventHandler<Integer, Entry> eventHandler() {
      return (before, entry) -> entry.number();
    }

    @Override
    public Set<String> tagsFor(Entry entry) {
      return name.equals(UNTAGGED) ? Set.of() : Set.of("entries");
    }

    @Override
    public RetentionCriteria retentionCriteria() {
      return RetentionCriteria.snapshotEvery(4, 1).withDeleteEventsOnSnapshot();
    }
  }

  /** Retries until the book has these entries, because the node may crash. */
  void fill(String book, int wanted) {
    if (entries.getOrDefault(book, 0) < wanted) {
      sim.node("shop").tell(new Fill(book, wanted));
      sim.after(Duration.ofSeconds(1), () -> fill(book, wanted));
    }
  }

  /** Returns the topic's payloads by book, in order; empty while the topic cannot be read. */
  SortedMap<String, List<String>> delivered() {
    var delivered = new TreeMap<String, List<String>>();
    var done = new ArrayList<Boolean>();
    sim.node("world")
        .call(
            "read",
            system ->
                PersistenceQuery.get(system)
                    .getReadJournalFor(LogReadJournal.class, LogReadJournal.IDENTIFIER)
                    .currentEventsByTag("told", Offset.noOffset())
                    .runForeach(
                        event -> {
                          var message = (Message) event.event();
                          delivered
                              .computeIfAbsent(
                                  message.key().split("#")[0], key -> new ArrayList<>())
                              .add(message.payload());
                        },
                        system)
                    .thenAccept(all -> done.add(true)));
    sim.runUntil(Duration.ofSeconds(5), () -> !done.isEmpty());
    return delivered;
  }

  /** Waits until the topic has every entry of these books, once and in order. */
  void check(SortedMap<String, Integer> wanted) {
    var expected = new TreeMap<String, List<String>>();
    wanted.forEach(
        (book, last) -> {
          var numbers = new ArrayList<String>();
          for (int i = 1; i <= last; i++) {
            numbers.add("" + i);
          }
          expected.put("book|" + book, numbers);
        });
    SortedMap<String, List<String>> delivered = delivered();
    for (int i = 0; i < 60 && !delivered.equals(expected); i++) {
      sim.runFor(Duration.ofSeconds(1));
      delivered = delivered();
    }
    assertThat(delivered).isEqualTo(expected);
  }

  /** Makes a call on the node {@code shop}, and runs until its result arrives. */
  <T> T await(Supplier<CompletionStage<T>> call) {
    var results = new ArrayList<T>();
    sim.node("shop").call("ask", system -> call.get().thenAccept(results::add));
    sim.eventually(Duration.ofSeconds(5), "a result", () -> !results.isEmpty());
    return results.getFirst();
  }

  @Override
  public void close() {
    sim.close();
  }
}
