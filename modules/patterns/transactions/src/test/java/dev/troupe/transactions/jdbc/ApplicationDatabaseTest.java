package dev.troupe.transactions.jdbc;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.typesafe.config.ConfigFactory;
import dev.troupe.core.Postgres;
import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.extension.Troupe;
import dev.troupe.core.monitoring.Monitoring;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.sql.Sql;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.twophase.Resource;
import dev.troupe.transactions.twophase.TwoPhase;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;

/** The inbox, two-phase commit and read-your-writes, on PostgreSQL with real threads. */
@Tag("slow")
class ApplicationDatabaseTest {
  @RegisterExtension static final Postgres POSTGRES = new Postgres();

  private static final NodeId NODE = new NodeId("local");
  private static final String PREPARED = "SELECT gid FROM pg_prepared_xacts";

  private final PGSimpleDataSource database = new PGSimpleDataSource();
  private final SqlInbox inbox = new SqlInbox("billing");
  @TempDir Path folder;
  private ActorTestKit kit;

  @BeforeEach
  void start() throws SQLException {
    database.setURL(POSTGRES.url() + "&sslmode=disable");
    POSTGRES.execute("DROP TABLE IF EXISTS items; CREATE TABLE items (item TEXT PRIMARY KEY)");
    startNode();
  }

  private void startNode() {
    kit =
        ActorTestKit.create(
            ConfigFactory.parseString(
                """
        pekko.persistence.journal.plugin = troupe.journal
        pekko.persistence.snapshot-store.plugin = troupe.snapshot-store
        troupe.journal.folder = "%1$s/journal"
                troupe.snapshot-store.folder = "%1$s/snapshots"
        troupe.replicated-log.voters = [local]
        """
                    .formatted(folder)));
  }

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  private static <T> T await(CompletionStage<T> stage) throws Exception {
    return stage.toCompletableFuture().get(1, TimeUnit.MINUTES);
  }

  private List<String> select(String sql) {
    try (var connection = database.getConnection()) {
      return Sql.select(connection, sql);
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  private void awaitRows(String sql, int count) {
    kit.createTestProbe().awaitAssert(ofSeconds(30), () -> assertThat(select(sql)).hasSize(count));
  }

  private static void insert(Connection connection, List<String> keys, String item)
      throws SQLException {
    Sql.run(connection, "INSERT INTO items VALUES (?)", item);
  }

  private PostgresResource resource(PostgresResource.Statements statements) {
    return new PostgresResource(kit.system(), NODE, database, statements);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void concurrentDuplicateIsAppliedOnlyIfTheFirstRollsBack(boolean commits) throws Exception {
    POSTGRES.execute(SqlInbox.CREATE_TABLE + "; TRUNCATE troupe_inbox");
    try (var first = POSTGRES.connect();
        var second = POSTGRES.connect();
        var autoCommitting = database.getConnection()) {
      assertThat(inbox.add(first, "m1")).isTrue();
      var duplicate = new FutureTask<>(() -> inbox.add(second, "m1"));
      Thread.startVirtualThread(duplicate);
      awaitRows("SELECT 1 FROM pg_locks WHERE NOT granted", 1);
      Sql.run(first, commits ? "COMMIT" : "ROLLBACK");

      assertThat(duplicate.get()).isEqualTo(!commits);
      assertThat(new SqlInbox("other").add(second, "m1")).isTrue();
      assertThat(inbox.evictBefore(second, Instant.now().minusSeconds(600))).isZero();
      assertThat(inbox.evictBefore(second, Instant.now().plusSeconds(600))).isOne();
      assertThatThrownBy(() -> inbox.add(autoCommitting, "m2"))
          .hasMessageContaining("auto-commits");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void inboxRejectsTheKeyOfAStepThatWasUndoneLongAgo(boolean isH2) throws SQLException {
    try (var connection = isH2 ? DriverManager.getConnection("jdbc:h2:mem:") : POSTGRES.connect()) {
      connection.setAutoCommit(false);
      Sql.run(connection, SqlInbox.CREATE_TABLE);
      for (String id : List.of("a:1/1/debit", "a:1/1/debit/undo-result", "a:2/1/debit")) {
        assertThat(inbox.add(connection, id)).isTrue();
      }
      assertThat(inbox.add(connection, "a:1/1/debit")).as("a late attempt").isFalse();

      Sql.run(connection, "UPDATE troupe_inbox SET received = received - INTERVAL '18' DAY");

      assertThat(inbox.add(connection, "a:2/1/debit")).isFalse();
      assertThatThrownBy(() -> inbox.add(connection, "a:1/1/debit"))
          .hasMessageContaining("Give each saga a new key");
    }
  }

  @Test
  void inboxRejectsTheKeyOfOneCallOfAStepThatWasUndoneLongAgo() throws SQLException {
    try (var connection = DriverManager.getConnection("jdbc:h2:mem:")) {
      connection.setAutoCommit(false);
      Sql.run(connection, SqlInbox.CREATE_TABLE);
      for (String id : List.of("a:1/1/debit/7", "a:1/1/debit/undo/7", "a:1/1/debit/8")) {
        assertThat(inbox.add(connection, id)).isTrue();
      }

      Sql.run(connection, "UPDATE troupe_inbox SET received = received - INTERVAL '18' DAY");

      assertThat(inbox.add(connection, "a:1/1/debit/undo/7")).as("a late undo").isFalse();
      assertThatThrownBy(() -> inbox.add(connection, "a:1/1/debit/7"))
          .hasMessageContaining("Give each saga a new key");
    }
  }

  /** Unless it finishes, the resource is like that of a node that crashes before phase two. */
  private TwoPhase twoPhase(boolean finishes) throws Exception {
    var real = resource(ApplicationDatabaseTest::insert);
    var crashing =
        new Resource() {
          @Override
          public CompletionStage<Vote> prepare(String branch, List<String> keys, String what) {
            return real.prepare(branch, keys, what)
                .thenApply(vote -> what.equals("jam") ? new Abort("the vote was lost") : vote);
          }

          @Override
          public CompletionStage<?> commit(String branch) {
            return new CompletableFuture<>();
          }

          @Override
          public CompletionStage<?> rollback(String branch) {
            return new CompletableFuture<>();
          }
        };
    kit.spawn(
        Behaviors.setup(
            context -> {
              TwoPhase.start(context, Troupe.get(kit.system()).node(), finishes ? real : crashing);
              return Behaviors.empty();
            }));
    var started = await(TwoPhase.of(kit.system()));
    kit.createTestProbe()
        .awaitAssert(ofSeconds(30), () -> started.ticket().toCompletableFuture().join());
    return started;
  }

  private static TwoPhase.End run(TwoPhase transactions, String item) throws Exception {
    return await(transactions.run(List.of(new TwoPhase.Order(NODE, List.of(item), item))));
  }

  @Test
  void restartedNodeFinishesItsPreparedTransactions() throws Exception {
    var transactions = twoPhase(false);
    // The first attempts can precede the discovery of the participant.
    kit.createTestProbe()
        .awaitAssert(
            ofSeconds(30),
            () ->
                assertThat(Callbacks.<Object>call(() -> run(transactions, "tea"), e -> e))
                    .isInstanceOf(TwoPhase.Committed.class));
    assertThat(run(transactions, "jam")).isInstanceOf(TwoPhase.Aborted.class);
    assertThat(select(PREPARED)).hasSize(2);
    assertThat(select("TABLE items")).isEmpty();

    stop();
    startNode();
    twoPhase(true);

    awaitRows(PREPARED, 0);
    assertThat(select("TABLE items")).containsExactly("tea");
  }

  @Test
  void rollbackFailsWhileAnEarlierPrepareCanStillTakeEffect() throws Exception {
    var gate = new CompletableFuture<Void>();
    var beforeCrash = resource((connection, keys, what) -> gate.join());
    var afterCrash = resource(ApplicationDatabaseTest::insert);
    var vote = beforeCrash.prepare("b'1", List.of(), "");
    try {
      assertThatThrownBy(() -> await(beforeCrash.rollback("b'1")))
          .hasMessageContaining("in progress");
      awaitRows("SELECT 1 FROM pg_locks WHERE locktype = 'advisory'", 1);
      assertThatThrownBy(() -> await(afterCrash.rollback("b'1")))
          .hasMessageContaining("still preparing");
    } finally {
      gate.complete(null);
    }
    await(vote);

    await(afterCrash.rollback("b'1"));
    await(afterCrash.rollback("b'1"));
    assertThat(select(PREPARED)).isEmpty();
  }

  @Test
  void branchThatCommitsOrSwallowsAnErrorDoesNotVoteToCommit() {
    var resource =
        resource(
            (connection, keys, what) -> {
              insert(connection, keys, what);
              if (what.equals("commit")) {
                connection.commit();
              }
              Callbacks.call(() -> Sql.run(connection, "typo"), e -> 0);
            });

    assertThatThrownBy(() -> await(resource.prepare("a", List.of(), "commit")))
        .hasMessageContaining("must not call commit");
    assertThatThrownBy(() -> await(resource.prepare("b", List.of(), "swallow")))
        .hasMessageContaining("aborted");
    assertThat(select("TABLE items")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"COMMIT", "ROLLBACK"})
  void branchThatEndsItsTransactionInSqlHasNoEffectAndAborts(String sql) throws Exception {
    var resource =
        resource(
            (connection, keys, what) -> {
              insert(connection, keys, what);
              Sql.run(connection, sql);
            });

    var failure = catchThrowable(() -> await(resource.prepare("a", List.of(), "tea")));
    await(resource.rollback("a"));

    assertThat(select("TABLE items")).isEmpty();
    assertThat(failure).hasMessageContaining("must not commit or roll back");
  }

  /** A standby is read-only, and lists no prepared transactions. */
  @Test
  void readOnlyServerDoesNotConfirmACommit() {
    database.setOptions("-c default_transaction_read_only=on");

    assertThatThrownBy(() -> await(resource(ApplicationDatabaseTest::insert).commit("a")))
        .hasMessageContaining("read-only");
  }

  @Test
  void branchGivesUpOnASilentServer() {
    var resource =
        resource(
            (connection, keys, what) -> {
              Sql.run(connection, "SET LOCAL statement_timeout = 0");
              Sql.select(connection, "SELECT pg_sleep(9)");
              throw new SQLException("the server has replied");
            });
    try {
      assertThatThrownBy(() -> await(resource.prepare("silent", List.of(), "")))
          .hasRootCauseInstanceOf(SocketTimeoutException.class);
    } finally {
      select("SELECT pg_terminate_backend(pid) FROM pg_locks WHERE locktype = 'advisory'");
      awaitRows("SELECT 1 FROM pg_locks WHERE locktype = 'advisory'", 0);
    }
  }

  @Test
  void workersThatUpdateTheSameRowsDoNotAwaitTheDeadlockDetector() throws Exception {
    for (int i = 0; i < 6; i++) {
      var written = new CompletableFuture<Long>();
      kit.spawn(new Counter("" + i)).tell(written);
      await(written);
    }
    database.setOptions("-c deadlock_timeout=1h");
    var view =
        Transactions.get(kit.system())
            .view("products")
            .tag("counts")
            .workers(2)
            .create("CREATE TABLE products AS SELECT id, 0 AS n FROM generate_series(0, 1) id")
            .on(String.class, "UPDATE products SET n = n + 1 WHERE id = ?::int % 2", List::of)
            .on(
                String.class,
                "UPDATE products SET n = n + 1 FROM pg_sleep(0.2) WHERE id <> ?::int % 2",
                List::of)
            .start(database);

    // Sooner than the apply-timeout, which also ends a deadlock.
    kit.createTestProbe()
        .awaitAssert(
            ofSeconds(9), () -> view.query((connection, it) -> it).toCompletableFuture().join());
    assertThat(select("SELECT sum(n) FROM products_1.products")).containsExactly("12");
  }

  @Test
  void rebuiltViewContinuesWhileItsOldTableIsRead() throws Exception {
    var view =
        Transactions.get(kit.system())
            .view("dumped")
            .tag("counts")
            .create("CREATE TABLE events (name TEXT, at TIMESTAMPTZ)")
            .on(String.class, "INSERT INTO events VALUES (?, ?)", it -> List.of(it, Instant.EPOCH))
            .start(database);
    kit.createTestProbe()
        .awaitAssert(
            ofSeconds(30), () -> view.query((connection, it) -> it).toCompletableFuture().join());
    try (var dump = POSTGRES.connect()) {
      Sql.run(dump, "LOCK TABLE dumped_1.events IN ACCESS SHARE MODE");
      await(view.rebuild());
      awaitRows("SELECT 1 FROM troupe_views WHERE name = 'dumped' AND state = 'REPLACED'", 1);
      kit.spawn(new Counter("ada")).tell(new CompletableFuture<>());
      awaitRows("TABLE dumped_2.events", 1);
    }
    awaitRows("SELECT 1 FROM pg_namespace WHERE nspname = 'dumped_1'", 0);
  }

  @Test
  void eventThatWaitsForTheDatabaseIsNotOvertaken() throws Exception {
    Transactions.get(kit.system())
        .view("ordered")
        .tag("counts")
        .create("CREATE TABLE events (place SERIAL, name TEXT)")
        .on(
            String.class,
            "INSERT INTO events (name) SELECT ? FROM pg_sleep(?)",
            it -> List.of(it, it.equals("ada") ? 3 : 0))
        .start(database);
    for (String name : List.of("ada", "bob")) {
      var persisted = new CompletableFuture<Long>();
      kit.spawn(new Counter(name)).tell(persisted);
      await(persisted);
    }
    awaitRows(
        "SELECT 1 FROM ordered_1.events a, ordered_1.events b WHERE a.name < b.name AND a.place < b.place",
        1);
  }

  /** Persists its name, and completes the command. */
  private static final class Counter
      extends EventSourcedBehavior<CompletableFuture<Long>, String, Long> {
    Counter(String name) {
      super(PersistenceId.ofUniqueId(name));
    }

    @Override
    public Long emptyState() {
      return 0L;
    }

    @Override
    public CommandHandler<CompletableFuture<Long>, String, Long> commandHandler() {
      return (count, reply) ->
          Effect().persist(persistenceId().id()).thenRun((Long now) -> reply.complete(now));
    }

    @Override
    public EventHandler<Long, String> eventHandler() {
      return (count, event) -> count + 1;
    }

    @Override
    public Set<String> tagsFor(String event) {
      return Set.of("counts");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void queryAfterAWriteSeesItWhileWorkersApplyEachEventOnce(boolean sharesARow) throws Exception {
    var view =
        Transactions.get(kit.system())
            .view("counts_" + sharesARow)
            .tag("counts")
            .workers(4)
            .create("CREATE TABLE events (name TEXT); CREATE TABLE total AS SELECT 0 AS n")
            .on(String.class, "INSERT INTO events SELECT ? FROM pg_sleep(0.01)", List::of)
            .on(
                String.class,
                "UPDATE total SET n = (SELECT n + 1 FROM total) WHERE ?",
                it -> List.of(sharesARow))
            .start(database);
    kit.createTestProbe()
        .awaitAssert(
            ofSeconds(30), () -> view.query((connection, it) -> it).toCompletableFuture().join());
    var reads = new ArrayList<CompletionStage<List<String>>>();
    for (int i = 0; i < 8; i++) {
      String name = i + "-counter";
      var counter = kit.spawn(new Counter(name));
      var writes = Stream.generate(CompletableFuture<Long>::new).limit(10).toList();
      writes.forEach(counter::tell);
      reads.add(
          writes
              .getLast()
              .thenCompose(
                  last ->
                      view.queryAfter(
                          PersistenceId.ofUniqueId(name),
                          last,
                          (connection, it) ->
                              Sql.select(
                                  connection, "SELECT 1 FROM events WHERE name = ?", name))));
    }

    for (var read : reads) {
      assertThat(await(read)).hasSize(10);
    }
    assertThat(select("TABLE counts_%s_1.total".formatted(sharesARow)))
        .containsExactly(sharesARow ? "80" : "0");
    if (!sharesARow) {
      assertThat(Monitoring.get(kit.system()).meters().all())
          .as("failed workers")
          .noneMatch(it -> it.metric.name().equals("troupe.failed.attempts") && it.value() > 0);
    }
  }
}
