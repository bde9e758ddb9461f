package com.example.guides.state;

import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.coordination.fencing.SqlFence;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import javax.sql.DataSource;
import org.apache.pekko.actor.typed.ActorSystem;

/** Bills the open orders, on one node at a time. */
final class Billing {
  private Billing() {}

  static CompletionStage<Integer> run(ActorSystem<?> system, DataSource database) {
    var wait = Duration.ofSeconds(30); // for the lock, and not for the work
    return CoordinationService.get(system)
        .callWithLock("billing", wait, lock -> bill(database, lock.token()));
  }

  static int bill(DataSource database, long token) throws SQLException {
    try (var connection = database.getConnection();
        var update =
            connection.prepareStatement("UPDATE orders SET billed = TRUE WHERE NOT billed")) {
      connection.setAutoCommit(false);
      var fence = new SqlFence().withMaxPause(Duration.ofSeconds(10));
      fence.check(connection, "billing", token); // throws if it has seen a higher token
      int orders = update.executeUpdate();
      connection.commit();
      return orders;
    }
  }
}
