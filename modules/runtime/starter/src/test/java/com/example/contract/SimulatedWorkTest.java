package com.example.contract;

import dev.troupe.simulation.Simulation;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;

/** The contract in the simulation, with the default timeouts. */
@Tag("slow")
@Tag("sweep")
class SimulatedWorkTest extends WorkContract {
  private static final String SETTINGS =
      """
      include required(classpath("troupe.conf"))
      troupe.voters = [n1]
      troupe.cluster-journal.nodes = [n1]
      """;

  private final Simulation sim =
      Simulation.seeded(1).config(SETTINGS).nodes(1, node -> Behaviors.empty()).start();

  @AfterEach
  void close() {
    sim.close();
  }

  @Override
  void startNode(Reaches reaches) {
    if (!sim.node("n1").isUp()) {
      sim.node("n1").restart();
    }
    sim.eventually(Duration.ofMinutes(1), "a cluster", sim.cluster()::isWhole);
  }

  @Override
  void onNode(Consumer<ActorSystem<?>> action) {
    sim.node("n1").call("test", action);
    sim.runFor(Duration.ofMillis(1));
  }

  @Override
  void stopNode(Runnable meanwhile) {
    sim.node("n1").stop();
    sim.after(Duration.ofMillis(100), meanwhile);
    sim.eventually(Duration.ofSeconds(30), "the node exits", () -> !sim.node("n1").isUp());
  }

  @Override
  boolean await(BooleanSupplier condition) {
    Duration end = sim.time().plusMinutes(35);
    while (!condition.getAsBoolean()) {
      if (sim.runFor(Duration.ofMillis(100)).time().compareTo(end) > 0) {
        return false;
      }
    }
    return true;
  }

  @Override
  Duration delay() {
    return Duration.ofSeconds(7);
  }
}
