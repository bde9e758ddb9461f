package dev.troupe.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.state.Step;
import dev.troupe.coordination.jobs.Job;
import dev.troupe.coordination.lease.Lease;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** However a job's last attempt ends, the step reports the dead letter once. */
class DeadLetterEventTest {

  private long lease;

  private Step<CoordinationState> taken(int attempts, long leaseMillis, long claimMillis) {
    var second = Duration.ofSeconds(1);
    var granted =
        CoordinationState.empty(new CoordinationSettings(200, 20, second, second))
            .apply(new Lease.Grant("worker", leaseMillis), 1);
    lease = ((Lease.Granted) granted.reply()).lease();
    return granted
        .state()
        .apply(new Job.Enqueue("mails", "ada", 5, 0, attempts), 1)
        .state()
        .apply(new Job.Take("mails", lease, claimMillis), 1);
  }

  private static Step<CoordinationState> fail(Step<CoordinationState> taken) {
    return taken.state().apply(new Job.Fail(1, ((Job.Taken) taken.reply()).token(), "down", 0), 2);
  }

  private static void assertDeadLetter(Step<CoordinationState> step, String reason) {
    assertThat(step.events())
        .containsExactly(
            new Step.Event(
                "job-dead-lettered", List.of("job", 1L, "queue", "mails", "reason", reason)));
  }

  @Test
  void onlyTheLastFailureIsReported() {
    assertThat(fail(taken(2, 9_000, 9_000)).events()).isEmpty();
    assertDeadLetter(fail(taken(1, 9_000, 9_000)), "down");
  }

  @Test
  void expiredClaimIsReported() {
    assertDeadLetter(taken(1, 9_000, 1_000).state().pass(5_000), "its worker took too long");
  }

  @Test
  void expiredOrRevokedLeaseIsReported() {
    var state = taken(1, 1_000, 9_000).state();

    assertDeadLetter(state.pass(5_000), "its worker is gone");
    assertDeadLetter(state.apply(new Lease.Revoke(lease), 2), "its worker is gone");
  }
}
