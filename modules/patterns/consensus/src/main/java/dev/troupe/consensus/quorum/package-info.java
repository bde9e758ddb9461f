/**
 * <b>Majority Quorum</b> (Joshi), and other quorum rules for voters that are not all alike.
 *
 * <p><b>Problem.</b> How many nodes must agree before one may act, when some are unreachable?
 *
 * <p><b>Guarantee.</b> Any two majorities of the same voters share a voter, so two conflicting
 * decisions cannot both succeed. The voters are the <em>configured</em> ones, identified by stable
 * ids. A majority of the reachable nodes would allow a split brain.
 *
 * <p><b>Rules.</b> Each is an immutable {@link dev.troupe.consensus.quorum.Quorum}, except for the
 * last, which is a pair of them:
 *
 * <ul>
 *   <li>{@link dev.troupe.consensus.quorum.Majority}: floor(N/2)+1, the default. An even number of
 *       voters tolerates no more failures than one voter fewer.
 *   <li>{@link dev.troupe.consensus.quorum.Weighted}: weighted votes, for machines that are not
 *       equally reliable. A node without votes is an observer (Gifford, <i>Weighted Voting for
 *       Replicated Data</i>, SOSP 1979).
 *   <li>{@link dev.troupe.consensus.quorum.Zoned}: a rule whose placement is checked to survive the
 *       loss of any one zone. Near voters are contacted first.
 *   <li>{@link dev.troupe.consensus.quorum.Joint}: the old and the new voters during a membership
 *       change (Ongaro's thesis §4.3).
 *   <li>{@link dev.troupe.consensus.quorum.Flexible}: one rule for each phase of a protocol. Rules
 *       whose quorums might not intersect are rejected with a counterexample (Howard, Malkhi,
 *       Spiegelman, <i>Flexible Paxos</i>, OPODIS 2016). Raft also needs election quorums to
 *       intersect each other ({@link dev.troupe.consensus.quorum.Flexible#forTerms}).
 * </ul>
 *
 * <p><b>Health.</b> {@link dev.troupe.consensus.quorum.QuorumHealth} reports how many more voters
 * can fail, which ones are silent, which one the group waits for, and which to contact first.
 * {@link dev.troupe.consensus.quorum.Zoned#critical} names the zones that must not fail now.
 *
 * <p><b>Not guaranteed.</b> That a quorum responds. No rule protects against a voter that loses its
 * data and then votes again under its old id.
 *
 * <p><b>Settings.</b> {@link dev.troupe.consensus.quorum.QuorumSettings} reads a block from a
 * protocol's settings:
 *
 * <pre>
 * quorum { kind = majority, voters = [n1, n2, n3] }
 * quorum { kind = weighted, weights { n1 = 2, n2 = 1, n3 = 1, n4 = 1, observer = 0 } }
 * quorum { kind = zones,    zones { a = [n1, n2], b = [n3, n4], c = [n5] } }
 * quorum { kind = flexible, voters = [n1, n2, n3, n4, n5], first = 4, second = 2 }
 * </pre>
 *
 * <p>A group that records its voters in its log reads a {@link
 * dev.troupe.consensus.quorum.QuorumRule} instead: the same block without {@code voters} and {@code
 * first}.
 *
 * <p><b>Tests.</b> {@code QuorumLaws} compares the laws, the margin, the value reached and the
 * validation with brute force over all subsets of up to seven voters. {@code MajorityTest}, {@code
 * WeightedTest}, {@code ZonedTest}, {@code JointTest}, {@code FlexibleTest} and {@code
 * FlexibleRuleTest} use it. The replicated log's {@code ModelTest} runs whole groups under each
 * rule.
 */
package dev.troupe.consensus.quorum;
