package dev.troupe.scenarios.sagas;

import dev.troupe.core.node.NodeContext;
import dev.troupe.core.sql.Sql;
import dev.troupe.journal.query.LogReadJournal;
import dev.troupe.node.orders.report.PaymentsByDay;
import dev.troupe.node.orders.report.PaymentsReport;
import dev.troupe.node.orders.report.PaymentsReport.Page;
import dev.troupe.node.orders.report.PaymentsReport.Read;
import dev.troupe.transactions.cqrs.Generation;
import dev.troupe.transactions.cqrs.Generation.State;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import javax.sql.DataSource;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;

/**
 * A naive twin that writes each event's rows at once, but its offset only once per second. A
 * rebuild reads all events again without deleting the existing rows.
 */
final class NonAtomicOffset {

  private static final Duration EVERY = Duration.ofSeconds(1);

  private final NodeContext node;
  private final ActorSystem<?> system;
  private final DataSource database;
  private final PaymentsByDay projection;
  private final LogReadJournal journal;
  private volatile long seenTo;

  private NonAtomicOffset(NodeContext node, ActorSystem<?> system, DataSource database) {
    this.node = node;
    this.system = system;
    this.database = database;
    this.projection = new PaymentsByDay(node.id());
    this.journal =
        PersistenceQuery.get(system)
            .getReadJournalFor(LogReadJournal.class, LogReadJournal.IDENTIFIER);
  }

  static Behavior<PaymentsReport.Command> create(NodeContext node, Optional<DataSource> database) {
    return Behaviors.setup(
        context -> {
          var view = new NonAtomicOffset(node, context.getSystem(), database.orElseThrow());
          view.open();
          view.follow();
          view.system
              .scheduler()
              .scheduleWithFixedDelay(EVERY, EVERY, view::save, context.getExecutionContext());
          return PaymentsReport.answering(
              node, Optional.of(new PaymentsReport.View(view::read, view::rebuild)));
        });
  }

  private void open() throws SQLException {
    try (var connection = database.getConnection()) {
      Sql.run(connection, "CREATE TABLE IF NOT EXISTS seen (up_to BIGINT)");
      var saved = Sql.select(connection, row -> row.getLong(1), "SELECT up_to FROM seen");
      if (saved.isEmpty()) {
        Sql.run(connection, "INSERT INTO seen VALUES (0)");
        projection.create(connection);
      } else {
        seenTo = saved.getFirst();
      }
    }
  }

  private void follow() {
    projection.events().live(journal, Offset.sequence(seenTo)).runForeach(this::write, system);
  }

  private void write(EventEnvelope event) throws SQLException {
    try (Connection connection = database.getConnection()) {
      projection.apply(connection, event);
    }
    seenTo = event.sequenceNr();
    node.trace().emit("view-updated", "events", seenTo);
  }

  private void save() {
    try (var connection = database.getConnection()) {
      Sql.run(connection, "UPDATE seen SET up_to = ?", seenTo);
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  private CompletionStage<Page> read(Read wanted) {
    var now =
        new Generation(projection.name(), 1, 1, State.SERVING, "", seenTo, Offset.sequence(seenTo));
    try (var connection = database.getConnection()) {
      return CompletableFuture.completedStage(PaymentsByDay.read(connection, now, wanted));
    } catch (SQLException e) {
      return CompletableFuture.failedStage(e);
    }
  }

  private CompletionStage<?> rebuild() {
    projection
        .events()
        .current(journal, Offset.noOffset())
        .runForeach(
            event -> node.trace().emit("view-building", "events", event.sequenceNr()), system);
    return CompletableFuture.completedStage(Done.getInstance());
  }
}
