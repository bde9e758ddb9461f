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
 * <p><b>A simulated cluster.</b>
 *
 * <ul>
 *   <li><b>Seed nodes</b> are the first three nodes, regardless of your configuration, unless it
 *       names simulated addresses such as {@code pekko://simulation@node-n1:25520}. With {@code
 *       pekko.cluster.seed-nodes = []}, your application must join by itself.
 *   <li><b>Pekko Management and Cluster Bootstrap</b> run unmodified (tested with 1.1.1), and their
 *       HTTP requests cross the simulated network. Whatever Bootstrap's discovery method, it finds
 *       the nodes whose process runs.
 *   <li><b>Node names</b> in {@code troupe.voters} and {@code troupe.cluster-journal.nodes} are
 *       mapped to the simulated nodes in order, so {@code shop-0.shop} becomes {@code n1}, and each
 *       node gets its own {@code troupe.node-name}. With too few nodes the run does not start.
 *   <li><b>Persistent actors</b> store events, snapshots and durable state in a simulated database
 *       that all nodes share and that replaces your configured plugins. {@code sim.database()} can
 *       make it slow, down or unreachable. Actors then stop as they would in production, so add
 *       {@code allowFailure(JournalFailureException.class)}. Troupe's own journals use the nodes'
 *       simulated disks instead, and {@code events} and {@code idsWithTwoWriters} of the unused
 *       database then throw.
 *   <li><b>Queries</b> work with the id of your read journal or with {@code
 *       simulated-database.queries}. Request Pekko's interface rather than your plugin's class:
 *       {@code getReadJournalFor(EventsByTagQuery.class, id)}.
 *   <li><b>Messages are lost</b> where Artery loses them: when the outbound queue to a node
 *       overflows ({@code outbound-message-queue-size}, 3,072 messages), and when the destination
 *       is quarantined, for example because it did not acknowledge a system message within {@code
 *       give-up-system-message-after}. A message larger than the frame size fails the run.
 *   <li><b>Not simulated:</b> remote deployment, which fails the run; the separate queue for {@code
 *       large-message-destinations}.
 * </ul>
 *
 * <p><b>Silently dropped packets.</b> A healed partition works at once, but a repaired network does
 * not. {@code sim.network().blackhole(one, other)} drops packets below TCP, which retransmits about
 * 0.2, 0.4, 0.8, 1.7, 3.4, 7, 13, 27, 54 and 108 s after the first loss, and then every 120 s.
 * After {@code heal()}, each direction delivers its backlog in order at its next retransmission, so
 * a fault of 30 s lasts 54 s. In a Pekko Cluster, Artery's queue limits the backlog. A restart at
 * either end discards backlog and backoff, and the new connection is tried every second. TCP never
 * gives up here; Linux does after about 15 minutes. {@code troupe.cluster.reconnect} is not
 * simulated.
 *
 * <p><b>Exits.</b> {@code System.exit} ends only the node. After 100 exits of a node in quick
 * succession, the {@code onExit} listeners are called 1 s late, so that time advances.
 *
 * <p><b>Sources.</b> Zhou et al., "FoundationDB: A Distributed Unbundled Transactional Key Value
 * Store", SIGMOD 2021, section 4; Scott et al., "Minimizing Faulty Executions of Distributed
 * Systems", NSDI 2016 (DEMi, for Akka); Antithesis, "Sometimes assertions", for {@code reached}.
 */
package dev.troupe.simulation;
