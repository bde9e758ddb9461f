/**
 * Deterministic simulation: runs any Pekko Typed behavior on any number of nodes, on one thread, in
 * virtual time, from one seed.
 *
 * <p><b>Problem.</b> Distributed protocols fail in interleavings that a test on real machines hits
 * once in a thousand runs and cannot reproduce.
 *
 * <p><b>Guarantee.</b> {@link dev.troupe.simulation.Simulation} runs unmodified behaviors (timers,
 * asks, stashes, supervision, death watch, event sourcing) on simulated networks, disks and clocks.
 * The same seed produces the same steps; compare {@code trace().hash()} to verify it.
 *
 * <p><b>Classes.</b> {@link dev.troupe.simulation.SimulationBuilder} configures a run, and {@link
 * dev.troupe.simulation.SimulatedNode} is one node with its faults. {@link
 * dev.troupe.simulation.Nemesis} injects random faults, and {@link dev.troupe.simulation.Swarm}
 * varies them per seed. {@link dev.troupe.simulation.Sweep} runs a test with many seeds, and {@link
 * dev.troupe.simulation.Coverage} counts what they reached. The simulation depends on no pattern.
 *
 * <p><b>Durability.</b> Fsynced data survives a power failure, and all written data survives the
 * exit of a process. Nothing survives a run. The journal and snapshot store are Troupe's own, on
 * the simulated disk. For a {@code DurableStateBehavior}, configure a store; a custom one finds the
 * disk through {@link dev.troupe.simulation.pekko.DiskSetup}. The store of Pekko's testkit lives in
 * its ActorSystem, so it loses everything at each restart.
 *
 * <p><b>With Pekko Cluster.</b> If the configuration has {@code pekko.actor.provider = cluster},
 * the nodes form a cluster. All of it is Pekko's own code except for Artery, which the simulated
 * network replaces. Quarantine follows Artery's rules. A message larger than a frame, or a remote
 * deployment, fails the run. Durable Distributed Data is stored on the simulated disks, and events
 * and snapshots in a {@link dev.troupe.simulation.database.SimulatedDatabase}.
 *
 * <p><b>Deployments.</b> {@link dev.troupe.simulation.Orchestrator} scales the nodes and deploys a
 * {@link dev.troupe.simulation.Release}. {@link dev.troupe.simulation.Outages} measures how long
 * entities do not reply, and {@link dev.troupe.simulation.BrokenMinority} tests liveness.
 *
 * <p><b>Without Pekko Cluster.</b> Nodes find each other through {@code NodeContext.discovery()} or
 * Pekko's receptionist. Both use gossip, which does not cross a partition, and the receptionist
 * keeps listing the live actors of unreachable nodes. Death watch reports an actor on a crashed
 * node when a failure detector would have noticed, but not across a partition. A live node that is
 * isolated is never declared dead, since there is no membership.
 *
 * <p><b>Streams</b> run in virtual time. {@code FileIO} would use the machine's real files, and
 * streams of blocking calls ({@code StreamConverters}) block and so fail the run.
 *
 * <p><b>Failing actors.</b> An exception that stops an actor fails the run, naming the node, the
 * actor and the stack; otherwise the test could pass with a part missing. So do exceptions that
 * Pekko only logs: in {@code PostStop}, in a task, or in a future's callback. Three kinds are
 * allowed: those after which a supervisor restarts or resumes the actor, a death pact with the
 * actor's own child, and those named in {@link
 * dev.troupe.simulation.SimulationBuilder#allowFailure}. A supervisor that stops the actor allows
 * nothing. Classic actors follow the same rule whatever their parent decides, because by default it
 * restarts them after any exception.
 *
 * <p><b>Errors.</b> {@link dev.troupe.simulation.SimulationFailure} gives the seed, the time, the
 * cause and how to replay. A sweep can {@linkplain dev.troupe.simulation.Sweep#explainedIn shrink
 * and explain} it.
 *
 * <p><b>Sources.</b> Zhou et al., "FoundationDB: A Distributed Unbundled Transactional Key Value
 * Store", SIGMOD 2021, section 4; Scott et al., "Minimizing Faulty Executions of Distributed
 * Systems", NSDI 2016 (DEMi, for Akka); Antithesis, "Sometimes assertions", for {@code reached}.
 */
package dev.troupe.simulation;
