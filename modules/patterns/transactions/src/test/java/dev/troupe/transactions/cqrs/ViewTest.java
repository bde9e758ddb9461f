package dev.troupe.transactions.cqrs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.trace.TraceEvent;
import dev.troupe.simulation.junit.SimulationTest;
import dev.troupe.transactions.example.Sales;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Random;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A view through crashes, database outages and version changes. */
@Tag("slow")
@Tag("sweep")
class ViewTest {

  /** Checks that no read returns a smaller total than an earlier one. */
  private static final class MonotonicReader {
    private Tills tills;
    private long seen;

    void read(TraceEvent event) {
      if (event.what().startsWith("view-")) {
        read();
        if (event.what().equals("view-building")) {
          tills.sell("late", 1);
        }
      }
    }

    void read() {
      long now = tills.rows().values().stream().mapToLong(it -> it).sum();
      assertThat(now).as("cents sold").isGreaterThanOrEqualTo(seen);
      seen = now;
    }
  }

  @SimulationTest(
      seeds = 6,
      mustReach = {"crashed", "rebuilt", "new version", "view-building"})
  void queriesAreMonotonicAndEventuallyCountEachEventOnce(long seed) throws Exception {
    var random = new Random(seed);
    var reader = new MonotonicReader();
    try (var tills = new Tills(seed, reader::read)) {
      reader.tills = tills;
      for (int i = 0; i < 100; i++) {
        tills.sell("customer-" + random.nextInt(3), 1 + random.nextInt(9), 1);
        tills.sim.runFor(Duration.ofMillis(random.nextInt(40)));
        reader.read();
        switch (random.nextInt(20)) {
          case 0 -> {
            tills.sim.reached("crashed");
            tills.crash();
          }
          case 1 -> {
            tills.sim.reached("rebuilt");
            tills.view.rebuild();
          }
          case 2 -> {
            tills.sim.reached("new version");
            tills.version++;
            tills.crash();
          }
          default -> {}
        }
      }
      tills.awaitAll(1);
      assertThat(tills.generations().findFirst().orElseThrow().version()).isEqualTo(tills.version);
    }
  }

  @Test
  void journalRetainsDeletedEventsForTheView() throws Exception {
    try (var tills = new Tills(1, event -> {})) {
      tills.deletes = true;
      tills.crash();
      tills.sell("ada", 1);
      tills.sim.runFor(Duration.ofSeconds(3));
      tills.database.isUnavailable = true;
      for (int i = 0; i < 20; i++) {
        tills.sell("ada", 10, 10);
        tills.sim.runFor(Duration.ofMillis(200));
      }
      tills.database.isUnavailable = false;
      tills.awaitAll(1);
    }
  }

  @Test
  void idleViewIsNotCutOffByEventsOfOtherTags() throws Exception {
    String small =
        "troupe.journal { segment-size = 4KiB, checkpoint-interval = 4KiB, consumer-lag = 16KiB }";
    try (var tills = new Tills(1, small, event -> {})) {
      tills.sell("ada", 1);
      for (int i = 0; i < 20; i++) {
        tills.sell(Tills.UNTAGGED, new long[20]);
        tills.sim.runFor(Duration.ofSeconds(11));
      }
      tills.sell("ada", 10);

      tills.awaitAll(1);
    }
  }

  @Test
  void resetRebuildsAViewWhoseOffsetTheJournalRejects() throws Exception {
    try (var tills = new Tills(1, event -> {})) {
      tills.sell("ada", 1, 2, 3);
      tills.awaitAll(1);
      tills.crash();
      tills.sim.node("n1").disk().replace();
      tills.sim.runFor(Duration.ofSeconds(2));
      tills.sell("bob", 10);
      tills.sim.runFor(Duration.ofSeconds(1));
      tills.view.rebuild();
      tills.sim.runFor(Duration.ofSeconds(1));
      assertThat(tills.rows()).containsOnlyKeys("ada");

      tills.view.reset();

      tills.awaitAll(3);
      assertThat(tills.rows()).containsOnlyKeys("bob");
    }
  }

  /** A new version that fails for one event. */
  private record Broken() implements Projection {
    private static final Projection REAL = new Sales(2);

    @Override
    public String name() {
      return REAL.name();
    }

    @Override
    public int version() {
      return REAL.version();
    }

    @Override
    public Events events() {
      return REAL.events();
    }

    @Override
    public void create(Connection connection) throws SQLException {
      REAL.create(connection);
    }

    @Override
    public void apply(Connection connection, EventEnvelope event) throws SQLException {
      if (event.sequenceNr() == 3) {
        throw new IllegalStateException("no customer");
      }
      REAL.apply(connection, event);
    }
  }

  @Test
  void aNewVersionThatFailsDoesNotStopTheOldOne() throws Exception {
    try (var tills = new Tills(1, event -> {})) {
      tills.sell("ada", 1, 2, 3, 4);
      tills.sim.runFor(Duration.ofSeconds(2));
      tills.projection = Broken::new;
      tills.crash();
      tills.sim.runFor(Duration.ofSeconds(2));
      tills.sell("ada", 10);
      tills.sim.runFor(Duration.ofSeconds(2));
      assertThat(tills.rows()).containsEntry("ada", 20L);
      tills.projection = () -> new Sales(3);
      tills.crash();
      tills.awaitAll(3);
    }
  }

  @Test
  void theManualsQueryAnswers() throws Exception {
    var cents = new ArrayList<Long>();
    try (var tills = new Tills(1, event -> {})) {
      tills.sell("ada", 100, 20);
      tills.awaitAll(1);
      Sales.centsOf("ada", tills.view).thenAccept(cents::add);
      tills.sim.runFor(Duration.ofSeconds(1));
    }
    assertThat(cents).containsExactly(120L);
  }

  @Test
  void oneSeedHasOneTrace() throws Exception {
    var hashes = new ArrayList<String>();
    for (int run = 0; run < 2; run++) {
      try (var tills = new Tills(7, event -> {})) {
        tills.sell("ada", 1, 2, 3);
        tills.sim.runFor(Duration.ofSeconds(1));
        tills.view.rebuild();
        tills.crash();
        tills.awaitAll(1);
        hashes.add(tills.sim.trace().hash());
      }
    }
    assertThat(hashes.getFirst()).isEqualTo(hashes.getLast());
  }
}
