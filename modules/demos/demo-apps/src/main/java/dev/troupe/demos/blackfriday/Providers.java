package dev.troupe.demos.blackfriday;

import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.trace.Trace;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Stands in for the warehouse, the bank and the carrier. They record what they do in a database
 * outside the cluster, once per idempotency key. All calls block.
 */
public final class Providers {

  /** The carrier refuses an address that contains this. */
  public static final String UNREACHABLE = "Atlantis";

  public record Entry(String effect, long cents) {}

  private final String url;
  private final Trace trace;

  /**
   * @param url of a database with the table of {@code ledger.sql}
   */
  public Providers(String url, Trace trace) {
    this.url = url;
    this.trace = trace;
  }

  void reserve(String key, Order order) throws SQLException {
    record(key, order, "reserved");
  }

  void release(String key, Order order) throws SQLException {
    record(key, order, "released");
  }

  void charge(String key, Order order) throws SQLException {
    record(key, order, "charged");
  }

  void refund(String key, Order order) throws SQLException {
    record(key, order, "refunded");
  }

  void ship(String key, Order order) throws SQLException {
    if (order.address().contains(UNREACHABLE)) {
      throw RejectedException.conclusive("no carrier delivers to " + UNREACHABLE);
    }
    record(key, order, "shipped");
  }

  /** Returns what was done for a cart, in order. */
  List<Entry> ledger(String cart) throws SQLException {
    try (var connection = DriverManager.getConnection(url);
        var query =
            connection.prepareStatement(
                "SELECT effect, cents FROM ledger WHERE cart = ? ORDER BY position")) {
      query.setString(1, cart);
      var entries = new ArrayList<Entry>();
      try (var rows = query.executeQuery()) {
        while (rows.next()) {
          entries.add(new Entry(rows.getString(1), rows.getLong(2)));
        }
      }
      return entries;
    }
  }

  private void record(String key, Order order, String effect) throws SQLException {
    try (var connection = DriverManager.getConnection(url);
        var merge =
            connection.prepareStatement(
                "MERGE INTO ledger (idempotency_key, cart, effect, cents) VALUES (?, ?, ?, ?)")) {
      merge.setString(1, key);
      merge.setString(2, order.cart());
      merge.setString(3, effect);
      merge.setLong(4, order.cents());
      merge.executeUpdate();
    }
    trace.emit(effect, "order", order.cart(), "cents", order.cents());
  }
}
