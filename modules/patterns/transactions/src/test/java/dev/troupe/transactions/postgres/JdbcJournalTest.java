package dev.troupe.transactions.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import com.zaxxer.hikari.HikariDataSource;
import dev.troupe.core.Postgres;
import dev.troupe.core.live.LiveNode;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.trace.Trace;
import dev.troupe.transactions.cqrs.Events;
import dev.troupe.transactions.cqrs.Generation;
import dev.troupe.transactions.cqrs.Projection;
import dev.troupe.transactions.cqrs.ReadModel;
import dev.troupe.transactions.outbox.Message;
import dev.troupe.transactions.outbox.Outbox;
import dev.troupe.transactions.outbox.Receipt;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import org.apache.pekko.Done;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.jdbc.testkit.javadsl.SchemaUtils;
import org.apache.pekko.persistence.journal.EventSeq;
import org.apache.pekko.persistence.journal.ReadEventAdapter;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Views and outboxes on pekko-persistence-jdbc and PostgreSQL. Its offsets are a sequence that all
 * actors share, and that has gaps.
 */
@Tag("slow")
class JdbcJournalTest {

  @RegisterExtension static final Postgres POSTGRES = new Postgres();

  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private static final String CONFIG =
      """
      pekko.actor.provider = local
      pekko.actor.testkit.typed.default-timeout = 60s
      pekko.persistence { journal.plugin = jdbc-journal, snapshot-store.plugin = jdbc-snapshot-store }
      pekko-persistence-jdbc.shared-databases.slick {
        profile = "slick.jdbc.PostgresProfile$"
        db { url = "%s", driver = org.postgresql.Driver, numThreads = 3, maxConnections = 3, minConnections = 1 }
      }
      jdbc-journal {
        use-shared-db = slick
        event-adapters.split = "%s"
        event-adapter-bindings { "java.lang.String" = split }
      }
      jdbc-snapshot-store.use-shared-db = slick
      jdbc-read-journal {
        use-shared-db = slick
        refresh-interval = 100ms
        journal-sequence-retrieval { query-delay = 100ms, max-tries = 5, ask-timeout = 30s }
      }
      troupe.cqrs { read-journal = jdbc-read-journal, batch-size = 1, retry-interval = 50ms }
      troupe.outbox { read-journal = jdbc-read-journal, timeout = 5m, progress-interval = 1ms }
      """;

  /** Splits an event such as {@code a+b} into {@code a} and {@code b}. */
  public static final class Splitter implements ReadEventAdapter {
    @Override
    public EventSeq fromJournal(Object event, String manifest) {
      return EventSeq.create((Object[]) ((String) event).split("\\+"));
    }
  }

  private record Append(String event, ActorRef<Done> replyTo) {}

  /** Persists strings, tagged with its own id. */
  private static final class Writer extends EventSourcedBehavior<Append, String, String> {
    Writer(String id) {
      super(PersistenceId.ofUniqueId(id));
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public CommandHandler<Append, String, String> commandHandler() {
      return (state, append) ->
          Effect().persist(append.event()).thenReply(append.replyTo(), now -> Done.getInstance());
    }

    @Override
    public EventHandler<String, String> eventHandler() {
      return (state, event) -> state;
    }

    @Override
    public Set<String> tagsFor(String event) {
      return Set.of(persistenceId().id());
    }
  }

  /** Lists its events. Fails once after inserting each, so that it resumes at every position. */
  private record Listing(String name, Events events, Set<Object> failed) implements Projection {
    @Override
    public int version() {
      return 1;
    }

    @Override
    public void create(Connection connection) throws SQLException {
      try (var statement = connection.createStatement()) {
        statement.execute("CREATE TABLE listed (position SERIAL, event TEXT)");
      }
    }

    @Override
    public void apply(Connection connection, EventEnvelope event) throws SQLException {
      try (var insert = connection.prepareStatement("INSERT INTO listed (event) VALUES (?)")) {
        insert.setString(1, (String) event.event());
        insert.execute();
      }
      if (failed.add(event.event())) {
        throw new SQLException("a transient failure");
      }
    }
  }

  /** What an actor has started, and the actor, with which that stops. */
  private record Running<T>(T value, ActorRef<Void> parent) {}

  private static ActorTestKit kit;
  private static NodeContext node;

  @BeforeEach
  void start() {
    if (kit == null) {
      var config = CONFIG.formatted(POSTGRES.url(), Splitter.class.getName());
      kit = ActorTestKit.create(ConfigFactory.load(ConfigFactory.parseString(config)));
      node = LiveNode.of(new NodeId("n1"), kit.system(), Trace.none());
      SchemaUtils.createIfNotExists(kit.system()).toCompletableFuture().join();
    }
  }

  @AfterAll
  static void stop() {
    if (kit != null) {
      kit.shutdownTestKit();
    }
  }

  /** Before each event, another actor uses one offset, and a rolled-back write loses another. */
  private static void write(String id, String... events) throws SQLException {
    var writer = kit.spawn(new Writer(id));
    var other = kit.spawn(new Writer("other"));
    var replies = kit.<Done>createTestProbe();
    for (String event : events) {
      other.tell(new Append("noise", replies.ref()));
      replies.receiveMessage(TIMEOUT);
      POSTGRES.execute("SELECT nextval('event_journal_ordering_seq')");
      writer.tell(new Append(event, replies.ref()));
      replies.receiveMessage(TIMEOUT);
    }
    kit.stop(writer);
    kit.stop(other);
  }

  private static <T> Running<T> run(BiFunction<ActorContext<?>, NodeContext, T> start) {
    var started = new CompletableFuture<T>();
    ActorRef<Void> parent =
        kit.spawn(
            Behaviors.setup(
                context -> {
                  started.complete(start.apply(context, node));
                  return Behaviors.empty();
                }));
    return new Running<>(started.join(), parent);
  }

  private static void eventually(Runnable assertion) {
    kit.createTestProbe()
        .awaitAssert(
            TIMEOUT,
            Duration.ofMillis(100),
            () -> {
              assertion.run();
              return true;
            });
  }

  private static HikariDataSource pool(boolean autoCommit) {
    var pool = new HikariDataSource();
    pool.setJdbcUrl(POSTGRES.url());
    pool.setAutoCommit(autoCommit);
    pool.setMaximumPoolSize(2);
    return pool;
  }

  private static void awaitRows(ReadModel view, int generation, String... expected) {
    ReadModel.Query<List<String>> list =
        (connection, serving) -> {
          assertThat(serving.number()).isEqualTo(generation);
          var events = new ArrayList<String>();
          try (var select = connection.createStatement();
              var rows = select.executeQuery("SELECT event FROM listed ORDER BY position")) {
            while (rows.next()) {
              events.add(rows.getString(1));
            }
          }
          return events;
        };
    eventually(
        () -> assertThat(view.query(list).toCompletableFuture().join()).containsExactly(expected));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void viewByTagAppliesEveryPartOnceAndCanBeRebuilt(boolean autoCommit) throws SQLException {
    String id = "tagged_" + autoCommit;
    var listing = new Listing(id, Events.tagged(id), ConcurrentHashMap.newKeySet());
    write(id, "a+b", "c");
    try (var pool = pool(autoCommit)) {
      var view = run((context, node) -> ReadModel.start(context, node, pool, listing));
      awaitRows(view.value(), 1, "a", "b", "c");
      write(id, "d+e");
      awaitRows(view.value(), 1, "a", "b", "c", "d", "e");

      view.value().rebuild();

      awaitRows(view.value(), 2, "a", "b", "c", "d", "e");
      eventually(
          () ->
              assertThat(view.value().generations().toCompletableFuture().join())
                  .extracting(Generation::number)
                  .containsExactly(2));
      kit.stop(view.parent());
      try (var connection = pool.getConnection()) {
        assertThat(connection.getSchema()).isEqualTo("public");
      }
    }
  }

  @Test
  void viewRestoresASearchPathOfSeveralSchemas() throws SQLException {
    var listing = new Listing("paths", Events.tagged("paths"), ConcurrentHashMap.newKeySet());
    write("paths", "a");
    try (var pool = pool(false)) {
      pool.setMaximumPoolSize(1);
      pool.addDataSourceProperty("currentSchema", "public,information_schema");
      var view = run((context, node) -> ReadModel.start(context, node, pool, listing));
      awaitRows(view.value(), 1, "a");
      kit.stop(view.parent());

      try (var connection = pool.getConnection();
          var show = connection.createStatement();
          var path = show.executeQuery("SHOW search_path")) {
        path.next();
        assertThat(path.getString(1)).isEqualTo("public,information_schema");
      }
    }
  }

  @Test
  void viewOfOneActorResumesBySequenceNumber() throws SQLException {
    var events = Events.of(PersistenceId.ofUniqueId("single"));
    var listing = new Listing("single", events, ConcurrentHashMap.newKeySet());
    write("single", "a", "b+c");
    try (var pool = pool(false)) {
      var view = run((context, node) -> ReadModel.start(context, node, pool, listing));
      awaitRows(view.value(), 1, "a", "b", "c");

      write("single", "d+e", "f");

      awaitRows(view.value(), 1, "a", "b", "c", "d", "e", "f");
      kit.stop(view.parent());
    }
  }

  @Test
  void outboxResumesInTheMiddleOfASplitEvent() throws SQLException {
    var received = new CopyOnWriteArrayList<Message>();
    write("published", "a", "b+c", "d");
    var first = outbox(received, "c");
    eventually(
        () -> assertThat(first.value().status().toCompletableFuture().join().sent()).isEqualTo(2));
    kit.stop(first.parent());

    var second = outbox(received, "");
    write("published", "e");

    eventually(
        () ->
            assertThat(received.stream().distinct().map(it -> it.id() + " " + it.payload()))
                .containsExactly(
                    "published/1 a",
                    "published/2 b",
                    "published#part-1/2 c",
                    "published/3 d",
                    "published/4 e"));
    kit.stop(second.parent());
  }

  /** Starts an outbox whose sink never replies to one payload. */
  private static Running<Outbox> outbox(List<Message> received, String unanswered) {
    return run(
        (context, node) ->
            Outbox.start(
                context,
                node,
                "published",
                "published",
                event -> Optional.of((String) event.event()),
                (message, deadline) -> {
                  if (message.payload().equals(unanswered)) {
                    return new CompletableFuture<>();
                  }
                  received.add(message);
                  return CompletableFuture.completedStage(new Receipt.Taken());
                }));
  }
}
