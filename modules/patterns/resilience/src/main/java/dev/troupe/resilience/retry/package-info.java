/**
 * <b>Retry</b> with a budget.
 *
 * <p><b>Problem.</b> A service fails, and its callers retry, as do their callers. It gets many
 * times its normal load and cannot recover.
 *
 * <p><b>Guarantees.</b> All of a node's retries of one dependency share a budget, by default one
 * retry per ten calls. Retries use exponential backoff with jitter, honour {@link
 * dev.troupe.resilience.retry.RetryAfter}, and stop at the deadline or when the caller cancels. A
 * {@link dev.troupe.resilience.retry.FinalFailure} or a call that was not permitted is not retried.
 * Report your own final failures that way, or each service in a chain multiplies the load.
 *
 * <p><b>Not guaranteed.</b> At-most-once execution, since a call that timed out may have taken
 * effect. Retry only idempotent requests, or those with an idempotency key ({@link
 * dev.troupe.core.idempotent}).
 *
 * <p><b>Poison messages.</b> {@link dev.troupe.resilience.retry.SetAside} diverts a request that
 * has made an actor fail repeatedly.
 *
 * <p><b>Settings.</b> {@code troupe.resilience.NAME.retry}.
 *
 * <p><b>Scenario.</b> {@code retry-storm}.
 *
 * <p><b>Sources.</b> Brooker, <i>Exponential backoff and jitter</i> (2015); the retry budgets of
 * Finagle and gRPC.
 */
package dev.troupe.resilience.retry;
