package dev.troupe.node;

import com.typesafe.config.Config;
import dev.troupe.management.api.Endpoints;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.pekko.actor.setup.Setup;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/**
 * What a {@link Node} runs: the roles of {@code troupe node}, or an application.
 *
 * @param config the settings of the actor system, with all defaults
 * @param guardian starts the program in the node's guardian
 * @param endpoints adds the program's own endpoints to those that every node has
 */
public record Program(
    Config config,
    Function<ActorContext<Void>, Behavior<Void>> guardian,
    List<Setup> setups,
    BiFunction<ActorSystem<?>, Endpoints, Endpoints> endpoints) {}
