package dev.troupe.benchmarks.peers.jobs;

import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import com.zaxxer.hikari.HikariDataSource;
import dev.troupe.benchmarks.load.ChildJvm;
import dev.troupe.benchmarks.load.ClosedLoop;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import javax.sql.DataSource;

/** An application on db-scheduler with lock-and-fetch polling, and its clients. */
public final class DbSchedulerNode {

  /** The columns that db-scheduler requires, and the indexes that it needs without priorities. */
  private static final String SCHEMA =
      """
      create table scheduled_tasks (
        task_name text, task_instance text, primary key (task_name, task_instance),
        task_data bytea, version bigint not null, priority smallint, consecutive_failures int,
        picked boolean not null, picked_by text, execution_time timestamptz not null,
        last_heartbeat timestamptz, last_success timestamptz, last_failure timestamptz);
      create index on scheduled_tasks (execution_time);
      create index on scheduled_tasks (last_heartbeat)
      """;

  private DbSchedulerNode() {}

  /** The argument is the URL of a database that needs no password. */
  public static void main(String[] arguments) throws SQLException {
    var database = new HikariDataSource();
    database.setJdbcUrl(arguments[0]);
    database.setMaximumPoolSize(2 * JobNode.CONCURRENCY);
    try (var connection = database.getConnection();
        var statement = connection.createStatement()) {
      statement.execute(SCHEMA);
    }
    var task = Tasks.oneTime(JobNode.QUEUE, String.class).execute((instance, context) -> {});
    var scheduler =
        Scheduler.create(database, task)
            .threads(JobNode.CONCURRENCY)
            .pollUsingLockAndFetch(1.0, 4.0)
            .pollingInterval(Duration.ofMillis(50))
            .build();
    scheduler.start();
    ClosedLoop.Client client =
        () -> {
          var mail = JobNode.Mail.create();
          return scheduler.scheduleIfNotExists(
              task.instance(mail.customer(), mail.toString()), Instant.now());
        };
    ChildJvm.serve(words -> JobNode.serve(words, client, () -> sizeUpToOne(database)));
  }

  private static long sizeUpToOne(DataSource database) throws SQLException {
    try (var connection = database.getConnection();
        var statement = connection.createStatement();
        var rows = statement.executeQuery("select 1 from scheduled_tasks limit 1")) {
      return rows.next() ? 1 : 0;
    }
  }
}
