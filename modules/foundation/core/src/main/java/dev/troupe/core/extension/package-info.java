/**
 * What all of Troupe's Pekko extensions share: the node's identity ({@link
 * dev.troupe.core.extension.Troupe}) and the exceptions with which their stages fail ({@link
 * dev.troupe.core.extension.TroupeException}). Work that fails is retried by a {@link
 * dev.troupe.core.extension.RetryPolicy}, and then kept in {@link
 * dev.troupe.core.extension.DeadLetters}.
 *
 * <p>The manual's guide <i>Calling other systems</i> explains how your steps, jobs and handlers
 * run. These are the details.
 *
 * <p><b>Dropped stages.</b> Two guards find a function that does not await a stage:
 *
 * <ul>
 *   <li>When you register a function, Troupe reads its bytecode, with its lambdas and the methods
 *       that it calls in the same jar. It knows {@code CompletionStage}, the {@code Future} of Java
 *       and Scala, and {@code Publisher}. It cannot see behind an interface, or into a lambda that
 *       you pass through a variable to an asynchronous method. It accepts a stage that you store in
 *       a variable or a collection.
 *   <li>When a function drops one of Troupe's own stages, the attempt awaits it, and fails with it.
 *       For {@code Sagas.run}, it awaits only the start. If you keep the stage in a variable that
 *       you read, or in a collection, the attempt awaits it but only logs its failure, unless
 *       {@code troupe.calls.dropped-stages} is {@code reject}.
 * </ul>
 *
 * <p>A failure is left to you once you have called {@code whenComplete}, {@code handle} or {@code
 * exceptionally} on the stage, which is how to run a call in the background on purpose. The same
 * holds if you use its {@code toCompletableFuture()}, chain it into another library's stage, or
 * make the call on that library's thread. With {@code reject}, await several stages together with
 * {@code CompletableFuture.allOf}. If you await them in turn, the first exception skips the second
 * stage, whose failure then fails the attempt although you have caught the first.
 *
 * <p><b>Idempotency keys</b> of {@code start}, {@code perform}, {@code enqueue} and {@code submit}:
 *
 * <ul>
 *   <li>A second call with other data is rejected. The comparison skips a field that is missing,
 *       null or an empty collection in either call, because a deploy may have added it, and ignores
 *       the order of sets and maps. {@code enqueue} and {@code submit} do not compare values whose
 *       migration versions differ. The second call has no effect in any case.
 *   <li>A retried step that passes its own key unchanged to {@code enqueue} or {@code start} gets
 *       the job or saga of its earlier attempt, and the retry's data is discarded. So the data may
 *       contain the current time. But if it must match the step's result, as a voucher's mail must
 *       match its code, create that value in an earlier step.
 *   <li>A second, different call with that key in one attempt is rejected. If the attempt then
 *       fails, the saga is parked.
 *   <li>The cluster journal keeps all keys on disk. Without it they are in the heap, and the oldest
 *       expire early: the job queues together, and each state machine, keep roughly 100,000, and
 *       then log {@code idempotency-keys-evicted}. A saga shard keeps {@code
 *       troupe.saga.sessions.max-clients}, or fewer with large results. A manual retry then asks
 *       for no confirmation.
 * </ul>
 *
 * <p><b>Threads.</b> Each attempt has a platform thread to itself, so no thread-local value reaches
 * another attempt. If your container limits the number of processes, allow one for each blocked
 * call. A function that returns a stage holds no thread while it waits. A {@link
 * dev.troupe.core.extension.RejectedException} counts even if {@code get()} or {@code join()} has
 * wrapped it.
 *
 * <p><b>Limits of open calls.</b> A limit that you set is strict, and covers a step together with
 * its compensation, or all actions of a service. A default limit adapts, so that a few calls that
 * hang do not stop the others:
 *
 * <ul>
 *   <li>A call that hangs while many later ones finish is a <i>straggler</i>, and no longer counts.
 *   <li>If no call has succeeded for a while, the newest waiting call starts beyond the limit, as a
 *       probe of the dependency. The intervals between probes grow.
 *   <li>If calls time out, or five in a row fail after half a second or more, the limit falls until
 *       calls succeed again. Once it has halved, the node logs a warning, and gives half of the
 *       permits to the newest work.
 *   <li>A step or service has another limit for its retries, so that orders which keep failing take
 *       no permit from new ones. Everywhere else, and while a provider's own queue causes timeouts,
 *       retries share the limit, and get at most half of it while new work waits.
 * </ul>
 *
 * <p><b>Shutdown.</b> Sagas move to other nodes without waiting for their open calls. Each call
 * finishes on the old node, and its saga gets the result from there. Outboxes and views move after
 * the node has waited for its open calls. After a crash, all three move once the node is removed
 * from the cluster, while its jobs are retried once its lease has expired.
 */
package dev.troupe.core.extension;
