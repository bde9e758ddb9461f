/**
 * Single-decree <b>Paxos</b> (Joshi; Lamport, <i>Paxos Made Simple</i>, 2001; Howard, Malkhi and
 * Spiegelman, <i>Flexible Paxos</i>, OPODIS 2016).
 *
 * <p><b>Problem.</b> Several nodes propose different values for one decision, such as who gets the
 * last seat or which version is released. There is no leader, nodes crash and restart, and messages
 * are lost, duplicated or delayed.
 *
 * <p><b>Guarantees.</b> For each name (decree):
 *
 * <ul>
 *   <li>At most one value is chosen, permanently, and every client that learns a value learns that
 *       one.
 *   <li>The chosen value was proposed by some client.
 *   <li>If quorums for both phases stay up and connected for long enough, every proposer gets a
 *       reply. Duelling proposers use randomized exponential backoff.
 * </ul>
 *
 * <p><b>Not guaranteed.</b> That the first proposal wins. A reply in time: after {@code Unknown},
 * the value may still be chosen. An order between decrees, for which you need a log. Decrees never
 * expire, and a node rejects new ones beyond a limit. A Byzantine node, or one that loses its disk
 * and votes again under its old id, breaks all guarantees.
 *
 * <p><b>Protocol.</b> In {@link dev.troupe.consensus.paxos.Paxos}, {@code Propose} and {@code Ask}
 * are answered by {@code Chosen}, {@code Unknown} or {@code Overloaded}, and {@code GetStatus}
 * returns a node's local state. Voters exchange prepare, promise, accept, accepted, refused, query
 * and decided messages. A node that is not a voter can propose and learn, but its statements do not
 * count.
 *
 * <p><b>Persistence.</b> The newest promise, the newest acceptance and the learned value are each
 * stored before they are sent. A proposer durably promises its own ballot first, so it never reuses
 * one. Snapshots replace the events.
 *
 * <p><b>Structure.</b> {@code PaxosState} is the protocol state, with the roles {@code Acceptor}
 * (durable), {@code Proposer} and {@code Learner}. One {@link
 * dev.troupe.consensus.paxos.PaxosKeeper} actor on each node runs all decrees. Acceptors respond
 * only to the proposer, which then notifies all nodes. Without contention that takes 4(n−1)
 * messages, and n−1 for the notification. The actor writes one decision at a time, so it suits a
 * few important decrees, not many per second.
 *
 * <p><b>Settings.</b> See {@code troupe.paxos} in {@code reference.conf}. The quorums can be any
 * {@link dev.troupe.consensus.quorum.Flexible}.
 *
 * <p><b>Trace events.</b> {@code ballot-started}, {@code proposer-backed-off}, {@code
 * paxos-gave-up}, {@code value-learned}, {@code decree-refused}, and {@code two-values-chosen},
 * which indicates a defect.
 *
 * <p><b>Tests.</b> Agreement, validity and one value per ballot are checked after each event.
 * {@code PaxosExhaustiveTest} tries every order of events for three voters and three ballots.
 * {@code PaxosSafetyTest} runs seeds with lost, duplicated and reordered messages, crashes between
 * write and response, and all kinds of quorums. {@code PaxosSimulationTest} runs the real actors on
 * simulated disks and links.
 *
 * <p><b>Scenario.</b> {@code duelling-proposers}.
 */
package dev.troupe.consensus.paxos;
