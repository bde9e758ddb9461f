/**
 * <b>Replicated Log</b>, with <b>Leader and Followers</b>, <b>High-Water Mark</b> (the commit
 * index), <b>Low-Water Mark</b> (log compaction), <b>Request Batch</b> and <b>Pipeline</b> (Joshi).
 * The protocol is Raft.
 *
 * <p><b>Problem.</b> Several nodes must behave as one. Each has the whole state, and any minority
 * may crash, pause, be partitioned or have a slow disk, while clients see no more than a delay.
 *
 * <p><b>Guarantees.</b>
 *
 * <ul>
 *   <li>All members apply the same commands in the same order (the five properties of Raft's figure
 *       3), whatever the network and a minority of the nodes do.
 *   <li>A command that was acknowledged as {@code Applied} is on the disks of a quorum. A command
 *       in a session is applied once. A retry gets the first reply, or {@code SessionExpired} if
 *       that reply was evicted.
 *   <li>An unknown outcome is reported as {@code Unknown}, never as a failure.
 *   <li>A linearizable read, on the leader or a follower, sees every write that was acknowledged
 *       before the read began.
 *   <li>A lagging follower, a slow disk or a snapshot in progress delays neither the quorum nor
 *       compaction. A candidate does not disrupt a working leader, and a leader without a quorum
 *       steps down.
 * </ul>
 *
 * <p><b>Not guaranteed.</b> Availability without a quorum. Retries after {@code Overloaded} or
 * {@code NotLeader}, which are the client's job. Tolerance of Byzantine members. The state must fit
 * in memory several times, because a snapshot is written and read back beside it.
 *
 * <p><b>Usage.</b> Implement a {@link dev.troupe.consensus.replicatedlog.StateMachine}, start a
 * member on each node with {@link dev.troupe.consensus.replicatedlog.Replicator#create}, and send
 * it the requests of {@link dev.troupe.consensus.replicatedlog.ReplicatedLog}. A node can host
 * several groups. The settings are under {@code troupe.replicated-log} in {@code reference.conf}.
 * See also {@link dev.troupe.consensus.replicatedlog.SizeLimits} and {@link
 * dev.troupe.consensus.replicatedlog.FeatureLevel}.
 *
 * <p><b>Clocks.</b> Leader leases and bounded-staleness reads assume that no member's monotonic
 * clock is slower than another's by more than the fraction {@code max-clock-drift}, and that none
 * stops. Nothing else depends on clocks. The group time, by which a state machine expires things,
 * is recorded in the log. Between two entries it advances no more than the leader's clock did.
 *
 * <p><b>Bootstrap.</b> Each member's journal has a random identity, which accompanies its votes and
 * which the log records for each voter. A member with a blank log cannot tell a new group from an
 * existing one. It neither votes for another blank member nor stands for election until every node
 * in {@code voters} has confirmed that it is blank too. The first entry records the members, their
 * journals and the {@link dev.troupe.consensus.replicatedlog.Rules}.
 *
 * <p><b>Lost disks.</b> A voter that returns with an empty disk has a new journal, whose votes do
 * not count, and whose acknowledgements cannot keep a deposed leader in office. It logs a warning
 * and lists itself in {@code Status.missing}. Once it has caught up, the leader re-admits it
 * automatically. If too many disks are lost to elect a leader, {@code FoundAnew} forces a new
 * cluster from the survivors. A lost disk that turns up afterwards must not be started.
 *
 * <p><b>Wrong disks.</b> {@code LogStore} recognizes a partly emptied disk, and {@code Provenance}
 * an old copy or the disk of another cluster. An old copy that no member of its quorum recognizes
 * can help elect a leader that lacks committed entries. A running member that has applied such an
 * entry stops instead of replacing it.
 *
 * <p><b>Membership and quorums.</b> Members change through a joint configuration. A new node joins
 * as a learner, catches up and then becomes a voter. A removed member is not notified, so stop it.
 * The quorum rule (majority, weighted, zones or flexible) is recorded in the log and changes in the
 * same way. A change that the rule does not allow is rejected.
 *
 * <p><b>Structure.</b> This package has the API, and the records that are stored or sent by name.
 * The actor {@code Replicator} runs the protocol of the subpackage {@code raft}, and never blocks
 * on the disk: {@code storage} writes its log. {@code Forwarder} routes requests to the leader.
 *
 * <p><b>Batching.</b> The entries that arrive during one write to the leader's disk form the next
 * batch, for all disks, which write concurrently. If the leader's disk stalls, batches go out with
 * each heartbeat, and the followers' disks can form the quorum.
 *
 * <p><b>Persistence.</b> The {@link dev.troupe.consensus.replicatedlog.Event}s record terms, votes,
 * entries, truncations and installed snapshots, with one fsync for each batch. A snapshot is
 * verified and made durable before the log is compacted. The store keeps two snapshots (three while
 * one is saved) and the events since the older, so one damaged snapshot loses nothing.
 *
 * <p><b>Trace events.</b> {@code founders-known}, {@code founded-anew}, {@code pre-candidate},
 * {@code candidate}, {@code leader-elected}, {@code stepped-down}, {@code following}, {@code
 * leader-lost}, {@code quorum-lost}, {@code quorum-regained}, {@code election-stalled}, {@code
 * bootstrap-pending}, {@code bootstrap-waiting}, {@code follower-unreachable}, {@code
 * follower-lagging}, {@code follower-caught-up}, {@code truncated}, {@code log-compacted}, {@code
 * snapshot-sent}, {@code snapshot-installed}, {@code snapshot-failed}, {@code members-appended},
 * {@code members-changed}, {@code feature-level-raised}, {@code limits-adopted}, {@code
 * voter-readmitted}, {@code follower-lost-entries}, {@code log-store-ended}, and {@code
 * two-leaders-in-one-term}, which indicates a defect. With {@code protocol-trace = on}, each step
 * is a {@code protocol-step} whose {@code line} is JSON in the vocabulary of etcd-io/raft's state
 * trace.
 *
 * <p><b>Tests.</b> {@code Figure3} states the five properties. {@code ModelTest} checks them after
 * every step of the protocol state alone, over hundreds of seeds (more with {@code
 * -Dtroupe.model.seeds=3000}). {@code GroupSimulationTest} and {@code MembersSimulationTest} check
 * them with the real actors on simulated networks and disks, and check the clients' histories for
 * linearizability and exactly-once application. {@code DiskSimulationTest} crashes a disk at every
 * write and corrupts its snapshots. {@code DriftSimulationTest} shows that reads are never stale
 * within the allowed drift, and can be beyond it. {@code GroupTimeSimulationTest} checks the group
 * time, {@code LostDiskSimulationTest} the re-admission, and {@code ThroughputSimulationTest} the
 * time to fail over.
 *
 * <p><b>Scenarios.</b> {@code torn-cluster}, {@code split-brain}, {@code split-while-rolling},
 * {@code leader-crash}, {@code uncommitted-read}, {@code log-under-fire}, {@code flickering-cache},
 * {@code snapshot-crash}, {@code straggler}, {@code slow-voters}, {@code zone-brownout}, and for
 * elections {@code two-bosses} and {@code zombie-leader}. They check what clients observed, and
 * that the members converge.
 *
 * <p><b>Sources.</b> Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm"
 * (2014); Ongaro, "Consensus: Bridging Theory and Practice" (2014). Tests and mutants reproduce
 * these bugs of other implementations: Ongaro on raft-dev, 10 July 2015 (a membership change before
 * the leader's first commit); etcd #7331 and redisraft #22 (reads before it), #8243 (pre-votes of
 * an older term ignored), #10998 (learners that do not vote), #14370 (commit before the leader's
 * own write), #1763 (a snapshot that discards matching entries); raft-rs #234 (the lease after a
 * transfer); hashicorp/raft #113 and akka-raft #66 (a late message truncates acknowledged entries),
 * #661 (a vote that is only partly persisted); CCF #8094 (stepping down loses the vote); swarmkit
 * #238 (a snapshot without the configuration).
 *
 * <p><b>Changing a limit.</b> All members must reject the same commands, so some limits are
 * recorded in the log: {@code max-sessions}, {@code responses-per-session}, and those of the state
 * machine, such as {@code troupe.coordination.max-bytes}. Change the setting in a rolling restart.
 * Once all voters run with the same new value, the leader records it and logs {@code
 * limits-adopted}. To change a limit without a restart, use {@code ChangeRules} or {@code PUT
 * /groups/NAME/rules}. That value overrides the setting until you next change the setting on all
 * voters, and a starting node warns if the two differ. If the coordination group was created by a
 * release without {@code max-bytes}, each of its pools may grow by 32 MiB beyond the size that it
 * had at feature level 2, until you change that setting.
 *
 * <p><b>Old volumes.</b> Members report to each other how far they have written, and store those
 * reports once a second. A voter on an old copy of its volume logs {@code disk-outdated} when it
 * meets a member that knows of a later write, and rejoins as if its disk were empty. But if it
 * first finds a majority without such a member, it votes. So start it on an empty disk instead. A
 * power failure without {@code fsync = always} has the same effect as an old copy. A voter on the
 * volume of another cluster, or on one from before a restore, is ignored and stops.
 */
package dev.troupe.consensus.replicatedlog;
