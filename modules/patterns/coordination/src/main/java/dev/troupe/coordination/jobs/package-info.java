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
 *
 * <p><b>Cost.</b> A job takes three log entries, however many workers wait. Under load, many jobs
 * share each entry.
 *
 * <p><b>Special cases of workers.</b>
 *
 * <ul>
 *   <li>A worker loses its lease while a job runs. The job is retried without backoff, and becomes
 *       a dead letter after five such attempts in a row, since it may be causing crashes. If the
 *       function succeeds within ten seconds, it still completes the job, unless another node is
 *       running it. After that it is interrupted.
 *   <li>A job has timed out. It will probably hang again, so such retries get only half of the
 *       concurrency that other jobs leave free, and at least one permit. Raise the timeout if the
 *       job just needs longer.
 *   <li>A worker is cancelled while a job runs. The job runs to its end. If it fails, it returns to
 *       the queue without using an attempt.
 *   <li>A worker cannot read a payload. The job uses no attempt, and stays in the queue until a
 *       worker can read it or you discard it. The log names the job.
 *   <li>A dead letter's retention comes from the job's last worker. A job that only HTTP clients or
 *       {@code Job.Take} have claimed has none, so drop it yourself.
 *   <li>Many attempts fail. Each queue logs up to five a minute, with their stack traces.
 * </ul>
 *
 * <p><b>The calendar.</b> Delays, due times, schedules and the waits of sagas follow the median of
 * the voters' wall clocks. One wrong clock among three therefore changes nothing, and time passes
 * while the cluster is down. Keep the clocks synchronized anyway:
 *
 * <ul>
 *   <li>If most clocks jump, the calendar follows within two minutes; in a cluster of one node,
 *       after ten minutes or at a restart. When you correct the clocks, a delay that began
 *       meanwhile ends late or early by the size of the error. The age from which a manual retry
 *       needs a confirmation is wrong by as much, and retries can start early. No tick of a
 *       schedule is repeated or suppressed.
 *   <li>If no majority of the clocks agrees when the cluster starts, schedules pause, and sagas and
 *       participants serve no requests. The log says so. Correct the clock, or start another voter.
 *       A job with a delay cannot be enqueued until the clocks agree.
 *   <li>If a starting node can read no other clock, its sagas follow its own after a minute. They
 *       do so at once if no other voter runs sagas or the coordination service.
 *   <li>If no voters are configured, sagas follow the median clock of the nodes that run them.
 *       After a full restart, the first node begins with its own clock.
 *   <li>If the calendar jumps, or the cluster is down, for more than a day, the retention of dead
 *       letters starts again. So you still have time to retry them.
 * </ul>
 */
package dev.troupe.coordination.jobs;
