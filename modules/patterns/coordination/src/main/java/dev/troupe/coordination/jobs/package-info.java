/**
 * <b>Job Queue</b> with a visibility timeout.
 *
 * <p><b>Guarantee.</b> An accepted job stays in the queue until it is completed or discarded, or is
 * dead-lettered after its last attempt. At most one worker has a claim on it at a time. A worker
 * whose claim has expired gets {@code Lost} when it reports a result.
 *
 * <p><b>Not guaranteed.</b> Jobs run at least once, not exactly once. A slow worker may still be
 * running when the next attempt starts, so fence the effects with the attempt's token or make them
 * idempotent.
 *
 * <p><b>Order.</b> Highest priority first, then FIFO. Retries take turns whatever their priority,
 * and get half of a worker while first attempts wait. With several workers, a job may start before
 * the previous one has finished.
 *
 * <p><b>API.</b> {@link dev.troupe.coordination.jobs.Job} is the protocol. {@link
 * dev.troupe.coordination.jobs.Worker} runs the jobs of a queue and extends their claims.
 *
 * <p><b>Settings.</b> {@code troupe.coordination.job-timeout} and {@code troupe.coordination.jobs}.
 *
 * <p><b>Scenario.</b> {@code crashed-worker}. Its naive twin deletes a job when a worker takes it.
 */
package dev.troupe.coordination.jobs;
