package dev.troupe.transactions.jdbc;

import java.sql.Connection;
import java.util.function.Consumer;
import org.apiguardian.api.API;

/**
 * Notifies the framework that manages transactions of each new id in a {@link SqlInbox}. An inbox
 * belongs to no actor system, so the JVM has one listener.
 */
@API(status = API.Status.INTERNAL)
public final class InboxListener {
  /** An id that a transaction has added. */
  public record Key(String consumer, String id) {}

  private static volatile Consumer<Key> listener = key -> {};

  private static volatile Consumer<Connection> check = connection -> {};

  private InboxListener() {}

  /** Sets the listener, which runs on the thread of the transaction. */
  public static void set(Consumer<Key> replacement) {
    listener = replacement;
  }

  /** Sets the check that precedes each insert. It throws if nothing will commit the connection. */
  public static void checkWith(Consumer<Connection> replacement) {
    check = replacement;
  }

  static void adding(Connection connection) {
    check.accept(connection);
  }

  static void added(String consumer, String id) {
    listener.accept(new Key(consumer, id));
  }
}
