/**
 * <b>Timeout</b>, as a propagated deadline.
 *
 * <p><b>Problem.</b> A user has given up, but five services are still working on the request,
 * because each started its own timeout when it was called.
 *
 * <p><b>Guarantees.</b> A {@link dev.troupe.resilience.deadline.Deadline} travels with the request
 * as the remaining time, between actors and over HTTP. {@link
 * dev.troupe.resilience.deadline.LateMessages} drops expired work before it starts. {@link
 * dev.troupe.resilience.deadline.TimeLimiter} abandons a call in time, and passes on a slightly
 * earlier deadline, so the last service of a chain gives up first.
 *
 * <p><b>Not guaranteed.</b> Time in transit is not deducted, nor is the time for which a message
 * waits for a paused process.
 *
 * <p><b>Settings.</b> {@code troupe.resilience.NAME.time-limiter}.
 *
 * <p><b>Scenarios.</b> {@code retry-storm}, {@code slow-dependency}.
 *
 * <p><b>Sources.</b> gRPC's {@code grpc-timeout}.
 */
package dev.troupe.resilience.deadline;
