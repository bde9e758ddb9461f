package dev.troupe.transactions.cqrs;

import dev.troupe.core.sql.Sql;
import dev.troupe.journal.query.AbstractReadJournal;
import dev.troupe.journal.query.ConsumerOffsets;
import dev.troupe.journal.query.LogReadJournal;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The names under which a view's generations are consumers of a journal. Copies of a view need
 * their own, or the fastest would release events that the others have not read.
 *
 * <p>A low-level view on the cluster journal may be one of several copies, or may move between
 * nodes with its database. So it reads under its node's name, and records that name in its
 * database, where a successor finds the consumer that it replaces.
 *
 * @param copy the suffix that the extension has chosen
 */
record ConsumerNames(View view, String copy) {
  String of(Generation it, Object journal) {
    return it.schema() + (isOfNode(journal) ? "@" + view.node().id() : copy);
  }

  private boolean isOfNode(Object journal) {
    return !view.isOfExtension()
        && journal instanceof AbstractReadJournal
        && !(journal instanceof LogReadJournal);
  }

  /** Removes the consumer of the node that has read this generation before. */
  CompletionStage<?> replacePredecessor(Generation it) {
    CompletionStage<?> done = CompletableFuture.completedStage(it);
    for (ConsumerOffsets journal : view.choice().journals(ConsumerOffsets.class)) {
      done = isOfNode(journal) ? replacePredecessor(it, journal) : done;
    }
    return done;
  }

  private CompletionStage<?> replacePredecessor(Generation it, ConsumerOffsets journal) {
    String own = of(it, journal);
    return view.runners()
        .sql(() -> recorded(it))
        .thenCompose(
            before ->
                before.equals(own)
                    ? CompletableFuture.completedStage(0)
                    : journal
                        .forget(before)
                        .thenCompose(done -> view.runners().sql(() -> record(it, own))));
  }

  /** Up to version 0.6.0, the name had no suffix. */
  private String recorded(Generation it) throws SQLException {
    view.database().transact(ConsumerNames::createTable);
    return view
        .database()
        .transact(
            (connection, views) ->
                Sql.select(
                    connection,
                    "SELECT consumer FROM %s_readers WHERE generation = ?".formatted(views),
                    it.schema()))
        .stream()
        .findAny()
        .orElse(it.schema());
  }

  private static int createTable(Connection connection, String views) throws SQLException {
    return Sql.run(
        connection,
        "CREATE TABLE IF NOT EXISTS %s_readers (generation VARCHAR(60) PRIMARY KEY, consumer VARCHAR(400) NOT NULL)"
            .formatted(views));
  }

  private int record(Generation it, String consumer) throws SQLException {
    return view.database()
        .transact(
            (connection, views) -> {
              Sql.run(
                  connection,
                  "DELETE FROM %s_readers WHERE generation = ?".formatted(views),
                  it.schema());
              return Sql.run(
                  connection,
                  "INSERT INTO %s_readers VALUES (?, ?)".formatted(views),
                  it.schema(),
                  consumer);
            });
  }
}
