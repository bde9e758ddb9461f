package dev.troupe.springcluster;

import static dev.troupe.springcluster.BookingCluster.HOSTS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.Postgres;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Restarts each JVM of the Spring Boot example while clients book seats. */
@Tag("cluster")
@Timeout(900)
class RollingRestartTest {
  @RegisterExtension static final Postgres POSTGRES = new Postgres();

  private static final Path SCHEMA = Path.of("../../spring-example/src/main/resources/schema.sql");
  private static final int CLIENTS = 4;
  private static final Duration THINK_TIME = Duration.ofMillis(100);
  private static final int BOOKINGS_BETWEEN_RESTARTS = 40;

  private final AtomicInteger bookings = new AtomicInteger();
  private volatile boolean isLoadOver;

  private static boolean isDeclined(int id) {
    return id % 4 == 0;
  }

  private static int seats(int id) {
    return isDeclined(id) ? 9 : 2;
  }

  /** Such a saga waits through all remaining restarts. */
  private static boolean isConfirmedLate(int id) {
    return id % 5 == 0;
  }

  @Test
  void tablesAgreeWithEverySagaAfterARollingRestart(@TempDir Path folder) throws Exception {
    // PostgreSQL can fail if several sessions create the same table at once.
    POSTGRES.execute(Files.readString(SCHEMA));
    try (var cluster = new BookingCluster(folder, POSTGRES.url())) {
      for (String host : HOSTS) {
        cluster.start(host);
      }
      for (String host : HOSTS) {
        cluster.awaitReady(host);
      }

      restartUnderLoad(cluster);

      for (int id = 0; id < bookings.get(); id++) {
        if (isConfirmedLate(id)) {
          confirm(cluster, id);
        }
      }
      var expected = new TreeMap<Integer, String>();
      for (int id = 0; id < bookings.get(); id++) {
        assertThat(outcome(cluster, id))
            .as("saga %d", id)
            .contains(isDeclined(id) ? "COMPENSATED" : "COMPLETED");
        String state = isDeclined(id) ? "released" : "sold";
        expected.put(id, "%d %s held,%s".formatted(seats(id), state, state));
      }
      assertThat(tables()).containsExactlyInAnyOrderEntriesOf(expected);
      System.out.printf("The tables agree with %d sagas%n", expected.size());
    }
  }

  private void restartUnderLoad(BookingCluster cluster) throws Exception {
    var threads = Executors.newFixedThreadPool(CLIENTS);
    try {
      List<Future<Void>> clients =
          Stream.generate(() -> threads.submit(() -> book(cluster))).limit(CLIENTS).toList();
      for (String host : HOSTS) {
        awaitMoreBookings(cluster, clients);
        cluster.stop(host);
        cluster.start(host);
        cluster.awaitReady(host);
      }
      awaitMoreBookings(cluster, clients);
      isLoadOver = true;
      for (var client : clients) {
        client.get();
      }
    } finally {
      threads.shutdownNow();
    }
  }

  private void awaitMoreBookings(BookingCluster cluster, List<Future<Void>> clients)
      throws Exception {
    int target = bookings.get() + BOOKINGS_BETWEEN_RESTARTS;
    cluster.await(
        () -> {
          assertThat(clients.stream().filter(Future::isDone).map(Future::exceptionNow)).isEmpty();
          return bookings.get() >= target;
        });
  }

  private Void book(BookingCluster cluster) throws InterruptedException {
    while (!isLoadOver) {
      int id = bookings.getAndIncrement();
      cluster.request("PUT", "/bookings/%d?seats=%d".formatted(id, seats(id)));
      Thread.sleep(THINK_TIME);
      if (!isConfirmedLate(id)) {
        confirm(cluster, id);
      }
    }
    return null;
  }

  private static void confirm(BookingCluster cluster, int id) throws InterruptedException {
    cluster.request("PUT", "/bookings/" + id + "/confirmation");
  }

  private static String outcome(BookingCluster cluster, int id) throws Exception {
    String path = "/bookings/" + id;
    cluster.await(() -> !cluster.request("GET", path).matches("\"(RUNNING|COMPENSATING)\""));
    return cluster.request("GET", path);
  }

  /** Returns each booking's seats, state and history, in which a repeated effect would show. */
  private static Map<Integer, String> tables() throws SQLException {
    String query =
        """
        SELECT b.id, concat_ws(' ', b.seats, b.state, string_agg(h.state, ',' ORDER BY h.state))
        FROM booking b LEFT JOIN booking_history h ON h.booking = b.id GROUP BY b.id""";
    var found = new TreeMap<Integer, String>();
    try (var connection = POSTGRES.connect();
        var statement = connection.createStatement();
        var rows = statement.executeQuery(query)) {
      while (rows.next()) {
        found.put(rows.getInt(1), rows.getString(2));
      }
    }
    return found;
  }
}
