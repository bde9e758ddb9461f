package dev.troupe.spring.example;

import dev.troupe.transactions.jdbc.SqlInbox;
import java.io.IOException;
import java.sql.Connection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.japi.function.Effect;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** A bean with transactional methods, into which a test injects its own code. */
public class Books {
  private static final SqlInbox INBOX = new SqlInbox("books");

  private final JdbcTemplate jdbc;

  public Books(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
    jdbc.execute(SqlInbox.CREATE_TABLE);
    jdbc.execute("CREATE TABLE entry (id VARCHAR, side VARCHAR)");
  }

  @Transactional
  public void transfer(String key, Effect callBank) throws Exception {
    if (jdbc.execute((Connection it) -> INBOX.add(it, key))) { // false for a retry
      insert(key, "debit");
      callBank.apply();
      insert(key, "credit");
    }
  }

  @Transactional(noRollbackFor = IOException.class)
  public void transferWithoutRollback(String key, Effect callBank) throws Exception {
    transfer(key, callBank);
  }

  @Transactional
  public CompletableFuture<Boolean> transferAsFailedFuture(String key) throws Exception {
    transfer(key, () -> {});
    return CompletableFuture.failedFuture(new IOException());
  }

  @Transactional
  public void write(Effect code) throws Exception {
    code.apply();
  }

  @Transactional(propagation = Propagation.REQUIRES_NEW)
  public void writeSeparately(Effect code) throws Exception {
    code.apply();
  }

  @Transactional(readOnly = true)
  public void read(Effect code) throws Exception {
    code.apply();
  }

  @Transactional(propagation = Propagation.NOT_SUPPORTED)
  public void suspend(Effect code) throws Exception {
    code.apply();
  }

  public void insert(String key, String side) {
    jdbc.update("INSERT INTO entry VALUES (?, ?)", key, side);
  }

  public List<String> entries(String key) {
    return jdbc.queryForList("SELECT side FROM entry WHERE id = ?", String.class, key);
  }
}
