package com.example.soak;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** Runs the load and the faults, and audits the result. */
public final class Soak {
  static final int ORDERS_PER_SECOND = 20;
  private static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(30);

  /** Each third has a deploy, and then a kill in each further round. */
  private static final int ROUNDS_PER_THIRD = 5;

  /** This round begins with a burst: the nodes are warm, and the burst expires within its third. */
  private static final int BURST_ROUND = 1;

  /** Each kill of a third lasts this much longer. The last ends after the node was downed. */
  private static final Duration OUTAGE_STEP = Duration.ofSeconds(12);

  private final Provider provider;
  private final Nodes nodes;
  private final Bursts bursts;
  private final AtomicInteger orders = new AtomicInteger();
  private final long startedAt = System.nanoTime();
  private int release = 1;

  private Soak(Provider provider, Nodes nodes) {
    this.provider = provider;
    this.nodes = nodes;
    this.bursts = new Bursts(provider, nodes, this::report);
  }

  /** Takes the minutes, and the first of three ports. */
  public static void main(String[] args) throws IOException, InterruptedException {
    int port = Integer.parseInt(args[1]);
    try (var provider = new Provider(port + 2);
        var nodes = new Nodes(port, port + 2)) {
      new Soak(provider, nodes).run(Duration.ofMinutes(Integer.parseInt(args[0])));
    }
  }

  private void run(Duration time) throws IOException, InterruptedException {
    for (int node : Nodes.ALL) {
      nodes.start(node, release);
    }
    nodes.awaitHealth();
    var load = Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().factory());
    var _ =
        load.scheduleAtFixedRate(
            () -> nodes.place(orders.incrementAndGet()),
            0,
            1000 / ORDERS_PER_SECOND,
            TimeUnit.MILLISECONDS);
    var thirds = new ArrayList<List<Usage>>();
    for (int third = 0; third < 3; third++) {
      thirds.add(runThird(time.dividedBy(3)));
    }
    load.close();
    auditLedger();
    var failures = new ArrayList<>(bursts.audit());
    var peaks = thirds.stream().map(Usage::peak).toList();
    report("the peaks of the three thirds: " + peaks.stream().map(it -> "[" + it + "]").toList());
    List<Usage> last = thirds.getLast();
    if (!peaks.get(2).isLevelWith(peaks.get(1)) || Usage.hasGrown(thirds.get(1), last)) {
      failures.add("the last third has used over a fifth more than the second");
    }
    // Each third restarts all JVMs, so a leak in a JVM shows only within one.
    int perRound = last.size() / ROUNDS_PER_THIRD;
    if (Usage.hasGrown(last.subList(0, perRound), last.reversed().subList(0, perRound))) {
      failures.add("heap or threads have grown by over a fifth since the last deploy: " + last);
    }
    if (!failures.isEmpty()) {
      throw new IllegalStateException(String.join("; ", failures));
    }
  }

  /** Node 1 is never killed, so that a leak in it has time to show. */
  private List<Usage> runThird(Duration time) throws IOException, InterruptedException {
    var samples = new ArrayList<Usage>();
    for (int round = 0; round < ROUNDS_PER_THIRD; round++) {
      long end = System.nanoTime() + time.toNanos() / ROUNDS_PER_THIRD;
      if (round == BURST_ROUND) {
        bursts.runOne();
        auditLedger();
        samples.add(Usage.measure(nodes));
        report("after the burst: " + samples.getLast());
      }
      String fault =
          round == 0 ? deploy() : kill(2 + round % 2, OUTAGE_STEP.multipliedBy(round - 1));
      do {
        Thread.sleep(
            Math.clamp((end - System.nanoTime()) / 1_000_000, 0, SAMPLE_INTERVAL.toMillis()));
        nodes.awaitHealth();
        samples.add(Usage.measure(nodes));
      } while (System.nanoTime() < end);
      int open = provider.mismatches(steadyOrders()).size();
      report("%s; %d orders, %d open; %s".formatted(fault, orders.get(), open, samples.getLast()));
    }
    return samples;
  }

  private String deploy() throws IOException, InterruptedException {
    release = 3 - release;
    for (int node : Nodes.ALL) {
      nodes.stop(node);
      nodes.start(node, release);
      nodes.awaitHealth();
    }
    return "deployed release " + release;
  }

  private String kill(int node, Duration outage) throws IOException, InterruptedException {
    nodes.kill(node);
    Thread.sleep(outage);
    nodes.start(node, release);
    nodes.awaitHealth();
    return "killed node %d for %d s".formatted(node, outage.toSeconds());
  }

  private List<Integer> steadyOrders() {
    return IntStream.rangeClosed(1, orders.get()).boxed().toList();
  }

  private void auditLedger() throws InterruptedException {
    List<Integer> placed = steadyOrders();
    provider.awaitEffects(placed);
    report("each of the %d orders has exactly its effects, in order".formatted(placed.size()));
  }

  private void report(String text) {
    Duration time = Duration.ofNanos(System.nanoTime() - startedAt);
    System.out.printf("%3d:%02d  %s%n", time.toMinutes(), time.toSecondsPart(), text);
  }
}
