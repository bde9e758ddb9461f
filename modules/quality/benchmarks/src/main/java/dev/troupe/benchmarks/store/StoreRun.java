package dev.troupe.benchmarks.store;

import dev.troupe.benchmarks.load.Api;
import dev.troupe.benchmarks.load.ClosedLoop;
import dev.troupe.benchmarks.load.ClosedLoop.Client;
import dev.troupe.benchmarks.load.Jvms;
import dev.troupe.benchmarks.load.Measured;
import dev.troupe.harness.cluster.NodeSpec;
import dev.troupe.node.NodeMain;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/** A store on three JVMs with a replication factor of 3. One node is paused, and later killed. */
record StoreRun(Jvms jvms, List<StoreClient> storeClients) implements AutoCloseable {

  /**
   * The results for one load.
   *
   * @param cpu the CPU time of the running nodes in all rounds
   */
  record Row(List<Measured> rounds, Duration cpu) {}

  static final String VICTIM = "node-3";
  private static final List<String> NODES = List.of("node-1", "node-2", VICTIM);
  private static final Duration REPLAYED = Duration.ofMinutes(5);

  /** By then, heartbeats have detected the failure on all nodes. */
  private static final Duration NOTICED = Duration.ofSeconds(8);

  private static final Duration RETURN = Duration.ofSeconds(60);

  /**
   * @param clients the largest number of clients that will be measured
   * @param keys the number of keys per client
   * @param timeout the store's request timeout
   */
  static StoreRun start(
      Path folder, int clients, int keys, int valueBytes, Duration timeout, List<String> jvmFlags) {
    var nodes = NODES.stream().map(id -> new NodeSpec(id, List.of("store"))).toList();
    var settings = new TreeMap<String, Object>();
    settings.put("troupe.store.nodes", NODES);
    settings.put("troupe.store.timeout", timeout);
    settings.put("troupe.heartbeat.nodes", NODES);
    var jvms = Jvms.start(folder, NodeMain.class, nodes, settings, jvmFlags);
    var storeClients =
        IntStream.range(0, clients)
            .mapToObj(i -> new StoreClient("c" + i, keys, valueBytes))
            .toList();
    var run = new StoreRun(jvms, storeClients);
    run.directClientsTo(NODES);
    jvms.during(
        () -> {
          storeClients.parallelStream().forEach(StoreClient::fill);
          return true;
        });
    return run;
  }

  Row writes(int clients, Duration warm, int rounds, Duration round) {
    return rounds(clients, it -> it::write, warm, rounds, round);
  }

  Row reads(int clients, Duration warm, int rounds, Duration round) {
    return rounds(clients, it -> it::read, warm, rounds, round);
  }

  private Row rounds(
      int count, Function<StoreClient, Client> work, Duration warm, int rounds, Duration round) {
    var clients = storeClients.stream().limit(count).map(work).toList();
    jvms.during(() -> ClosedLoop.run(clients, warm));
    Duration before = jvms.cpu();
    return new Row(jvms.rounds(clients, rounds, round), jvms.cpu().minus(before));
  }

  /** Pauses one replica, and directs the clients to the other two. */
  void pause() {
    directClientsTo(NODES.subList(0, 2));
    jvms.world().pause(VICTIM);
  }

  /** Waits until all nodes have detected the failure. */
  void notice() {
    jvms.pass(NOTICED);
  }

  /** Resumes the replica, and waits until it has received its hints. */
  void resume() {
    jvms.world().resume(VICTIM);
    jvms.pass(NOTICED);
    jvms.until(VICTIM + " answers", RETURN, () -> answers(jvms.api(VICTIM)));
    jvms.until("hints are replayed", REPLAYED, () -> hints(HintCounters::waiting) == 0);
    directClientsTo(NODES);
  }

  void kill() {
    directClientsTo(NODES.subList(0, 2));
    jvms.world().crash(VICTIM);
  }

  private static boolean answers(Api api) {
    try {
      return api.get("/ready").status() == 200;
    } catch (IllegalStateException noResponse) {
      return false;
    }
  }

  /** Assigns the clients to the available nodes round-robin. */
  private void directClientsTo(List<String> nodes) {
    for (int i = 0; i < storeClients.size(); i++) {
      storeClients.get(i).at(jvms.api(nodes.get(i % nodes.size())));
    }
  }

  /** Sums a hint counter of the other two nodes. */
  long hints(ToLongFunction<HintCounters> counter) {
    return NODES.stream().limit(2).map(jvms::api).map(HintCounters::at).mapToLong(counter).sum();
  }

  @Override
  public void close() throws IOException {
    jvms.close();
  }
}
