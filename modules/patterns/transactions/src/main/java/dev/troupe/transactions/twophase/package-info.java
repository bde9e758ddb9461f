/**
 * <b>Two-Phase Commit</b> (Gray, <i>Notes on Data Base Operating Systems</i>, 1978), with the
 * decision on a replicated log (Gray and Lamport, <i>Consensus on Transaction Commit</i>, 2006).
 *
 * <p><b>Problem.</b> Money moves from an account on one node to an account on another. A
 * coordinator that crashes between notifying the two leaves half a transfer. Or it leaves the
 * accounts locked indefinitely, because only it knew the decision.
 *
 * <p><b>Guarantees.</b> A transaction commits on all its nodes or on none, whatever crashes.
 * Transactions are strictly serializable, so a read never sees half of a write. Finishing a
 * transaction needs only its participants and a majority of the group that records decisions.
 *
 * <p><b>The protocol.</b> Each participant locks its keys, persists its vote and sends it. If all
 * vote to commit, the coordinator proposes a commit to the group. If one votes to abort or times
 * out, the coordinator proposes an abort, and so does a prepared participant that has waited too
 * long for the decision. The first decision in the group's log is final, and everybody follows it.
 * So the coordinator persists nothing, and a participant never guesses.
 *
 * <p><b>In the source.</b> A {@code Coordinator} runs one <em>attempt</em> of a transaction. It
 * sends each {@code ParticipantActor} a {@code Prepare} for its branch, which the API calls an
 * {@code Order}, and later a {@code Finish} with the decision. {@code Decision} is the protocol of
 * the group, and {@code Decisions} its state. A participant acknowledges each commit that it has
 * applied, and the group keeps the decision until all have. An abort needs no acknowledgement,
 * because a transaction without a decision is presumed to abort.
 *
 * <p><b>Retries.</b> A retry under the same name returns the decision. If there is none yet, the
 * retry is a second attempt, and at most one attempt commits. A participant that has prepared one
 * attempt votes against the other, so a retry can abort a transaction that is still running.
 * Decisions expire after {@code troupe.two-phase.decision-ttl}. A later retry is executed again,
 * unless it carries a {@link dev.troupe.transactions.twophase.TwoPhase.Ticket}.
 *
 * <p><b>Not guaranteed.</b> Waiting for locks: a transaction that meets a locked key aborts at
 * once. So there are no deadlocks, but many aborts under contention; back off and retry under a new
 * name. Progress without a majority of the group: prepared keys stay locked until there is one.
 *
 * <p><b>API.</b> {@link dev.troupe.transactions.twophase.TwoPhase} starts it on each node, runs
 * transactions and lists those in doubt. A node's data is either Troupe's string map, changed by a
 * {@link dev.troupe.transactions.twophase.Work}, or the application's own {@link
 * dev.troupe.transactions.twophase.Resource}.
 *
 * <p><b>Persisted.</b> By a participant: each branch that it prepares (before an enlisted resource
 * is asked to vote), the outcomes, and the string map. By the group: each decision, until it is old
 * and all participants have acknowledged it.
 *
 * <p><b>Settings.</b> {@code troupe.two-phase} in {@code reference.conf}.
 *
 * <p><b>Scenario.</b> {@code bank-transfer}; in its naive twin only the coordinator knows the
 * decision.
 *
 * <p><b>Cost.</b> Two disk writes per participant and one log entry, which concurrent transactions
 * share. For a consistent read of several keys, run a transaction that leaves them unchanged.
 *
 * <p><b>An enlisted resource.</b> If its {@code prepare} outlasts the timeout, the transaction
 * aborts. The branch keeps its keys until that call ends, and is then rolled back. A failed {@code
 * commit} or {@code rollback} is retried until it succeeds. Until then the keys stay locked, and
 * {@code TwoPhase.inDoubt} lists the transaction. Each failure is logged and counted, so the alert
 * {@code TroupeWorkKeepsFailing} and {@code ClusterCheck} report it.
 *
 * <p><b>Where the decisions are.</b> The group runs on {@code troupe.voters}, and the cluster
 * journal backs it up and resizes it with its own. If {@code troupe.replicated-log.voters} is set,
 * the decisions are in the default journal instead, and cannot move. A voter exits if you add or
 * remove that setting later.
 */
package dev.troupe.transactions.twophase;
