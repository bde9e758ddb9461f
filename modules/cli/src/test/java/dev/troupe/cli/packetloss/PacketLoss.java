package dev.troupe.cli.packetloss;

import static dev.troupe.cli.packetloss.Load.now;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Runs the cases of {@code scripts/packet-loss}, inside the namespaces that the script has created.
 * It uses only the JDK, and its nodes are killed by the kernel when it exits.
 *
 * <p><b>Report.</b> The script reports the longest time without a completed order, the time until
 * nine additional sharded entities have all written again, and until all nodes have answered every
 * order within 2 s for 10 s. After each case, an audit compares the acknowledged orders with the
 * stock, the credit limits, the receipts and every node's revenue. A discrepancy, or five minutes
 * without recovery, gives exit code 1 and keeps the logs.
 */
public final class PacketLoss {

  private static final int HEALTHY_SECONDS = 10;
  private static final int RECOVERY_SECONDS = 300;
  private static final int AUDIT_SECONDS = 60;
  private static final int PROGRESS_SECONDS = 15;

  /** The letters for the leader and the followers in the script's table of links. */
  private static final String ROLES = "LAB";

  private record Case(String name, int seconds, int percent, List<String> links) {
    static Case parse(String text) {
      String[] parts = text.split(":");
      return new Case(
          parts[0],
          Integer.parseInt(parts[1]),
          Integer.parseInt(parts[2]),
          List.of(parts[3].split(",")));
    }
  }

  private final List<ShopNode> nodes;
  private final Load load;
  private final Path directory;
  private int rotations;
  private final boolean wipes;
  private double lastProgress = now();

  private PacketLoss(Path directory, String classPath, boolean wipes) {
    this.nodes = Stream.of(1, 2, 3).map(it -> new ShopNode(it, directory, classPath)).toList();
    this.load = new Load(nodes);
    this.wipes = wipes;
    this.directory = directory;
  }

  /** Takes the run's directory, the shop's class path, whether to wipe the disks, and the cases. */
  public static void main(String[] args) throws InterruptedException {
    try {
      new PacketLoss(Path.of(args[0]), args[1], Boolean.parseBoolean(args[2]))
          .runAll(Stream.of(args).skip(3).map(Case::parse).toList());
      System.exit(0);
    } catch (AssertionError e) {
      System.err.println("FAILED: " + e.getMessage());
      System.exit(1);
    } catch (IOException | RuntimeException e) {
      System.err.println("troupe: the test could not run: " + e);
      System.exit(2);
    }
  }

  private void runAll(List<Case> cases) throws IOException, InterruptedException {
    System.out.println("Starting three nodes");
    nodes.forEach(ShopNode::start);
    awaitHealth();
    for (Case each : cases) {
      run(each);
    }
    System.out.printf("All cases passed, with %d orders.%n", load.outcomes().size());
  }

  private void run(Case fault) throws IOException, InterruptedException {
    int startsBefore = starts();
    inject(fault);
    double start = now();
    while (fault.percent > 0 && now() < start + fault.seconds) {
      placeOrder();
    }
    for (ShopNode node : nodes) {
      node.repair();
    }
    double repair = fault.percent > 0 ? now() : start;
    while (nodes.stream().anyMatch(it -> it.rotations() < rotations)) {
      if (now() > start + AUDIT_SECONDS) {
        throw new AssertionError("a node has not loaded the new certificate");
      }
      placeOrder();
    }
    System.out.println("  the fault is over");
    if (wipes) {
      nodes.forEach(ShopNode::wipe);
    }
    double healthy = awaitHealth();
    System.out.printf(
        "%s: outage %.1f s; after the repair, all entities write in %.1f s, service in %.1f s and healthy in %.1f s; failed requests: %d; exits: %d%n",
        fault.name,
        load.outageSince(start),
        timeUntilAllEntitiesWrite(repair),
        load.timeToFirstSale(repair),
        healthy - repair,
        load.failuresSince(start),
        starts() - startsBefore);
    if (fault.name.equals("rotate") && load.failuresSince(start) > 0) {
      throw new AssertionError("requests failed during the rotation");
    }
    audit();
  }

  private double timeUntilAllEntitiesWrite(double start) {
    return IntStream.range(0, Counters.COUNT)
        .mapToDouble(counter -> firstWrite(counter, start) - start)
        .max()
        .orElseThrow();
  }

  private double firstWrite(int counter, double start) {
    return nodes.stream()
        .flatMap(it -> it.writes(counter))
        .filter(it -> it > start)
        .min(Double::compare)
        .orElseThrow(() -> new AssertionError("counter " + counter + " does not write"));
  }

  private void inject(Case fault) throws IOException, InterruptedException {
    var byRole =
        nodes.stream().sorted(Comparator.comparing(ShopNode::termAsLeader).reversed()).toList();
    if (byRole.getFirst().termAsLeader() == 0) {
      throw new IllegalStateException("no node has logged that it leads the journal");
    }
    switch (fault.name) {
      case "kill" -> byRole.getFirst().kill();
      case "rotate" -> rotate();
      default -> drop(fault, byRole);
    }
  }

  /** Replaces a symbolic link, as the kubelet does when a secret changes. */
  private void rotate() throws IOException {
    rotations++;
    Path link =
        Files.createSymbolicLink(directory.resolve("next"), Path.of("tls-" + rotations % 2));
    Files.move(link, directory.resolve("tls"), StandardCopyOption.ATOMIC_MOVE);
  }

  private void drop(Case fault, List<ShopNode> byRole) throws IOException, InterruptedException {
    System.out.printf(
        "== %s: dropping %d %% for %d s; the leader is %s%n",
        fault.name, fault.percent, fault.seconds, byRole.getFirst());
    for (String link : fault.links) {
      var ends = link.chars().map(ROLES::indexOf).mapToObj(byRole::get).toList();
      ends.getLast().dropFrom(ends.getFirst(), fault.percent);
    }
  }

  /** Continues the load until the shop stays healthy, and returns since when it has been. */
  private double awaitHealth() throws InterruptedException {
    double since = now();
    double deadline = since + RECOVERY_SECONDS;
    while (now() < since + HEALTHY_SECONDS) {
      placeOrder();
      if (!load.isHealthy()) {
        since = now();
      }
      if (since > deadline) {
        throw failure(
            "the shop is not healthy after " + RECOVERY_SECONDS + " s", load.unfinished());
      }
    }
    return since;
  }

  private void placeOrder() throws InterruptedException {
    load.placeNext();
    if (now() > lastProgress + PROGRESS_SECONDS) {
      lastProgress = now();
      System.out.printf(
          "  %d orders acknowledged, %d waiting%n",
          load.outcomes().size(), load.unfinished().size());
    }
  }

  /** Polls, because views and receipts lag behind the orders. */
  private void audit() throws InterruptedException {
    System.out.println("  auditing");
    double deadline = now() + AUDIT_SECONDS;
    for (var problems = problems(); !problems.isEmpty(); problems = problems()) {
      if (now() > deadline) {
        throw failure("the audit found " + problems.size() + " problems", problems);
      }
      Thread.sleep(Duration.ofSeconds(1));
    }
    System.out.printf(
        "  stock, revenue and receipts match all %d orders%n", load.outcomes().size());
  }

  private List<String> problems() throws InterruptedException {
    var unfinished = load.unfinished();
    var outcomes = load.outcomes();
    try {
      return unfinished.isEmpty()
          ? Audit.read(nodes, outcomes.keySet()).problems(outcomes)
          : unfinished;
    } catch (IOException e) {
      return List.of("a query failed: " + e);
    }
  }

  private static AssertionError failure(String summary, List<String> details) {
    return new AssertionError(
        details.stream().limit(10).reduce(summary, (text, it) -> text + "\n  " + it));
  }

  private int starts() {
    return nodes.stream().mapToInt(ShopNode::starts).sum();
  }
}
