package dev.troupe.replication.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import dev.troupe.core.Bytes;
import dev.troupe.core.StoredForms;
import dev.troupe.core.node.NodeId;
import dev.troupe.replication.partition.Homes;
import dev.troupe.replication.store.Replica.Aged;
import dev.troupe.replication.store.Replica.Began;
import dev.troupe.replication.store.Replica.Copied;
import dev.troupe.replication.store.Replica.Forgotten;
import dev.troupe.replication.store.Replica.Left;
import dev.troupe.replication.store.Replica.Named;
import dev.troupe.replication.store.Replica.Stored;
import dev.troupe.time.version.Dot;
import dev.troupe.time.version.Siblings;
import dev.troupe.time.version.VersionVector;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Data of earlier versions is read with the same meaning. */
class StoredFormTest {

  @Test
  void version1IsReadWithTheSameMeaning() {
    var siblings =
        Siblings.<Content>none()
            .update(VersionVector.EMPTY, Content.of(Bytes.of("milk")), new Dot("node-1", 3))
            .update(VersionVector.EMPTY, Content.TOMBSTONE, new Dot("node-2", 1L << 40));
    var stored = new Stored("cart-1", siblings);
    List<Object> expected =
        List.of(
            stored,
            new ReplicaSnapshot(
                17, List.of(stored), Optional.empty(), List.of(), Optional.empty(), 0));
    assertThat(StoredForms.read(getClass(), "version-1.txt", expected)).isEqualTo(expected);
  }

  @Test
  void version2IsReadWithTheSameMeaning() {
    var copied = new Copied(new NodeId("node-2"), "cart-1", false);
    var ring = new Ring(List.of(new NodeId("node-1"), new NodeId("node-2")), 64, 2);
    List<Object> expected =
        List.of(
            new Named("node-1~k2x"),
            copied,
            new ReplicaSnapshot(
                17, List.of(), Optional.of("node-1~k2x"), List.of(copied), Optional.empty(), 0),
            new RingKeeper.Settled(ring));
    assertThat(StoredForms.read(getClass(), "version-2.txt", expected)).isEqualTo(expected);
  }

  @Test
  void version3IsReadWithTheSameMeaning() {
    var aged = new Aged(1_800_000_000_000L, VersionVector.EMPTY.with(new Dot("node-1~k2x", 17)), 0);
    List<Object> expected =
        List.of(
            aged,
            new Forgotten(List.of("cart-1", "cart-2")),
            new ReplicaSnapshot(
                17, List.of(), Optional.of("node-1~k2x"), List.of(), Optional.of(aged), 0));
    assertThat(StoredForms.read(getClass(), "version-3.txt", expected)).isEqualTo(expected);
  }

  @Test
  void version4IsReadWithTheSameMeaning() {
    var homes = Homes.of(3, List.of(new NodeId("node-1"), new NodeId("node-2")));
    List<Object> expected =
        List.of(
            new Began(List.of(new NodeId("node-2")), 0),
            new Left(),
            new RingKeeper.Adopted(new TreeMap<>(Map.of(7, homes.text()))));
    assertThat(StoredForms.read(getClass(), "version-4.txt", expected)).isEqualTo(expected);
  }

  @Test
  void version5IsReadWithTheSameMeaning() {
    var aged = new Aged(5_000, VersionVector.EMPTY.with(new Dot("node-1~k2x", 17)), 4_000);
    List<Object> expected =
        List.of(
            aged,
            new Began(List.of(new NodeId("node-2")), 3),
            new ReplicaSnapshot(
                17, List.of(), Optional.of("node-1~k2x"), List.of(), Optional.of(aged), 3));
    assertThat(StoredForms.read(getClass(), "version-5.txt", expected)).isEqualTo(expected);
  }

  /** It has a name and a counter per replica, and nothing per client. */
  @Test
  void theClockOfFiveReplicasTakesAFewDozenBytes() throws IOException {
    var clock = VersionVector.EMPTY;
    for (int replica = 1; replica <= 5; replica++) {
      clock = clock.with(new Dot("n" + replica, 1_000_000 * replica));
    }
    var cbor = new CBORMapper();
    byte[] bytes = cbor.writeValueAsBytes(clock);
    assertThat(bytes).hasSizeLessThan(55);
    assertThat(cbor.readValue(bytes, VersionVector.class)).isEqualTo(clock);
  }
}
