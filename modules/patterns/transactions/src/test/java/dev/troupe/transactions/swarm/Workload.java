package dev.troupe.transactions.swarm;

import dev.troupe.core.node.NodeContext;
import dev.troupe.simulation.Simulation;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/** One pattern under test: its actors, its clients and operator, and the model that checks them. */
interface Workload {

  /** Starts the actors of a server as watched children of its guardian. */
  void startServer(NodeContext node, ActorContext<?> context);

  /** Starts the actors of the client node. */
  default void startClient(NodeContext node, ActorContext<?> context) {}

  /** Registers the health checks. */
  void attach(Simulation sim);

  /** Runs once a second on the client node, unless the simulation is idle. */
  void tick();

  /** Stops the regular load and submits probes, which must succeed whatever happened before. */
  void faultsEnded();

  /** Checks the final state against the model. */
  void check();

  /** Estimates the bytes that a node may keep on disk for data that is still of use. */
  long liveBytes();
}
