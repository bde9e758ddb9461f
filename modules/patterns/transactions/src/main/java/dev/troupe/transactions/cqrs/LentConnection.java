package dev.troupe.transactions.cqrs;

import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.sql.Sql;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.pekko.Done;

/**
 * The application's access to a connection during one call, which may outlast the transaction.
 * Thread-safe.
 */
final class LentConnection {
  private static final long CANCEL_INTERVAL_MILLIS = 100;

  private final Queue<Statement> statements = new ConcurrentLinkedQueue<>();

  /** Held during each JDBC call. */
  private final ReentrantLock inUse = new ReentrantLock();

  private CompletableFuture<Connection> target = new CompletableFuture<>();
  private boolean isRequested;
  private volatile boolean isRevoked;

  /** Supplies the connection, at first or after {@link #takeBackIfUnused}. Returns its proxy. */
  synchronized Connection lend(Connection connection) {
    target.complete(connection);
    return Sql.proxy(
        Connection.class,
        connection,
        (self, method, arguments) -> {
          Object result = invoke(request().join(), method, arguments);
          return result instanceof Statement it ? tracked(it, self) : result;
        });
  }

  private Statement tracked(Statement statement, Object connection) {
    statements.add(statement);
    return Sql.proxy(
        Statement.class,
        statement,
        (self, method, arguments) ->
            switch (method.getName()) {
              case "getConnection" -> connection;
              case "cancel", "close" -> method.invoke(statement, arguments);
              default -> invoke(statement, method, arguments);
            });
  }

  private synchronized CompletableFuture<Connection> request() {
    isRequested = true;
    return target;
  }

  private Object invoke(Object receiver, Method method, Object[] arguments)
      throws ReflectiveOperationException, SQLException {
    // Code that has outlasted its interrupt can still succeed, unless the driver sees the flag.
    boolean wasInterrupted = Thread.interrupted();
    inUse.lock();
    try {
      if (isRevoked) {
        throw new SQLException("The view has rolled this slow call back, and continued without it");
      }
      return method.invoke(receiver, arguments);
    } finally {
      inUse.unlock();
      if (wasInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Returns whether the call has used the connection, or waits for it. */
  synchronized boolean isRequested() {
    return isRequested;
  }

  /** If this returns true, the call's first use waits for the next {@link #lend}. */
  synchronized boolean takeBackIfUnused() {
    if (!isRequested) {
      target = new CompletableFuture<>();
    }
    return !isRequested;
  }

  /** Blocks. A failure means that the statement has ended, or leaves it to the network timeout. */
  Done cancelStatements() {
    for (Statement it : statements) {
      quietly(it::cancel);
    }
    return Done.done();
  }

  boolean isInStatement() {
    return inUse.isLocked();
  }

  boolean isRevoked() {
    return isRevoked;
  }

  /** Ends the access. If the call has a connection, this blocks until it is safe to roll back. */
  void revoke() {
    if (isRevoked) {
      return;
    }
    isRevoked = true;
    var lent = request();
    lent.complete(null);
    Connection connection = lent.join();
    if (connection == null) {
      return;
    }
    do {
      cancelStatements();
      // The code may have unwrapped the connection, so no pool must hand it out again.
      quietly(() -> connection.abort(Runnable::run));
    } while (!Callbacks.call(
        () -> inUse.tryLock(CANCEL_INTERVAL_MILLIS, TimeUnit.MILLISECONDS), interrupted -> false));
    inUse.unlock();
  }

  /** Also closes the connection, for a transaction whose own thread hangs in the call. */
  Done close() {
    revoke();
    Optional.ofNullable(request().join()).ifPresent(it -> quietly(it::close));
    return Done.done();
  }

  private static void quietly(Sql.Action action) {
    Callbacks.call(
        () -> {
          action.run();
          return true;
        },
        failure -> false);
  }
}
