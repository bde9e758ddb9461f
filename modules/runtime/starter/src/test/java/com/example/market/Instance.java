package com.example.market;

import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.simulation.SimulatedNode;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.pattern.Patterns;

/** The market's process on one node, from its start until it exits. */
record Instance(Run run, SimulatedNode node, ActorSystem<?> system, Code<?, ?, ?> code) {

  String name() {
    return node.id().name();
  }

  boolean isRunning() {
    return node.isUp() && run.instances.get(name()) == this;
  }

  /** Returns whether a load balancer would send it requests. */
  boolean isServing() {
    return isRunning() && CoordinatedShutdown.get(system).getShutdownReason().isEmpty();
  }

  /** Returns whether its release has a change that came with release 2. */
  boolean has(Feature change) {
    return run.has(change) && release() >= 2;
  }

  int release() {
    return system.settings().config().getInt("market.release");
  }

  int workers() {
    return run.has(Feature.WORKERS) ? List.of(4, 1, 7, 2, 2).get(release() - 1) : 1;
  }

  /** Returns whether it uses the blocking forms, instead of those that return a stage. */
  boolean blocks() {
    return name().equals("n1") || name().equals("n3");
  }

  boolean usesTransactions() {
    return !run.has(Feature.THIN_CLIENT) || Run.VOTERS.contains(name());
  }

  CoordinationService coordination() {
    return CoordinationService.get(system);
  }

  CompletionStage<Done> after(Duration delay) {
    return Patterns.after(delay, system, () -> completedStage(Done.done()));
  }
}
