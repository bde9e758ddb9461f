package com.example.soak;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Runs the load and the faults, and audits the result. */
public final class Soak {
  private static final int ORDERS_PER_SECOND = 20;
  private static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(30);
  private static final Duration TIME_TO_FINISH = Duration.ofMinutes(3);

  /** Each third has a deploy, and then a kill in each further round. */
  private static final int ROUNDS_PER_THIRD = 5;

  /** Each kill of a third lasts this much longer. The last ends after the node was downed. */
  private static final Duration OUTAGE_STEP = Duration.ofSeconds(12);

  private final Provider provider;
  private final Nodes nodes;
  private final AtomicInteger orders = new AtomicInteger();
  private final long startedAt = System.nanoTime();
  private int release = 1;

  private Soak(Provider provider, Nodes nodes) {
    this.provider = provider;
    this.nodes = nodes;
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
    var unused =
        load.scheduleAtFixedRate(
            this::placeOrder, 0, 1000 / ORDERS_PER_SECOND, TimeUnit.MILLISECONDS);
    var peaks = new ArrayList<Usage>();
    for (int third = 0; third < 3; third++) {
      peaks.add(runThird(time.dividedBy(3)));
    }
    load.close();
    auditLedger();
    report("the peaks of the three thirds: " + peaks.stream().map(it -> "[" + it + "]").toList());
    if (!peaks.get(2).isLevelWith(peaks.get(1))) {
      throw new IllegalStateException("the last third has used over a fifth more than the second");
    }
  }

  /** Node 1 is never killed, so that a leak in it has time to show. */
  private Usage runThird(Duration time) throws IOException, InterruptedException {
    var samples = new ArrayList<Usage>();
    for (int round = 0; round < ROUNDS_PER_THIRD; round++) {
      long end = System.nanoTime() + time.toNanos() / ROUNDS_PER_THIRD;
      String fault =
          round == 0 ? deploy() : kill(2 + round % 2, OUTAGE_STEP.multipliedBy(round - 1));
      do {
        Thread.sleep(
            Math.clamp((end - System.nanoTime()) / 1_000_000, 0, SAMPLE_INTERVAL.toMillis()));
        nodes.awaitHealth();
        samples.add(Usage.measure(nodes));
      } while (System.nanoTime() < end);
      int open = provider.mismatches(orders.get()).size();
      report("%s; %d orders, %d open; %s".formatted(fault, orders.get(), open, samples.getLast()));
    }
    return Usage.peak(samples);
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

  private void placeOrder() {
    int order = orders.incrementAndGet();
    Thread.startVirtualThread(() -> placeUntilAcknowledged(order));
  }

  /** A client that gets no answer repeats its request at the next node. */
  private void placeUntilAcknowledged(int order) {
    try {
      for (int attempt = 0; !isAcknowledged(order, attempt); attempt++) {
        Thread.sleep(1000);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean isAcknowledged(int order, int attempt) throws InterruptedException {
    try {
      nodes.request(Nodes.ALL.get((order + attempt) % Nodes.ALL.size()), String.valueOf(order));
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  private void auditLedger() throws InterruptedException {
    long deadline = System.nanoTime() + TIME_TO_FINISH.toNanos();
    List<String> wrong = provider.mismatches(orders.get());
    while (!wrong.isEmpty() && System.nanoTime() < deadline) {
      Thread.sleep(1000);
      wrong = provider.mismatches(orders.get());
    }
    if (!wrong.isEmpty()) {
      throw new IllegalStateException(
          "%d orders are wrong: %s".formatted(wrong.size(), wrong.stream().limit(10).toList()));
    }
    report("each of the %d orders has exactly its effects, in order".formatted(orders.get()));
  }

  private void report(String text) {
    Duration time = Duration.ofNanos(System.nanoTime() - startedAt);
    System.out.printf("%3d:%02d  %s%n", time.toMinutes(), time.toSecondsPart(), text);
  }
}
