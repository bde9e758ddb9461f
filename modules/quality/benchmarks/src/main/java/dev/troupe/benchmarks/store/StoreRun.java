package dev.troupe.benchmarks.store;

import dev.troupe.benchmarks.load.Api;
import dev.troupe.benchmarks.load.ClosedLoop;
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
final class StoreRun implements AutoCloseable {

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

  private final Jvms jvms;
  private final List<StoreClient> storeClients;
  private List<String> asked = NODES;

  private StoreRun(Jvms jvms, List<StoreClient> storeClients) {
    this.jvms = jvms;
    this.storeClients = storeClients;
  }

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
    run.settle();
    jvms.during(
        () -> {
          storeClients.parallelStream().forEach(StoreClient::fill);
          return true;
        });
    return run;
  }

  Row writes(int clients, Duration warm, int rounds, Duration round) {
    return rounds(clients(clients, it -> it::write), warm, rounds, round);
  }

  Row reads(int clients, Duration warm, int rounds, Duration round) {
    return rounds(clients(clients, it -> it::read), warm, rounds, round);
  }

  private List<ClosedLoop.Client> clients(
      int count, Function<StoreClient, ClosedLoop.Client> work) {
    return storeClients.stream().limit(count).map(work).toList();
  }

  private Row rounds(List<ClosedLoop.Client> clients, Duration warm, int rounds, Duration round) {
    jvms.during(() -> ClosedLoop.run(clients, warm));
    Duration before = jvms.cpu();
    return new Row(jvms.rounds(clients, rounds, round), jvms.cpu().minus(before));
  }

  /** Pauses one replica, and directs the clients to the other two. */
  void pause() {
    asked = NODES.subList(0, 2);
    settle();
    jvms.world().pause(VICTIM);
  }

  /** Waits until all nodes have detected the failure. */
  void notice() {
    jvms.pass(NOTICED);
  }

  /** Resumes the replica, and waits until it has received its hints. */
  void resume() {
    jvms.world().resume(VICTIM);
    comeBack();
  }

  void kill() {
    asked = NODES.subList(0, 2);
    settle();
    jvms.world().crash(VICTIM);
  }

  private void comeBack() {
    jvms.pass(NOTICED);
    jvms.until(VICTIM + " answers", RETURN, () -> answers(jvms.api(VICTIM)));
    jvms.until("hints are replayed", REPLAYED, () -> hints(HintCounters::waiting) == 0);
    asked = NODES;
    settle();
  }

  private static boolean answers(Api api) {
    try {
      return api.get("/ready").status() == 200;
    } catch (IOException | InterruptedException e) {
      return false;
    }
  }

  /** Assigns the clients to the available nodes round-robin. */
  private void settle() {
    for (int i = 0; i < storeClients.size(); i++) {
      storeClients.get(i).at(jvms.api(asked.get(i % asked.size())));
    }
  }

  /** Sums a hint counter of the other two nodes. */
  long hints(ToLongFunction<HintCounters> counter) {
    return NODES.stream().limit(2).map(jvms::api).map(HintCounters::at).mapToLong(counter).sum();
  }

  @Override
  public void close() {
    jvms.close();
  }
}
