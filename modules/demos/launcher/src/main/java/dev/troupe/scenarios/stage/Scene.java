package dev.troupe.scenarios.stage;

import dev.troupe.core.node.NodeContext;
import dev.troupe.harness.simulated.SimulatedWorld;
import dev.troupe.harness.world.World;
import dev.troupe.management.api.Endpoints;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * A world and the clients' access to it.
 *
 * @param access how clients reach the nodes
 * @param trace the hash of the trace so far; only in the simulation
 * @param database the nodes' shared database, if any
 */
public record Scene(
    World world, Access access, Supplier<Optional<String>> trace, Optional<SharedDatabase> database)
    implements AutoCloseable {

  /** How clients reach nodes. */
  public sealed interface Access {

    /** Through each node's HTTP API, at these base addresses. */
    record Http(Function<String, URI> addresses) implements Access {}

    /**
     * Directly through each node's endpoints.
     *
     * @param endpoints creates those of one incarnation of a node
     */
    record Direct(
        SimulatedWorld world, BiFunction<ActorSystem<?>, NodeContext, Endpoints> endpoints)
        implements Access {}
  }

  /**
   * Returns the extra delay that checkers should tolerate; zero in simulated time.
   *
   * @param shared the delay if the nodes share a real machine
   */
  public Duration slack(Duration shared) {
    return access instanceof Access.Http ? shared : Duration.ZERO;
  }

  @Override
  public void close() {
    world.close();
    database.ifPresent(SharedDatabase::close);
  }
}
