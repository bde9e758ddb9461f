package dev.troupe.benchmarks.shop;

import dev.troupe.benchmarks.load.Api;
import dev.troupe.benchmarks.load.ClosedLoop;
import dev.troupe.benchmarks.load.Jvms;
import dev.troupe.benchmarks.load.Measured;
import dev.troupe.benchmarks.load.OpenLoop;
import dev.troupe.harness.cluster.NodeSpec;
import dev.troupe.node.NodeMain;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;

/** A shop on three JVMs. Each orchestrates orders and hosts one of the services. */
final class ShopRun implements AutoCloseable {

  /**
   * The results for one load.
   *
   * @param rounds rounds of equal length
   * @param forces the fsyncs of all nodes' journals in all rounds
   * @param snapshots the fsyncs of their snapshot stores
   * @param written the bytes written to both
   * @param nodeCpu the CPU time of the three nodes
   * @param ownCpu the CPU time of this JVM: the clients, the proxy and the reader of the traces
   */
  record Row(
      String load,
      List<Measured> rounds,
      double forces,
      double snapshots,
      double written,
      Duration nodeCpu,
      Duration ownCpu) {

    long sagas() {
      return rounds.stream().mapToLong(Measured::count).sum();
    }

    long failed() {
      return rounds.stream().mapToLong(Measured::failed).sum();
    }
  }

  private static final List<String> SERVICES = List.of("stock", "payments", "shipping");

  private final Jvms jvms;
  private int buyers;

  private ShopRun(Jvms jvms) {
    this.jvms = jvms;
  }

  static ShopRun start(Path folder, boolean isChoreographed, List<String> jvmFlags) {
    var nodes =
        IntStream.range(0, 3)
            .mapToObj(i -> new NodeSpec("node-" + (i + 1), List.of("orders", SERVICES.get(i))))
            .toList();
    var settings = settings(nodes);
    settings.put("troupe.orders.choreographed", isChoreographed);
    return new ShopRun(Jvms.start(folder, NodeMain.class, nodes, settings, jvmFlags));
  }

  /** Returns the default settings, plus the items for sale and a carrier that takes no time. */
  private static Map<String, Object> settings(List<NodeSpec> nodes) {
    var settings = new TreeMap<String, Object>();
    settings.put("troupe.orders.owners", nodes.stream().map(NodeSpec::id).toList());
    for (int i = 0; i < SERVICES.size(); i++) {
      settings.put("troupe.saga.owners." + SERVICES.get(i), nodes.get(i).id());
    }
    settings.put("troupe.shop.items.anvil.pieces", 1_000_000_000);
    settings.put("troupe.shop.items.anvil.cents", 1);
    settings.put("troupe.shipping.min-duration", "0ms");
    settings.put("troupe.shipping.max-duration", "0ms");
    return settings;
  }

  /**
   * Measures with this many clients, after a warm-up round.
   *
   * @param warm the length of the warm-up
   */
  Row measure(int clients, Duration warm, int rounds, Duration round) {
    var all = buyers(clients);
    String load = clients + (clients == 1 ? " client" : " clients");
    return measure(load, time -> ClosedLoop.run(all, time), warm, rounds, round);
  }

  /** Measures at a fixed number of orders per second, however long they take. */
  Row measureAtRate(int perSecond, Duration warm, int rounds, Duration round) {
    var all = buyers(3 * perSecond);
    return measure(
        perSecond + " a second", time -> OpenLoop.run(all, perSecond, time), warm, rounds, round);
  }

  private List<Buyer> buyers(int count) {
    var apis = jvms.world().nodes().stream().map(jvms::api).toList();
    return IntStream.range(0, count)
        .mapToObj(i -> new Buyer(apis.get(i % apis.size()), "buyer-" + ++buyers))
        .toList();
  }

  private Row measure(
      String load, Function<Duration, Measured> run, Duration warm, int rounds, Duration round) {
    jvms.during(() -> run.apply(warm));
    double forces = figure("troupe_disk_forces_total{folder=\"journal\"}");
    double snapshots = figure("troupe_disk_forces_total{folder=\"snapshots\"}");
    double written = figure("troupe_disk_written_bytes_total");
    Duration nodeCpu = jvms.cpu();
    Duration ownCpu = ownCpu();
    List<Measured> measured = new ArrayList<>();
    for (int i = 0; i < rounds; i++) {
      measured.add(jvms.during(() -> run.apply(round)));
    }
    return new Row(
        load,
        measured,
        figure("troupe_disk_forces_total{folder=\"journal\"}") - forces,
        figure("troupe_disk_forces_total{folder=\"snapshots\"}") - snapshots,
        figure("troupe_disk_written_bytes_total") - written,
        jvms.cpu().minus(nodeCpu),
        ownCpu().minus(ownCpu));
  }

  private static Duration ownCpu() {
    return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
  }

  private double figure(String line) {
    return jvms.during(
        () -> jvms.world().nodes().stream().mapToDouble(node -> read(jvms.api(node), line)).sum());
  }

  private static double read(Api api, String line) {
    try {
      return api.figure(line);
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException("cannot read a node's metrics", e);
    }
  }

  @Override
  public void close() {
    jvms.close();
  }
}
