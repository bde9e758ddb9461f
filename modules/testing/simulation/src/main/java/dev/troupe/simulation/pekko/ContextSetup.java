package dev.troupe.simulation.pekko;

import dev.troupe.core.node.NodeContext;
import org.apache.pekko.actor.setup.Setup;
import org.apiguardian.api.API;

/** Leads from an actor system to the simulated node that it runs on. */
@API(status = API.Status.INTERNAL)
public final class ContextSetup extends Setup {
  private final NodeContext node;

  ContextSetup(NodeContext node) {
    this.node = node;
  }

  public NodeContext node() {
    return node;
  }
}
