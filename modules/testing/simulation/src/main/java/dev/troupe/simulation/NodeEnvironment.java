package dev.troupe.simulation;

import dev.troupe.core.node.NodeContext;
import dev.troupe.log.storage.Storage;
import dev.troupe.simulation.network.Route;
import dev.troupe.simulation.pekko.Incarnation;
import dev.troupe.simulation.pekko.SharedState;
import java.util.List;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.receptionist.Receptionist;

/** Connects an incarnation of a node to the node's disk and clocks, and to the network. */
record NodeEnvironment(Simulation simulation, SimulatedNode node)
    implements Incarnation.Environment {

  @Override
  public NodeContext context() {
    return node;
  }

  @Override
  public String log(String level, String line) {
    return simulation.runLog().line(node.id().name(), level, line);
  }

  @Override
  public long monotonicNanos() {
    return node.clocks().monotonicNanos();
  }

  @Override
  public long wallMillis() {
    return Math.floorDiv(node.clocks().wallNanos(), 1_000_000L);
  }

  @Override
  public long toLoopNanos(long nanos) {
    return node.clocks().toLoopNanos(nanos);
  }

  @Override
  public Storage folder(String name) {
    return node.disk().folder(name);
  }

  @Override
  public SharedState sharedState() {
    return simulation.context().sharedState();
  }

  @Override
  public Route route(String systemName) {
    return simulation.network().route(node.id(), at(systemName).id());
  }

  @Override
  public Incarnation incarnationOf(String systemName) {
    SimulatedNode there = at(systemName);
    return there.isUp() && there.systemName().equals(systemName) ? there.incarnation() : null;
  }

  /** Fails the run as well as throwing, because Pekko's cluster actors swallow exceptions. */
  private SimulatedNode at(String host) {
    SimulatedNode there = simulation.registry().atHost(host);
    if (there == null) {
      var hosts = simulation.nodes().stream().map(SimulatedNode::systemName).toList();
      var unknown =
          new IllegalArgumentException(
              "%s sends a message to the host '%s', which is not simulated: use one of %s"
                  .formatted(node, host, hosts));
      simulation.loop().fail(unknown.getMessage(), unknown);
      throw unknown;
    }
    return there;
  }

  @Override
  public List<String> runningHosts() {
    return simulation.nodes().stream()
        .filter(SimulatedNode::isUp)
        .map(SimulatedNode::systemName)
        .toList();
  }

  @Override
  public Receptionist receptionist(ActorSystem<?> system) {
    return new SimulatedReceptionist(
        system, node, () -> simulation.nodes().stream().map(SimulatedNode::id).toList());
  }

  @Override
  public void ended(Incarnation incarnation, String why) {
    node.ended(incarnation, why);
  }
}
