/**
 * Sagas and their participants over the application's own records: the part of the {@code
 * Transactions} extension that builds on {@link dev.troupe.transactions.saga}. A saga's data is one
 * JSON value of up to 64 kB.
 *
 * <p>The manual's guide <i>Sagas</i> covers the ordinary cases. The following ones are rare.
 *
 * <p><b>Retries.</b> A step before the pivot that has no reversal is compensated after its last
 * attempt if you have set another number of attempts than the default, if the flow has no reversal
 * at all and the step is in no loop, or if the saga was canceled meanwhile. Otherwise the saga is
 * parked. A saga is also parked if its node crashes five times during one attempt, as when the step
 * runs out of memory. Deploys do not count as crashes.
 *
 * <p><b>Cancellation.</b> A step that still waits for a permit is not called. But if the saga has
 * moved or restarted meanwhile, Troupe cannot know that the step never ran, so it calls the step
 * and then compensates it.
 *
 * <p><b>Signals.</b>
 *
 * <ul>
 *   <li>A wait outside a loop takes one signal. Another call with an equal value is {@code
 *       ACCEPTED} too, unless it has another id. One with the same id and another value is {@code
 *       IGNORED}, or is rejected if the flow uses {@code reversedBy}, and logs {@code
 *       saga-signal-changed}. A loop takes that call for a duplicate.
 *   <li>After its timeout, a wait ignores a signal. But an {@code await} after the pivot parks its
 *       saga at the timeout, and a late signal continues it.
 *   <li>A saga accepts a signal before it has computed the end of its wait, and also while it waits
 *       for a deploy. The signal counts only if it came before that end, so read the saga to learn
 *       the outcome.
 *   <li>An accepted signal is unused if its saga is compensated or abandoned, if its wait is
 *       skipped, if it turns out to be late, or if it has missed the last wait of a loop. It
 *       becomes a dead letter unless the wait's reversal gets it, or the wait is {@code
 *       leavingNothing}. Troupe cannot see that another step's compensation refunds it, so refund
 *       in the wait's reversal. The value {@code false} leaves no dead letter when its saga is
 *       compensated; in a loop, that holds only for the last round.
 *   <li>In a loop, a wait's reversal gets only the signal of the last round. So book each
 *       installment in a step of its round. If the saga is compensated and earlier rounds have had
 *       signals, a dead letter says so. End a subscription with a signal or a condition instead of
 *       canceling it.
 *   <li>If a loop counts a signal without an id, and has recently had an equal value, the node logs
 *       {@code saga-equal-signal}, once per signal of a definition until it restarts. If equal
 *       values are intended, pass a new id with each.
 *   <li>Over HTTP, a signal's id is the header {@code Idempotency-Key}, and {@code troupe saga
 *       signal} takes it as {@code --id}. Without one, that command and the live page make up an id
 *       that starts with {@code troupe-}, which a wait outside a loop treats as no id.
 * </ul>
 *
 * <p><b>Loops.</b> If five rounds in a row wait until the same past instant, the saga is parked, so
 * that it sends no flood of reminders. A loop that only sleeps may go on while the results of its
 * steps change.
 *
 * <p><b>Late successes.</b> If a step succeeds after its saga was abandoned, the saga stays
 * abandoned, and its note and the log report the success. If the saga has expired or its version
 * was removed, a parked saga with the key {@code KEY/late-TIME} reports it, where {@code TIME} is
 * the saga's start in epoch milliseconds. In both cases, check the step at the provider.
 *
 * <p><b>Keys and expiry.</b> Avoid keys that end in {@code /1}: lists show the saga {@code KEY} as
 * {@code DEFINITION:KEY/1}, so the commands reject that name as ambiguous. On the cluster journal,
 * a finished saga expires up to 28 hours late with the default TTL, and on other journals only when
 * a later saga finishes. A participant keeps a small record of each saga and round, to recognize
 * retries. It deletes them within twice {@code troupe.saga.sessions.window} after the saga has
 * finished, or up to a day later if they have moved to disk.
 *
 * <p><b>Sagas that wait for a deploy</b> appear in lists only once each shard has scanned its
 * stored sagas. To find those of a flow that no node has, a journal that is not Troupe's needs a
 * read journal. Each node reads all persistence ids from it every hour, and when the members
 * change.
 *
 * <p><b>Large sagas.</b>
 *
 * <ul>
 *   <li>A result of up to 256 bytes does not count towards a saga's 192 kB, and neither does an
 *       element's result of up to 4 kB. So a step can always return an id.
 *   <li>A waiting saga that takes more than 66 kB with its steps stays in the heap, and counts
 *       towards {@code max-running}. Results in a loop count twice, because those of the previous
 *       round are kept.
 *   <li>Of a finished saga above 66 kB, the cluster journal keeps only the outcome and the value of
 *       {@code returns}. On other journals, each shard keeps the steps of about 8 MB of such sagas.
 *   <li>A reply to {@code find} has at most 248 kB, and prefers the open and failed elements of a
 *       list. The list's note says how many are missing. Steps always see all results.
 *   <li>Until all nodes have feature level 5, a value above 4 kB fails a start or a signal with
 *       {@code UnavailableException}. Such a result, or a list of more than 200 elements, parks the
 *       saga. The low-level orchestrator does not check this, so upgrade all its nodes first.
 * </ul>
 */
package dev.troupe.transactions.typedsaga;
