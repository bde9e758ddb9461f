package dev.troupe.benchmarks.repair;

import dev.troupe.benchmarks.load.Nodes;
import dev.troupe.core.Bytes;
import dev.troupe.core.ask.Asks;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.ProtocolKey;
import dev.troupe.replication.antientropy.AntiEntropy;
import dev.troupe.replication.antientropy.AntiEntropy.Progress;
import dev.troupe.replication.store.Content;
import dev.troupe.replication.store.Replica;
import dev.troupe.replication.store.Replica.Page;
import dev.troupe.replication.store.Replica.Stored;
import dev.troupe.replication.store.Ring;
import dev.troupe.time.version.Dot;
import dev.troupe.time.version.Siblings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;

/** Two replicas of all keys in this JVM, with real sockets and disks. */
final class RepairRun implements AutoCloseable {

  /** The cost of one repair. */
  record Repaired(long bytes, double seconds, long keys) {}

  private static final int BATCH = 500;
  private static final int PARTITIONS = 64;
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final Nodes nodes;
  private final Ring ring = new Ring(List.of(new NodeId("n0"), new NodeId("n1")), PARTITIONS, 2);

  RepairRun(Path folder) throws Exception {
    nodes =
        new Nodes(
            folder,
            2,
            Map.of(
                "troupe.store.partitions",
                PARTITIONS,
                "troupe.store.timeout",
                "15s",
                "troupe.store.snapshot-every",
                1_000_000,
                "troupe.anti-entropy.interval",
                "30d",
                "troupe.anti-entropy.bytes-per-second",
                2_000_000_000,
                "pekko.remote.artery.advanced.instruments",
                List.of(TrafficCounter.class.getName())));
  }

  private <Q, R> R ask(
      int at, NodeId replica, ProtocolKey<Q> protocol, Function<ActorRef<R>, Q> asked)
      throws Exception {
    ActorRef<Q> actor = nodes.find(at, protocol, ring.nodes().indexOf(replica));
    return Asks.get(nodes.systems().get(at))
        .<Q, R>ask(actor, asked, TIMEOUT)
        .toCompletableFuture()
        .get(5, TimeUnit.MINUTES);
  }

  /** Writes these keys to only this replica. */
  private void tell(int replica, Iterable<Stored> keys) throws Exception {
    var batches = new TreeMap<Integer, List<Stored>>();
    for (Stored key : keys) {
      int partition = ring.partition(key.key());
      var batch = batches.computeIfAbsent(partition, any -> new ArrayList<>());
      batch.add(key);
      if (batch.size() == BATCH) {
        tell(replica, partition, batches.remove(partition));
      }
    }
    for (var batch : batches.entrySet()) {
      tell(replica, batch.getKey(), batch.getValue());
    }
  }

  private void tell(int replica, int partition, List<Stored> keys) throws Exception {
    this.<Replica.Command, Replica.Reply>ask(
        replica,
        ring.nodes().get(replica),
        Replica.KEY,
        to -> new Replica.Settle(1, partition, List.of(), keys, to));
  }

  /** Returns a key with a 100-byte value, in its state after this many writes. */
  private static Stored key(int number, int times) {
    var state = Siblings.<Content>none();
    for (int i = 1; i <= times; i++) {
      var value = Content.of(Bytes.of("%0100d".formatted(i)));
      state = state.update(state.context(), value, new Dot("writer", 100L * number + i));
    }
    return new Stored("key-%07d".formatted(number), state);
  }

  private static Iterable<Stored> keys(int from, int to, int times) {
    return () -> IntStream.range(from, to).mapToObj(number -> key(number, times)).iterator();
  }

  void fill(int keys) throws Exception {
    tell(0, keys(0, keys, 1));
    tell(1, keys(0, keys, 1));
  }

  /** Makes the first keys newer on one replica, and measures the repair. */
  Repaired repair(int differing, int times) throws Exception {
    tell(0, keys(0, differing, times));
    TrafficCounter.bytes();
    long begin = System.nanoTime();
    var self = ring.nodes().getFirst();
    var progress =
        this.<AntiEntropy.Command, Progress>ask(0, self, AntiEntropy.KEY, AntiEntropy.Repair::new);
    while (progress.done() < progress.comparisons()) {
      TimeUnit.MILLISECONDS.sleep(10);
      progress = ask(0, self, AntiEntropy.KEY, AntiEntropy.GetProgress::new);
    }
    double seconds = (System.nanoTime() - begin) / 1e9;
    return new Repaired(TrafficCounter.bytes(), seconds, progress.sent());
  }

  /** Measures transferring all keys from one replica to the other. */
  Repaired compareInFull() throws Exception {
    TrafficCounter.bytes();
    long begin = System.nanoTime();
    long keys = 0;
    for (int partition = 0; partition < PARTITIONS; partition++) {
      int asked = partition;
      String after = "";
      boolean isLast = false;
      while (!isLast) {
        String from = after;
        var page =
            (Page)
                this.<Replica.Command, Replica.Reply>ask(
                    0,
                    ring.nodes().get(1),
                    Replica.KEY,
                    to -> new Replica.FetchPage(1, asked, from, to, 0));
        keys += page.keys().size();
        isLast = page.last();
        after = isLast ? after : page.keys().getLast().key();
      }
    }
    return new Repaired(TrafficCounter.bytes(), (System.nanoTime() - begin) / 1e9, keys);
  }

  @Override
  public void close() {
    nodes.close();
  }
}
