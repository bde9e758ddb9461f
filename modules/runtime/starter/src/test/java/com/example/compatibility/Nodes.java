package com.example.compatibility;

import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.simulation.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Simulated nodes on {@code troupe.conf}, of which n1 is the only voter. */
final class Nodes implements AutoCloseable {
  static final Duration TIMEOUT = Duration.ofMinutes(2);

  final Simulation sim;

  Nodes(String settings) {
    this(1, settings, system -> {});
  }

  Nodes(int count, String settings, Consumer<ActorSystem<?>> startup) {
    Behavior<Void> guardian =
        Behaviors.setup(
            context -> {
              startup.accept(context.getSystem());
              return Behaviors.empty();
            });
    sim =
        Simulation.seeded(1)
            .config(
                "include required(classpath(\"troupe.conf\"))\ntroupe.voters = [n1]\n" + settings)
            .nodes(count, node -> guardian)
            .start();
    sim.eventually(TIMEOUT, "a cluster", sim.cluster()::isWhole);
  }

  /** Returns the setting that registers a migration in a section of Pekko's Jackson settings. */
  static String migration(String section, Class<?> type, Class<?> migration) {
    return "pekko.serialization.jackson.%s.\"%s\" = \"%s\"\n"
        .formatted(section, type.getName(), migration.getName());
  }

  <T> T await(String node, Function<ActorSystem<?>, CompletionStage<T>> request) {
    var started = new CompletableFuture<ActorSystem<?>>();
    sim.node(node).call("request", started::complete);
    var reply = started.thenCompose(request);
    sim.eventually(TIMEOUT, "a reply of " + node, reply::isDone);
    return reply.join();
  }

  <T> void put(Class<T> type, T value) {
    await("n1", it -> CoordinationService.get(it).keys(type).put("key", value));
  }

  /** Reads the last {@link #put}. Another class stands for the same one in another release. */
  <T> T get(Class<T> type) {
    return await("n1", it -> CoordinationService.get(it).keys(type).get("key"))
        .value()
        .orElseThrow();
  }

  List<String> warnings(String containing) {
    return sim.log().stream().filter(it -> it.contains("WARN") && it.contains(containing)).toList();
  }

  @Override
  public void close() {
    sim.close();
  }
}
