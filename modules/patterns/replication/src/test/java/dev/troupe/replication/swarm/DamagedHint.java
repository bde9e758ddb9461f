package dev.troupe.replication.swarm;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.troupe.core.Bytes;
import dev.troupe.replication.store.Level;
import dev.troupe.replication.store.Ring;
import dev.troupe.replication.store.Store;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.disk.SimulatedFolder;
import dev.troupe.time.version.VersionVector;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;

/** Flips a bit of a hint between its write and its replay, which random bit rot seldom does. */
final class DamagedHint {

  private static final String KEY = "damaged-hint";

  /** The start of a serialized {@code HintsKept}. */
  private static final Pattern EVENT = Pattern.compile("(?s)hints.{1,40}" + KEY);

  private DamagedHint() {}

  /** Writes a key while one replica is down, and damages its hint. The store must be healthy. */
  static void inject(Simulation sim, StoreCluster cluster, int partitions) {
    int partition = new Ring(StoreCluster.NODES, partitions, StoreCluster.REPLICAS).partition(KEY);
    var replicas = cluster.table(partitions).get(partition).now();
    var coordinator = sim.node(replicas.getFirst().name());
    var absent = sim.node(replicas.getLast().name());
    // A restarted node's first write waits for the other replicas, so it comes before the kill.
    write(cluster, coordinator);
    sim.runFor(Duration.ofSeconds(5));
    absent.kill();
    cluster.replaceDiskOnExit(coordinator.id());
    write(cluster, coordinator);
    damageWhenWritten(sim, coordinator);
    absent.restart();
  }

  private static void write(StoreCluster cluster, SimulatedNode coordinator) {
    cluster.<Store.Command, Store.PutReply>send(
        coordinator.id(),
        coordinator.id(),
        Store.KEY,
        to -> new Store.Put(KEY, Bytes.of("value"), VersionVector.EMPTY, Level.QUORUM, to),
        reply -> {});
  }

  /** Reads the disk in the node's own steps, so that only those take the time of the reads. */
  private static void damageWhenWritten(Simulation sim, SimulatedNode node) {
    var disk = node.disk();
    var isDone = new AtomicBoolean();
    while (!isDone.get()) {
      long writes = disk.operations();
      node.call("bit rot", system -> isDone.set(isDone.get() || damage(disk.folder("journal"))));
      sim.eventually(
          Duration.ofSeconds(5),
          "a hint on disk",
          () -> isDone.get() || disk.operations() > writes);
    }
  }

  /** Returns false if the hint has not been written yet. */
  private static boolean damage(SimulatedFolder journal) {
    try {
      for (String file : journal.list()) {
        byte[] content = new byte[(int) journal.size(file)];
        try (var reader = journal.openForRead(file)) {
          reader.read(ByteBuffer.wrap(content), 0);
        }
        var event = EVENT.matcher(new String(content, ISO_8859_1));
        if (event.find()) {
          content[event.start()] ^= 1;
          journal.truncate(file, 0);
          try (var writer = journal.openForAppend(file)) {
            writer.append(ByteBuffer.wrap(content));
          }
          return true;
        }
      }
      return false;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
