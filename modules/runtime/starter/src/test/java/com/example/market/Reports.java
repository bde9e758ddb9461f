package com.example.market;

import static java.time.Duration.ofDays;
import static java.util.concurrent.CompletableFuture.completedStage;

import com.example.market.Account.Entry;
import com.example.market.Downstream.Site;
import dev.troupe.core.extension.RetryPolicy;
import dev.troupe.core.monitoring.Monitoring;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.cqrs.Events;
import dev.troupe.transactions.cqrs.Generation;
import dev.troupe.transactions.cqrs.Projection;
import dev.troupe.transactions.cqrs.ReadModel;
import dev.troupe.transactions.cqrs.ViewBuilder;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.h2.jdbcx.JdbcDataSource;

/** An SQL view with one row for each entry of the accounts. */
final class Reports extends Part<ReadModel> {
  private static final String CREATE = "CREATE TABLE entries (entry VARCHAR(100))";
  private static final String INSERT = "INSERT INTO entries VALUES (?)";

  private enum Style {
    SHARED,
    PER_NODE,
    PROJECTION
  }

  private final Style style = run.swarm.pick("view", Style.values());
  private final Calls queries = new Calls(run, "view query");
  private final Calls readsBack = new Calls(run, "query after a write");
  private final UUID unique = UUID.randomUUID();
  private final Map<String, JdbcDataSource> databases = new TreeMap<>();

  Reports(Run run) {
    super(run, "view");
  }

  @Override
  boolean runsOn(Instance node) {
    return node.usesTransactions();
  }

  @Override
  ReadModel start(Instance node) {
    var transactions = Transactions.get(node.system());
    int version = node.has(Feature.NEW_VIEW_VERSION) ? 2 : 1;
    Function<Entry, List<?>> row =
        entry ->
            run.downstream.compute(node, Site.VIEW, entry.id(), () -> List.of(entry.toString()));
    Supplier<ViewBuilder> first =
        () ->
            transactions
                .view("report")
                .tag(Account.TAG)
                .retryPolicy(RetryPolicy.DEFAULT)
                .deadLetterRetention(ofDays(30))
                .totalOrder(style == Style.PER_NODE)
                .workers(style == Style.PER_NODE ? 1 : node.workers())
                .create(CREATE)
                .on(Entry.class, INSERT, row);
    var view = version == 1 ? first.get() : first.get().version(version).older(first.get());
    return switch (style) {
      case SHARED -> view.start(database("shared"));
      case PER_NODE -> view.startOnThisNode(database(node.name()));
      case PROJECTION ->
          transactions.view(
              database("shared"),
              new Rows(version, node.workers(), row),
              new Rows(1, node.workers(), row));
    };
  }

  private record Rows(int version, int workers, Function<Entry, List<?>> row)
      implements Projection {
    @Override
    public String name() {
      return "report";
    }

    @Override
    public Events events() {
      return Events.tagged(Account.TAG);
    }

    @Override
    public void create(Connection connection) throws SQLException {
      try (var statement = connection.createStatement()) {
        statement.execute(CREATE);
      }
    }

    @Override
    public void apply(Connection connection, EventEnvelope envelope) throws SQLException {
      try (var statement = connection.prepareStatement(INSERT)) {
        statement.setObject(1, row.apply((Entry) envelope.event()).getFirst());
        statement.execute();
      }
    }
  }

  DataSource database(String owner) {
    var database = databases.computeIfAbsent(owner, any -> new JdbcDataSource());
    database.setURL("jdbc:h2:mem:%s-%s;DB_CLOSE_DELAY=-1".formatted(owner, unique));
    return database;
  }

  @Override
  void request(Instance node, ReadModel view, long id) {
    queries.track(node, id, view.query((connection, generation) -> generation));
  }

  /** Queries for some entries as soon as they are acknowledged. */
  void readBack(Instance node, Entry entry) {
    var account = PersistenceId.of(Account.KEY.name(), entry.account());
    handle(node)
        .filter(any -> entry.id() % 3 == 0)
        .ifPresent(
            view ->
                readsBack
                    .track(
                        node, entry.id(), view.queryAfter(account, Long.MAX_VALUE, Reports::rows))
                    .thenAccept(
                        rows ->
                            require(
                                Promise.READS_ARE_CURRENT,
                                rows.contains(entry.toString()),
                                "a query after %s lacks it",
                                entry)));
  }

  private static List<String> rows(Connection connection, Generation generation)
      throws SQLException {
    var all = new ArrayList<String>();
    try (var statement = connection.createStatement();
        var rows = statement.executeQuery("SELECT entry FROM entries")) {
      while (rows.next()) {
        all.add(rows.getString(1));
      }
    }
    return all;
  }

  private List<String> copies() {
    return style == Style.PER_NODE ? nodes() : List.of("n1");
  }

  @Override
  void audit() {
    var expected = run.accounts.entries().stream().map(Entry::toString).toList();
    for (String node : copies()) {
      run.await(
          Promise.WORK_ENDS,
          name,
          () ->
              ask(node, ReadModel::generations).stream()
                  .filter(it -> it.state() == Generation.State.BUILDING)
                  .toList());
      run.await(
          Promise.WORK_ENDS,
          name,
          () -> missing(expected, ask(node, it -> it.query(Reports::rows))));
      var dead = ask(node, it -> it.deadLetterQueue().list(10));
      require(Promise.GOOD_WORK_SUCCEEDS, dead.isEmpty(), "dead letters: %s", dead);
      boolean isStalled = ask(node, it -> completedStage(it.isStalled()));
      require(Promise.WORK_ENDS, !isStalled || !run.isIn(Feature.CALM), "%s reports a stall", node);
      int rows = ask(node, it -> it.query(Reports::rows)).size();
      require(
          Promise.APPLIED_ONCE,
          rows <= run.accounts.entries().size(),
          "%d rows for %d events",
          rows,
          expected.size());
    }
  }

  /** A poison event shows in the lag, and holds up only its account. */
  void auditWithPoison() {
    var status = ask(copies().getFirst(), ReadModel::status);
    boolean isMeasured =
        run.instances.values().stream()
            .flatMap(it -> Monitoring.get(it.system()).meters().all().stream())
            .anyMatch(
                it ->
                    it.metric.name().equals("troupe.failed.attempts")
                        && it.tagValues.contains("view"));
    require(
        Promise.PROBLEMS_ARE_VISIBLE,
        isMeasured && status.lag().isPositive(),
        "nothing shows that it is stuck: %s",
        status);
    if (style != Style.PER_NODE) {
      var entries = run.accounts.entries();
      var blocked =
          entries.stream()
              .filter(it -> run.downstream.wasPoisoned(it.id()))
              .map(Entry::account)
              .toList();
      var good =
          entries.stream()
              .filter(it -> !blocked.contains(it.account()))
              .map(Entry::toString)
              .toList();
      run.await(
          Promise.GOOD_WORK_IS_PROMPT,
          name,
          () -> missing(good, ask(it -> it.query(Reports::rows))));
    }
  }

  void rebuild() {
    for (String node : copies()) {
      int before = ask(node, ReadModel::generations).getLast().number();
      ask(node, ReadModel::rebuild);
      require(
          Promise.REQUESTS_TAKE_EFFECT,
          ask(node, ReadModel::generations).getLast().number() > before,
          "%s has no new generation",
          node);
    }
  }

  void reset() {
    copies().forEach(node -> ask(node, ReadModel::reset));
  }

  void dropDatabases() {
    for (DataSource database : databases.values()) {
      try (var connection = database.getConnection();
          var statement = connection.createStatement()) {
        statement.execute("SHUTDOWN");
      } catch (SQLException e) {
        throw new IllegalStateException(e);
      }
    }
  }
}
