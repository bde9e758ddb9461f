package dev.troupe.transactions.cqrs;

import dev.troupe.core.extension.RetryPolicy;
import dev.troupe.core.sql.Sql;
import dev.troupe.core.sql.UserStatement;
import dev.troupe.transactions.placement.Placement;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import javax.sql.DataSource;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apiguardian.api.API;

/** Builds a {@link Projection} from SQL statements, and starts its view. Not thread-safe. */
@API(status = API.Status.STABLE)
public final class ViewBuilder {

  private record Rule(Class<?> type, UserStatement sql, Function<Object, List<?>> parameters) {}

  private record Statements(
      String name,
      int version,
      Events events,
      List<String> schema,
      List<Rule> rules,
      RetryPolicy retryPolicy,
      Optional<Duration> deadLetterRetention,
      boolean needsTotalOrder,
      int workers)
      implements Projection {

    @Override
    public void create(Connection connection) throws SQLException {
      for (String sql : schema) {
        Sql.execute(connection, sql);
      }
    }

    @Override
    public void apply(Connection connection, EventEnvelope envelope) throws SQLException {
      for (Rule rule : rules) {
        if (rule.type().isInstance(envelope.event())) {
          rule.sql().execute(connection, rule.parameters().apply(envelope.event()));
        }
      }
    }
  }

  private final Placement placement;
  private final String name;
  private final List<String> schema = new ArrayList<>();
  private final List<Rule> rules = new ArrayList<>();
  private final List<Projection> older = new ArrayList<>();
  private RetryPolicy retryPolicy = RetryPolicy.DEFAULT;
  private Optional<Duration> retention = Optional.empty();
  private boolean needsTotalOrder;
  private String tag;
  private int version = 1;
  private int workers = 1;

  @API(status = API.Status.INTERNAL)
  public ViewBuilder(Placement placement, String name) {
    this.placement = placement;
    this.name = name;
    this.tag = name;
  }

  /** Selects the events with this tag. */
  public ViewBuilder tag(String other) {
    tag = other;
    return this;
  }

  /**
   * Sets the version, 1 by default. Raise it when a statement changes, to rebuild the view, and
   * pass the previous version to {@link #older}.
   */
  public ViewBuilder version(int other) {
    version = other;
    return this;
  }

  /**
   * Adds an earlier version, which keeps the serving tables up to date until this one is built.
   *
   * @throws IllegalArgumentException if it has another name
   */
  public ViewBuilder older(ViewBuilder earlier) {
    if (!earlier.name.equals(name)) {
      throw new IllegalArgumentException(
          "'%s' is not a version of the view '%s': give both the same name"
              .formatted(earlier.name, name));
    }
    older.addAll(earlier.older);
    older.add(earlier.projection());
    return this;
  }

  /** Replaces {@link RetryPolicy#DEFAULT}. */
  public ViewBuilder retryPolicy(RetryPolicy policy) {
    retryPolicy = Objects.requireNonNull(policy);
    return this;
  }

  /**
   * Skips dead letters after this time. By default they are kept indefinitely.
   *
   * @throws IllegalArgumentException if the time is not positive
   */
  public ViewBuilder deadLetterRetention(Duration time) {
    if (!time.isPositive()) {
      throw new IllegalArgumentException("Use a positive retention, not " + time);
    }
    retention = Optional.of(time);
    return this;
  }

  /** See {@link Projection#needsTotalOrder}. */
  public ViewBuilder totalOrder(boolean isNeeded) {
    needsTotalOrder = isNeeded;
    return this;
  }

  /** See {@link Projection#workers}. */
  public ViewBuilder workers(int count) {
    workers = count;
    return this;
  }

  /** Adds a statement that creates a table or an index. */
  public ViewBuilder create(String sql) {
    schema.add(sql);
    return this;
  }

  /** Adds a statement that runs for each event of this type, with the function's parameters. */
  public <E> ViewBuilder on(Class<E> type, String sql, Function<E, List<?>> parameters) {
    rules.add(new Rule(type, new UserStatement(sql), parameters.compose(type::cast)));
    return this;
  }

  /** Starts the view. If the nodes share a journal, they must also share the database. */
  public ReadModel start(DataSource database) {
    return ReadModel.start(
        placement, false, database, projection(), older.toArray(Projection[]::new));
  }

  /**
   * Starts this node's own copy of the view, in a database that no other node uses. The journal
   * keeps deleted events until every copy has read them, so evict the consumer of a node that is
   * gone.
   */
  public ReadModel startOnThisNode(DataSource database) {
    return ReadModel.start(
        placement, true, database, projection(), older.toArray(Projection[]::new));
  }

  private Projection projection() {
    return new Statements(
        name,
        version,
        Events.tagged(tag),
        List.copyOf(schema),
        List.copyOf(rules),
        retryPolicy,
        retention,
        needsTotalOrder,
        workers);
  }
}
