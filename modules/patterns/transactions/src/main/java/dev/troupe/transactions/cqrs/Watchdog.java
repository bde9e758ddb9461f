package dev.troupe.transactions.cqrs;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.extension.Callbacks;
import dev.troupe.transactions.jdbc.Sql;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;

/**
 * Ends one call of the application's JDBC code that outlasts its timeout. It cancels the
 * statements, then interrupts the thread, and finally abandons the thread and closes its
 * connection. Cancelling comes first because an interrupt can close the files of an embedded
 * database.
 */
final class Watchdog implements AutoCloseable {

  private static final Duration GRACE = Duration.ofSeconds(1);

  private final ActorSystem<?> system;
  private final Connection connection;
  private final Runnable onAbandoned;
  private final Thread thread = Thread.currentThread();
  private final Queue<Statement> statements = new ConcurrentLinkedQueue<>();
  private Cancellable timer;
  private int steps;
  private boolean isClosed;

  Watchdog(ActorSystem<?> system, Connection connection, Duration timeout, Runnable onAbandoned) {
    this.system = system;
    this.connection = connection;
    this.onAbandoned = onAbandoned;
    schedule(timeout);
  }

  /** Returns the connection for the application's code. */
  Connection connection() {
    return Sql.proxy(
        connection,
        (self, method, arguments) -> {
          Object result = method.invoke(connection, arguments);
          if (result instanceof Statement statement) {
            statements.add(statement);
          }
          return result;
        });
  }

  private synchronized void schedule(Duration delay) {
    timer = Actors.schedule(system, delay, this::escalate);
  }

  private synchronized void escalate() {
    if (isClosed) {
      return;
    }
    switch (++steps) {
      case 1 -> statements.forEach(it -> inBackground(it::cancel));
      case 2 -> thread.interrupt();
      default -> {
        inBackground(
            () -> {
              try (connection) {
                connection.abort(Runnable::run);
              }
            });
        onAbandoned.run();
        return;
      }
    }
    schedule(GRACE);
  }

  /** A failure means that it is closed already, or leaves the call to the next step. */
  private void inBackground(Sql.Action action) {
    Callable<Boolean> call =
        () -> {
          action.run();
          return true;
        };
    system
        .dispatchers()
        .lookup(DispatcherSelector.blocking())
        .execute(() -> Callbacks.call(call, failure -> false));
  }

  synchronized boolean hasExpired() {
    return steps > 0;
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    timer.cancel();
    if (steps > 1) {
      Thread.interrupted(); // the rollback must not see the interrupt
    }
  }
}
