/**
 * Runs each actor of the {@code Transactions} extension once per journal, on the oldest member that
 * has registered its name. Internal.
 *
 * <p>Pekko's cluster singleton cannot do that, because it selects members by roles, which are fixed
 * before the application registers anything. So the members use two flags per name. Each flag is an
 * actor that others look up with {@code Identify}, which even a node without Troupe answers.
 *
 * <ol>
 *   <li>A member that registers the name starts a <i>candidate</i>.
 *   <li>If no older member has a candidate and no younger one a claim, it starts a <i>claim</i>.
 *   <li>It asks the older members again. If they still have no candidate, it runs the actor as a
 *       child of the claim.
 * </ol>
 *
 * <p>Of any two members, each raises its flag before it reads the other's, so at most one runs the
 * actor. A member that does not reply is awaited until it is removed, and then for the down-removal
 * margin. The other members watch the claim, and send nothing while it lives.
 *
 * <p>Candidate and claim have the paths of a singleton's manager and of its singleton. So members
 * that run the name as a cluster singleton take part unchanged, while a deploy gives Pekko's
 * singletons a role or a lease, or removes that setting. They do not read the flags, so they must
 * register a name before a younger member runs it. Otherwise it runs twice until the younger
 * member's next check, for up to ten seconds.
 *
 * <p><b>Partitions.</b> For sagas and participants, that actor is only a coordinator. It assigns
 * partitions to the <i>hosts</i>, one on each member that has registered the name, and the hosts
 * send directly to each other. This is the design of Cluster Sharding, whose own coordinator is a
 * cluster singleton, and so would not run while the oldest member lacks the name. A partition moves
 * only after its host has reported it stopped, or was removed a down-removal margin ago. With a
 * singleton lease, all partitions stay on the coordinator's node and stop before it does.
 *
 * <p>Cluster Sharding could not replace this placement in a rolling upgrade either. With a role, it
 * starts a second instance beside that of the previous release. {@code ClusterShardingTest} shows
 * both problems.
 *
 * <p><b>Moving a shard.</b> A saga's shard first withdraws the calls that wait for a permit. For
 * pivots and steps with a compensation, it records that they were never made. Its host waits up to
 * 20 s for these writes, or 3 s in a shutdown. On its next host, the shard replays its events from
 * the last snapshot, and restarts its timers. The cluster journal rejects writes of the previous
 * instance.
 *
 * <p><b>Following the leader.</b> With {@code troupe.saga.placement = leader}, each host asks the
 * journal once a second which shards' groups its node leads, and reports any change. The
 * coordinator pins those shards to that host until another host reports them, so the gap between
 * two leaders moves nothing. Nodes may differ in this setting during a deploy: the leader's value
 * decides whether shards are pinned, and the coordinator's value decides their number.
 *
 * <p><b>Time.</b> A host that has not yet agreed on the time with the other nodes leaves the shards
 * to them. If it is assigned shards anyway, {@code CalendarWait} delays their start for as long as
 * another node reports a different time, or has not replied.
 */
package dev.troupe.transactions.placement;
