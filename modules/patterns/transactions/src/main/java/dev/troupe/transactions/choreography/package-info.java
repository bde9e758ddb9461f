/**
 * <b>Saga, choreographed</b> (Garcia-Molina and Salem, <i>Sagas</i>, 1987; Richardson,
 * <i>Microservices Patterns</i>, 2018, ch. 4).
 *
 * <p><b>Problem.</b> An order involves several services, each with its own data, and none should
 * coordinate the others. A service that crashes between changing its data and notifying the others
 * leaves the order half done.
 *
 * <p><b>Guarantees.</b> Every accepted saga finishes: completed, or with all its actions
 * compensated. Each participant reacts to an event once, whatever crashes. The result does not
 * depend on the order in which events arrive.
 *
 * <p><b>How it works.</b> A {@link dev.troupe.transactions.choreography.Choreography} defines which
 * participant reacts to which events. Next to each participant runs an actor that receives all
 * events of a saga, sends the participant its requests, and persists each reply as a new event. An
 * {@link dev.troupe.transactions.outbox outbox} delivers that to all the others, however long they
 * are unavailable, and an {@link dev.troupe.core.idempotent.IdempotentReceiver} discards
 * duplicates.
 *
 * <p><b>The status of a saga</b> is derived from its events by its <em>owner node</em>, where it
 * was started. While an event is missing, the reaction that publishes it is due but not over. So a
 * saga never appears finished before its last event has arrived.
 *
 * <p><b>Versions.</b> Every event names the version of its saga, and outcomes are stored, so replay
 * does not depend on the deployed code. A node that does not know a saga's version only stores its
 * events, and the owner shows the saga as parked. It continues when the node is restarted with that
 * version.
 *
 * <p><b>Not guaranteed.</b> A deadline: a saga waits for an unavailable participant, and a
 * compensation is retried until it succeeds. An operator can abandon a saga that is parked or has
 * had no event for 15 minutes, but that only stops the owner from tracking it. Confidentiality: all
 * participants receive the saga's data. Order between sagas. Progress past an unreadable event: it
 * becomes a {@linkplain dev.troupe.transactions.outbox.Outbox#deadLetters dead letter}, and blocks
 * the later events of one saga in 32 until it is redriven or its publisher restarts.
 *
 * <p><b>API.</b> {@link dev.troupe.transactions.choreography.Ensemble} creates the actors for
 * participants and owner nodes. Participants follow the rules of {@link
 * dev.troupe.transactions.saga.Participant}, and clients use {@link
 * dev.troupe.transactions.saga.Saga}, both as with an orchestrator.
 *
 * <p><b>Persisted.</b> Next to each participant: the events of unfinished sagas, and its requests.
 * On an owner node: the events and outcomes of its sagas.
 *
 * <p><b>Settings.</b> {@code troupe.saga} and {@code troupe.outbox} in {@code reference.conf},
 * except {@code shards}, {@code max-recovering} and {@code max-attempts}.
 *
 * <p><b>Trace.</b> {@code saga-started}, {@code event-told}, {@code step-retried}, {@code
 * saga-ended}, {@code saga-abandoned}.
 *
 * <p><b>Scenario.</b> {@code order-choreography}; in its naive twin an event is sent once without
 * retrying.
 *
 * <p><b>Cost and limits.</b> Every participant writes every event of a saga to disk; events that
 * arrive during one write share the next. A saga's data, and each result, may have 64 kB. A query
 * omits the results beyond 248 kB in all. From the second resend to an unavailable participant on,
 * each counts as a failed attempt in the log and the metrics. Several owner nodes can share one
 * journal.
 *
 * <p><b>Deploying.</b> Pass both versions, as in {@code new Ensemble(v2, ...).withVersions(v1)},
 * and restart the nodes in any order. A node always starts its newest version. A saga whose version
 * is missing or was edited is parked, and continues when that version is deployed again. After a
 * rollback to a version with fewer participants, the unsent events for the missing ones become dead
 * letters, which are sent when the newer version returns.
 *
 * <p><b>A lost disk.</b> Sagas whose events were lost stall. Abandoning one compensates nothing, so
 * reconcile it with the participants' data.
 */
package dev.troupe.transactions.choreography;
