package com.example.conformance;

import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.CompletableFuture.failedStage;

import dev.troupe.core.extension.RejectedException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import javax.sql.DataSource;

/**
 * The providers outside the cluster. They append every call to one table, and have no ability other
 * than to deduplicate by idempotency key. No fault or restore affects them.
 *
 * @param broken the provider that rejects every call, if any
 */
record Ledger(String url, String broken) {

  /**
   * @throws SQLException during an outage
   */
  void call(String provider, String key, String effect) throws SQLException {
    try (Connection connection = connect()) {
      call(connection, provider, key, effect);
    }
  }

  void call(Connection connection, String provider, String key, String effect) throws SQLException {
    requireWorking(provider);
    if (!run(connection, "SELECT 1 FROM outage").isEmpty()) {
      throw new SQLException(provider + " is unavailable");
    }
    String insert = "INSERT INTO calls (provider, idempotency_key, effect) VALUES (?, ?, ?)";
    run(connection, insert, provider, key, effect);
  }

  void requireWorking(String provider) {
    if (provider.equals(broken)) {
      throw new RejectedException("401 from " + provider);
    }
  }

  /** Like {@link #call(String, String, String)}, and returns whether the call has succeeded. */
  boolean tryCall(String provider, String key, String effect) {
    try {
      call(provider, key, effect);
      return true;
    } catch (SQLException | RejectedException failure) {
      return false;
    }
  }

  CompletionStage<String> callAsync(String provider, String key, String effect) {
    try {
      call(provider, key, effect);
      return completedStage(effect);
    } catch (SQLException e) {
      return failedStage(new RejectedException(String.valueOf(e.getMessage())));
    }
  }

  /** Returns one effect for each distinct key. */
  List<String> effects(String provider) {
    return run(
        "SELECT effect FROM calls WHERE provider = ? GROUP BY idempotency_key, effect", provider);
  }

  /** Describes each call that has reached a provider, including the repeated ones. */
  List<String> calls() {
    return run("SELECT provider || ': ' || effect FROM calls ORDER BY position");
  }

  int callsWith(String key) {
    return run("SELECT effect FROM calls WHERE idempotency_key = ?", key).size();
  }

  /** Leaves a task for whichever node polls this provider. */
  void addTask(String provider, String id) {
    run("INSERT INTO tasks VALUES (?, ?)", provider, id);
  }

  void pollTasks(String provider) {
    for (String id : run("SELECT id FROM tasks WHERE provider = ?", provider)) {
      if (tryCall(provider, id, id)) {
        run("DELETE FROM tasks WHERE provider = ? AND id = ?", provider, id);
      }
    }
  }

  void setOutage(boolean isOn) {
    run(isOn ? "INSERT INTO outage VALUES (NULL)" : "DELETE FROM outage");
  }

  Connection connect() throws SQLException {
    return DriverManager.getConnection(url);
  }

  /** H2's own data source bypasses the driver, by which a cluster check supplies the database. */
  DataSource dataSource() {
    InvocationHandler connecting =
        (proxy, method, arguments) ->
            method.getName().equals("getConnection") ? connect() : method.invoke(this, arguments);
    return (DataSource)
        Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {DataSource.class}, connecting);
  }

  private List<String> run(String sql, String... values) {
    try (Connection connection = connect()) {
      return run(connection, sql, values);
    } catch (SQLException e) {
      throw new IllegalStateException("the ledger cannot run " + sql, e);
    }
  }

  /** Returns the first column of the result, if the statement has one. */
  static List<String> run(Connection connection, String sql, String... values) throws SQLException {
    try (var statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < values.length; i++) {
        statement.setString(i + 1, values[i]);
      }
      var column = new ArrayList<String>();
      if (statement.execute()) {
        try (var rows = statement.getResultSet()) {
          while (rows.next()) {
            column.add(rows.getString(1));
          }
        }
      }
      return column;
    }
  }
}
