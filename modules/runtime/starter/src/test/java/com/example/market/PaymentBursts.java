package com.example.market;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;

import dev.troupe.simulation.SimulatedNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;

/** The stage of {@link Payments}: each of the seed's faults strikes during a burst of orders. */
final class PaymentBursts {
  private final Run run;
  private final Payments payments;
  private final RandomGenerator random;

  PaymentBursts(Run run, Payments payments) {
    this.run = run;
    this.payments = payments;
    random = run.swarm.random("bursts");
  }

  void send() {
    run.traffic.pause();
    if (run.has(Feature.MINUTES_OF_LATENCY)) {
      payments.provider.stall(ofMinutes(5));
      payments.provider.stall(between(120, 300));
      payments.provider.stall(between(60, 180));
    }
    burst(run.has(Feature.LARGE_BURST) ? 230 : 15);
    if (run.has(Feature.PROVIDER_ERRORS)) {
      burst(30); // so that some pivots fail
    }
    var faults = new ArrayList<Runnable>();
    if (run.has(Feature.PLANNED_RESTART)) {
      faults.add(() -> restart(anyNode()));
    }
    if (run.has(Feature.PLANNED_SCALING)) {
      faults.add(this::scale);
    }
    if (run.has(Feature.KILLED_NODE)) {
      faults.add(() -> kill(anyNode()));
    }
    if (run.has(Feature.PARTITIONED_NODE)) {
      faults.add(() -> partition(anyNode()));
    }
    Collections.shuffle(faults, random);
    for (Runnable fault : faults) {
      fault.run();
      burst(8); // while the shards return
      run.operator.awaitCluster();
      run.operator.awaitHealthyJournal();
      burst(8);
    }
  }

  /** Returns while calls are open, of which some may outlast a drain or a failover. */
  private void burst(int orders) {
    payments.provider.stall(between(5, 20));
    payments.provider.stall(between(5, 60));
    for (int i = 0; i < orders; i++) {
      run.traffic.send(payments, run.traffic.nextId());
    }
    run.sim.runFor(payments.provider.usualLatency().plus(ofMillis(random.nextInt(100))));
  }

  private void restart(SimulatedNode node) {
    stop(node);
    node.restart();
  }

  private void scale() {
    var added = run.sim.addNode(Run.CLIENT, Releases.of(1, run), "");
    run.operator.awaitCluster();
    run.sim.runFor(between(0, 10));
    burst(15);
    removeAtExit(run.instances.get(Run.CLIENT));
    stop(added);
    added.remove();
  }

  /** Or its supervisor would restart it, and its removal would then be a crash. */
  private void removeAtExit(Instance instance) {
    if (instance.isRunning()) {
      run.sim.after(ofMillis(100), () -> removeAtExit(instance));
    } else {
      instance.node().remove();
    }
  }

  private void stop(SimulatedNode node) {
    Instance instance = run.instances.get(node.toString());
    payments.calls.stopping(instance);
    node.stop();
    burst(5);
    run.sim.eventually(Run.TIMEOUT, node + " exits", () -> !instance.isRunning());
    payments.calls.exited(instance);
  }

  private void kill(SimulatedNode node) {
    payments.calls.failing(run.instances.get(node.toString()));
    node.kill();
    run.sim.runFor(between(0, 30));
    node.restart();
  }

  /** The node still reaches the provider. After a long partition it is downed. */
  private void partition(SimulatedNode node) {
    payments.calls.failing(run.instances.get(node.toString()));
    var others =
        run.sim.nodes().stream().filter(it -> !it.equals(node)).map(SimulatedNode::id).toList();
    var cut = run.sim.network().partition(others, List.of(node.id()));
    run.sim.runFor(between(1, 50));
    cut.heal();
  }

  private SimulatedNode anyNode() {
    return run.sim.node(Run.VOTERS.get(random.nextInt(Run.VOTERS.size())));
  }

  private Duration between(int minSeconds, int maxSeconds) {
    return ofMillis(random.nextInt(minSeconds * 1000, maxSeconds * 1000));
  }
}
