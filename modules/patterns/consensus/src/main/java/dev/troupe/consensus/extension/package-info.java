/**
 * The Pekko extension {@link dev.troupe.consensus.extension.Consensus}: leader election and
 * replicated state machines. Each name is a Raft group of its own, whose log is in the node's
 * embedded journal. The protocols underneath are {@code replicatedlog} and {@code state}.
 *
 * <p><b>Retries.</b> A request that is at a silent member is sent again after {@code resend-after}
 * if another member leads. Its command is still applied at most once.
 *
 * <p><b>Large states.</b> Each batch of commands converts the whole state to JSON and back, and
 * after a rejected command the state is parsed again. Prefer a {@code HashMap} to {@code
 * Map.copyOf}, whose entries must be sorted for each batch. A voter that serves requests keeps two
 * parsed copies on its heap, one for commands and one for queries. It releases them after 30 s
 * without a request.
 *
 * <p><b>Divergence.</b> Each commit has a checksum of the whole state. A replica that computes a
 * different one stops serving, logs {@code replica-diverged}, and is rebuilt from the others.
 *
 * <p><b>Heartbeats.</b> The groups of the extensions share their heartbeats, except those to a node
 * that is down or runs an older release. A group that is started with {@code Replicator.create}
 * sends its own, which takes 40 messages per second among three voters.
 *
 * <p><b>Messages per commit.</b> The leader sends entries at once to the followers that a quorum
 * needs. Under load, the others get them in batches, up to 10 ms later ({@link
 * dev.troupe.consensus.replicatedlog.StateMachine#spareLag}). A follower learns of a commit with
 * its next entries or heartbeat, unless a query on its node is waiting for that commit: a watch, an
 * idle worker, or a caller in a lock's queue. Followers report to the leader what they are waiting
 * for, which takes one round trip when a query begins. Among three voters, a commit that is not
 * batched takes four messages. It takes six if queries on both followers are waiting for it, or if
 * the followers run an older release.
 *
 * <p>If a follower that the quorum needs stalls, commits wait once for the next batch to another
 * follower. Reads are not delayed.
 *
 * <p><b>Groups.</b> A group's voters are {@code troupe.voters}, unless {@code
 * troupe.replicated-log.groups.NAME.voters} lists others. If the embedded journal fails, the node
 * shuts down. Coordinated shutdown transfers each leadership to another voter.
 *
 * <p><b>Timeouts.</b> A call of a state machine fails if it gets no reply within 10 s, which is
 * twice {@code troupe.replicated-log.timeout}. Its command may still have been applied. With {@code
 * troupe.conf}:
 *
 * <ul>
 *   <li>An election starts 1.5 to 1.9 s after a leader is killed, and a split vote adds up to 0.8
 *       s. A pause of up to 1.2 s causes no election.
 *   <li>A leader without a majority stops acting when its lease expires, after 350 ms. It steps
 *       down only after 3.7 s, or after up to 5.9 s while late responses still arrive. It also
 *       steps down if for 10 s all responses come too late to renew its lease. Raise the timeouts
 *       if your network is that slow.
 *   <li>A new group waits 2.6 to 5.2 s before it repeats a vote, because JVMs that have just
 *       started respond slowly.
 *   <li>While any lease has a TTL below 10 s, the coordination service ignores {@code
 *       leader-timeout}, so that the short leases survive an election. It then replaces a killed
 *       leader in about 0.5 s, but can mistake a busy leader for a dead one.
 * </ul>
 */
package dev.troupe.consensus.extension;
