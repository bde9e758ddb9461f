package dev.troupe.coordination;

import dev.troupe.consensus.replicatedlog.ReplicatedLog.Propose;
import dev.troupe.coordination.jobs.Claims.ClaimMany;
import dev.troupe.coordination.jobs.JobStore;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;

/**
 * The claims that the leader has appended but not yet applied. All idle workers learn of a new job
 * at once, and this keeps the claims of all but the first out of the log.
 */
final class OpenClaims {

  /** A claim that was never appended, as under overload, stops counting after this time. */
  private static final long TIMEOUT_NANOS = Duration.ofSeconds(1).toNanos();

  /** Longer than a client retries. */
  private static final long MEMORY_NANOS = Duration.ofSeconds(30).toNanos();

  private record Open(Propose request, ClaimMany claim, long since) {}

  private final Deque<Open> open = new ArrayDeque<>();

  /** Returns whether the claim may get a job, and then counts it. */
  boolean admits(Propose request, ClaimMany claim, JobStore jobs, long now) {
    while (!open.isEmpty() && now - open.getFirst().since >= MEMORY_NANOS) {
      open.removeFirst();
    }
    String queue = claim.claim().take().queue();
    long left = jobs.ready(queue, claim.claim().lanes());
    for (Open it : open) {
      if (it.request.session() == request.session() && it.request.id() == request.id()) {
        return true; // A retry must get the jobs of its first attempt.
      } else if (now - it.since < TIMEOUT_NANOS && it.claim.claim().take().queue().equals(queue)) {
        left -= it.claim.max();
      }
    }
    if (left > 0) {
      open.add(new Open(request, claim, now));
    }
    return left > 0;
  }

  boolean isEmpty() {
    return open.isEmpty();
  }

  void applied(byte[] command) {
    for (var all = open.iterator(); all.hasNext(); ) {
      if (Arrays.equals(all.next().request.command().array(), command)) {
        all.remove();
        return;
      }
    }
  }
}
