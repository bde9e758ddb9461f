package com.example.market;

import static java.time.Duration.ofMillis;

import java.time.Duration;
import java.util.random.RandomGenerator;

/** Sends requests to all parts through random nodes, at exponentially distributed intervals. */
final class Traffic {
  private enum Shape {
    LIGHT(4000, 1),
    IRREGULAR(800, 1),
    BURSTY(8000, 10);

    final int meanMillis;
    final int rounds;

    Shape(int meanMillis, int rounds) {
      this.meanMillis = meanMillis;
      this.rounds = rounds;
    }
  }

  private final Run run;
  private final Shape shape;
  private final RandomGenerator random;
  private long lastId = 1000;
  private int pauses;

  Traffic(Run run) {
    this.run = run;
    shape = run.swarm.pick("traffic", Shape.values());
    random = run.swarm.random("requests");
  }

  void pause() {
    pauses++;
    run.sim.runFor(Duration.ZERO);
  }

  void resume() {
    sendAndRepeat(++pauses);
  }

  private void sendAndRepeat(int pausesAtStart) {
    if (pauses == pausesAtStart) {
      for (int i = 0; i < shape.rounds && !run.sim.isIdle(); i++) {
        round();
      }
      long millis = (long) (-StrictMath.log(1 - random.nextDouble()) * shape.meanMillis);
      run.sim.after(ofMillis(millis), () -> sendAndRepeat(pausesAtStart));
    }
  }

  /** Sends one request to each part. */
  void round() {
    run.parts.forEach(part -> send(part, nextId()));
  }

  /** The gaps are random, so that a part can derive its variants from the id. */
  long nextId() {
    lastId += 1 + random.nextInt(7);
    return lastId;
  }

  void send(Part<?> part, long id) {
    var serving =
        run.instances.values().stream().filter(Instance::isServing).filter(part::runsOn).toList();
    if (!serving.isEmpty()) {
      Instance node = serving.get(random.nextInt(serving.size()));
      node.node().call(part.name, system -> part.requestOn(node, id));
    }
  }
}
