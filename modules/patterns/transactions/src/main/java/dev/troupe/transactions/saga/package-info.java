/**
 * <b>Saga, orchestrated</b> (Garcia-Molina and Salem, <i>Sagas</i>, SIGMOD 1987; Richardson,
 * <i>Microservices Patterns</i>, 2018, chapter 4, for the pivot).
 *
 * <p><b>Problem.</b> An order reserves stock, charges a card and ships a parcel, in three services
 * that have no common transaction. Sequential calls inside a {@code try} leave a charge without a
 * parcel if the caller crashes or a reply is lost.
 *
 * <p><b>Implementation.</b> Start with {@code SagaMachine}, a plain state machine. In it, {@code
 * Planner} decides which step is next and when a step is compensated, and {@code Attempts} decides
 * when a request is sent again. {@code Progress} is one saga's state. {@code SagaShard}, the
 * event-sourced actor, persists the machine's events, and then performs its actions. {@code
 * typedsaga.Sagas} is the entry point, the package {@code calls} runs steps, and {@code placement}
 * assigns shards to nodes. The package {@code passivation} stores idle and finished sagas.
 *
 * <p><b>One saga in the extension.</b> Its key selects one of its definition's shards, of which
 * there are 16 by default. {@code Sagas.run} sends the start through the local {@code
 * PartitionHost} to that {@code SagaShard}. For each message, the machine decides, the shard
 * persists the events, and {@code ActionRunner} then starts timers, replies, and passes requests to
 * the node's {@code CallTracker}. A call's outcome returns as another input. Queued messages share
 * one write, which the cluster journal stores as one {@code EventBatch}.
 *
 * <p>So a saga of three steps takes four sequential commits: one for its start, and one for each
 * result. A step of a {@code SagaParticipant} takes another, because the participant's state
 * belongs to another key, and so usually to another node. The saga must not act on a result before
 * that state is durable. The shard keeps reply addresses only in memory, so {@code Sagas.run}
 * resends a request that seems lost.
 *
 * <p>Further decisions have classes of their own: {@code Crashes} (a step that kills its node),
 * {@code Signals} and {@code UnusedSignals}, {@code Interventions} (what a client or an operator
 * can change), and {@code LateSuccesses}. A list and a repetition are hidden steps, whose results
 * change the saga's own list of steps: {@code Elements} replaces {@code charge} with {@code
 * charge[0]}, {@code charge[1]} and so on, and {@code Rounds} replaces it with {@code charge#2}. So
 * the planner sees only ordinary steps.
 *
 * <p><b>Earlier releases.</b> These classes only read stored data of earlier releases. {@code
 * EarlierOutcomes} reads the keys of finished sagas that a snapshot has without their outcomes.
 * {@code EarlierCounts} counts the stored sagas that a snapshot has not counted by version. {@code
 * typedsaga.EarlierSagas} finds the steps of a version that has unfinished sagas, but no record.
 *
 * <p><b>Guarantees.</b> Whatever crashes, an acknowledged saga ends in one of three ways. It is
 * completed: every step was performed. It is compensated: every step that may have been performed
 * was undone by a compensating action, in reverse order. Or it is parked until an operator resumes
 * or abandons it. All retries of a request have the same key, so it takes effect at most once.
 * Attempts are limited and counted across crashes; an attempt is repeated only if a crash, a move
 * or a deploy has got in its way.
 *
 * <p><b>Backward and forward recovery.</b> Before the pivot, a refusal, a step without a reply or
 * the deadline starts compensation. A step with an unknown outcome is compensated as if it had been
 * performed. A refused pivot also starts compensation, but a function's refusal after an unknown
 * outcome leaves that outcome unknown. If the pivot's outcome is unknown, neither direction is
 * safe, and the saga is parked. So it is when a step after the pivot, or a compensation, fails. The
 * steps of one stage run in parallel; if one fails, the saga waits for the current attempts of the
 * others but does not retry them. {@code Doubts} has the exceptions, in which the saga is parked: a
 * reversal needs a known success, and an outage alone ends no loop or flow that has one.
 *
 * <p><b>Not guaranteed.</b> Isolation: others see stock that is reserved for an order that will be
 * compensated. Exact reversal: an e-mail can only be followed by an apology. Anything at all,
 * unless participants follow the rules of {@link dev.troupe.transactions.saga.Participant}.
 *
 * <p><b>Request keys.</b> A key consists of the shard's name, a random number that is new at every
 * start, and a counter. So an orchestrator on an empty or restored disk does not reuse keys.
 *
 * <p>Participants expire cached replies and then answer {@code Expired}, which leaves the outcome
 * unknown. When an operator resumes a parked saga, an unanswered request is resent under its key,
 * because it may still be in flight. A refused or expired one gets a new key, because the old one
 * can no longer take effect. A reply that arrives while the saga is parked is recorded. So each
 * step has one live key at a time. An expired request may have been performed, so compensations and
 * steps from the pivot on must also be idempotent by saga and step.
 *
 * <p><b>Clocks.</b> The extension follows the cluster's calendar. A low-level orchestrator reads
 * the wall clock when it starts, and then follows the monotonic clock. A jump of the wall clock
 * therefore moves deadlines only at the next start. A deadline can then come early, which starts
 * compensation. It cannot be further away than the definition's whole duration.
 *
 * <p><b>API.</b> {@link dev.troupe.transactions.saga.Saga} is the protocol of clients and
 * operators, and {@link dev.troupe.transactions.saga.Participant} that of the services. {@link
 * dev.troupe.transactions.saga.SagaOrchestrator} runs the sagas of a node, in shards chosen by saga
 * id. A {@link dev.troupe.transactions.saga.SagaDefinition} describes one kind of saga, and its
 * versions can coexist. A saga whose version is missing, or no longer has the same steps, is
 * parked, and can be resumed when that version is restored. In the {@code Transactions} extension
 * it waits instead, and continues by itself.
 *
 * <p><b>Duplicate starts.</b> A start with a known id returns {@code AlreadyStarted}. Once the
 * client's session has expired, it returns {@code StartExpired} and has no effect.
 *
 * <p><b>Persisted.</b> Every request with its key and data, every reply and every retry, each
 * before anything is sent. Snapshots of each shard, after which older events are deleted. Every
 * number of shards and list of owner nodes ever used, because a saga is located by those at its
 * start.
 *
 * <p><b>Recovery.</b> After a restart, only {@code max-recovering} sagas per shard resend their
 * requests at a time, to avoid a burst. Each makes room for the next when it gets a reply, or after
 * 2 s. Deadlines that have not passed yet do not wait for this.
 *
 * <p><b>Settings.</b> {@code troupe.saga} in {@code reference.conf}.
 *
 * <p><b>Scenario.</b> {@code order-saga}; its naive twin calls the services in sequence.
 */
package dev.troupe.transactions.saga;
