package dev.troupe.core.extension;

import dev.troupe.core.node.NodeContext;
import java.util.function.Function;
import org.apache.pekko.actor.setup.Setup;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/**
 * Supplies the node that {@link Troupe} uses. The simulation and the node process pass their own.
 */
@API(status = API.Status.INTERNAL)
public final class NodeSetup extends Setup {

  private final Function<ActorSystem<?>, NodeContext> node;

  public NodeSetup(Function<ActorSystem<?>, NodeContext> node) {
    this.node = node;
  }

  NodeContext nodeOf(ActorSystem<?> system) {
    return node.apply(system);
  }
}
