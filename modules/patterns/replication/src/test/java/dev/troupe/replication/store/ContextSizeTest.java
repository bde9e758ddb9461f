package dev.troupe.replication.store;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.Bytes;
import dev.troupe.core.node.NodeId;
import dev.troupe.replication.store.Store.Found;
import dev.troupe.replication.store.Store.Written;
import dev.troupe.simulation.Simulation;
import dev.troupe.time.version.Siblings;
import dev.troupe.time.version.VersionVector;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What makes a key's context grow, and that the key stays writable. */
@Tag("slow")
class ContextSizeTest {
  private static final String KEY = "cart";
  private static final List<NodeId> REPLICAS = Stores.homes(KEY);
  private static final NodeId FIRST = REPLICAS.getFirst();

  private static Siblings<Content> read(Simulation sim) {
    return ((Found) Stores.get(sim, FIRST, KEY, Level.QUORUM)).siblings();
  }

  private static void write(Simulation sim, NodeId at, String value, VersionVector seen) {
    assertThat(Stores.put(sim, at, KEY, value, seen, Level.QUORUM)).isInstanceOf(Written.class);
  }

  private static VersionVector names(int from, int count) {
    var counters = new TreeMap<String, Long>();
    IntStream.range(from, from + count).forEach(i -> counters.put("n1~" + i, 1L));
    return new VersionVector(counters);
  }

  @Test
  void replicaThatFindsItsPeersLateKeepsItsNameWhileAnotherIsDown() {
    try (var sim = Stores.five(1).start().runFor(ofSeconds(3))) {
      write(sim, FIRST, "milk", VersionVector.EMPTY);
      var names = read(sim).context().counters().keySet();

      sim.node(FIRST.name()).crash();
      sim.network().partition(List.of(FIRST), REPLICAS.subList(1, 3));
      sim.node(FIRST.name()).restart();
      sim.runFor(ofSeconds(5)).network().healAll();
      sim.runFor(ofSeconds(1)).node(REPLICAS.getLast().name()).crash();
      for (int i = 0; i < 3; i++) {
        write(sim, FIRST, "eggs", read(sim).context());
        sim.runFor(ofSeconds(1));
      }

      assertThat(read(sim).context().counters().keySet()).isEqualTo(names);
    }
  }

  @Test
  void contextWithMoreThanAHundredNamesReplacesTheValueAlsoOnAReplicaThatMissedThem() {
    try (var sim = Stores.five(1).start().runFor(ofSeconds(3))) {
      NodeId stale = REPLICAS.getLast();
      sim.node(stale.name()).crash();
      write(sim, FIRST, "milk", names(0, 100));
      write(sim, FIRST, "eggs", names(100, 100));
      var seen = read(sim).context();
      assertThat(seen.counters()).hasSizeGreaterThan(200);
      sim.node(stale.name()).restart();
      sim.runFor(ofSeconds(3));

      write(sim, stale, "rice", seen);

      assertThat(read(sim).values()).containsExactly(Content.of(Bytes.of("rice")));
    }
  }

  @Test
  void clientThatMakesUpNamesCannotMakeAKeyOutgrowAMessageOrUnwritable() {
    try (var sim = Stores.five(1).start().runFor(ofSeconds(3))) {
      for (int i = 0; i < 30; i++) {
        write(sim, REPLICAS.get(i % 3), "milk", names(100 * i, 100));
      }
      var stored = read(sim);
      assertThat(new Replica.Stored(KEY, stored).size()).isLessThan(20_000);

      write(sim, FIRST, "rice", stored.context());

      assertThat(read(sim).values()).containsExactly(Content.of(Bytes.of("rice")));
    }
  }
}
