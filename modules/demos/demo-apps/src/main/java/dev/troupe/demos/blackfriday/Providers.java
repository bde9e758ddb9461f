package dev.troupe.demos.blackfriday;

import com.typesafe.config.Config;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.sql.Sql;
import dev.troupe.core.trace.Trace;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;

/**
 * Stands in for the warehouse, the bank and the carrier. They record what they do in a database
 * outside the cluster, once per idempotency key. All calls block.
 */
public final class Providers {

  /** The ledger, which must exist before the shop starts. */
  public static final String SCHEMA =
      """
      CREATE TABLE ledger (
        position BIGINT GENERATED ALWAYS AS IDENTITY,
        idempotency_key VARCHAR PRIMARY KEY, cart VARCHAR, effect VARCHAR, cents BIGINT);
      CREATE INDEX ON ledger (cart)
      """;

  /** The carrier refuses an address that contains this. */
  public static final String UNREACHABLE = "Atlantis";

  static final String DATABASE = "troupe.payments.database";

  record Entry(String effect, long cents) {}

  private final String url;
  private final Trace trace;

  Providers(Config config, Trace trace) {
    this.url = config.getString(DATABASE);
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
    try (var connection = DriverManager.getConnection(url)) {
      return Sql.select(
          connection,
          row -> new Entry(row.getString(1), row.getLong(2)),
          "SELECT effect, cents FROM ledger WHERE cart = ? ORDER BY position",
          cart);
    }
  }

  private void record(String key, Order order, String effect) throws SQLException {
    try (var connection = DriverManager.getConnection(url)) {
      Sql.run(
          connection,
          "MERGE INTO ledger (idempotency_key, cart, effect, cents) VALUES (?, ?, ?, ?)",
          key,
          order.cart(),
          effect,
          order.cents());
    }
    trace.emit(effect, "order", order.cart(), "cents", order.cents());
  }
}
