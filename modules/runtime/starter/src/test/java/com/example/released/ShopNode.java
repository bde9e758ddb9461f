package com.example.released;

import static java.time.Duration.ofMinutes;
import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** One simulated node. Its clock starts on 2025-01-01, whatever today's date is. */
final class ShopNode implements AutoCloseable {

  /** The limits make a few dozen sagas enough to use rows or pages. */
  private static final String SETTINGS =
      """
      troupe.voters = [n1]
      troupe.saga { shards = 2, max-resident-sagas = 2, max-resident-keys = 2 }
      """;

  final Ledger ledger = new Ledger();
  final Simulation sim;
  final SimulatedNode process;

  /** Creates a node that is down, and has an empty disk. */
  ShopNode(Fixture fixture, long seed) {
    sim =
        Simulation.seeded(seed)
            .config(fixture.settings() + SETTINGS)
            .instantTestDiskAccess()
            .nodes(1, node -> Behaviors.empty())
            .start();
    process = sim.node("n1");
    process.crash();
    process.disk().replace();
  }

  /** Starts the node after an outage, but not the shop. If the node is up, it crashes first. */
  void restartAfter(Duration outage) {
    if (process.isUp()) {
      process.crash();
    }
    sim.runFor(outage);
    process.restart();
  }

  Shop startShop() {
    return await(system -> completedStage(new Shop(system, ledger)));
  }

  <T> T await(Function<ActorSystem<?>, CompletionStage<T>> request) {
    var started = new CompletableFuture<ActorSystem<?>>();
    CompletableFuture<T> reply = started.thenCompose(request);
    process.call("request", started::complete);
    sim.eventually(ofMinutes(2), "a reply", reply::isDone);
    return reply.join();
  }

  /** Makes one request for each input, one at a time, and returns the replies. */
  <A, T> List<T> each(List<A> inputs, Function<A, CompletionStage<T>> request) {
    var replies = new ArrayList<T>();
    for (A input : inputs) {
      replies.add(await(system -> request.apply(input)));
    }
    return replies;
  }

  @Override
  public void close() {
    sim.close();
  }
}
