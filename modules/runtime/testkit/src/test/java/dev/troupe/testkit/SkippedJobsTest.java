package dev.troupe.testkit;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.coordination.extension.JobQueue;
import dev.troupe.core.extension.RetryPolicy;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TroupeExtension.class)
@Tag("slow")
class SkippedJobsTest {
  private final List<Integer> done = new CopyOnWriteArrayList<>();

  private static JobQueue<Integer> queue(TroupeTestKit troupe) {
    return CoordinationService.get(troupe.system()).jobQueue("mails", Integer.class);
  }

  private JobQueue<Integer> handled(TroupeTestKit troupe) {
    queue(troupe).handle(it -> done.add(it.payload()));
    return queue(troupe);
  }

  @Test
  void jobRunsInASkipOfExactlyItsDelay(TroupeTestKit troupe) {
    var mails = handled(troupe).withDelay(ofHours(1));
    for (int count = 1; count <= 10; count++) {
      troupe.await(mails.enqueue(count));
      troupe.skip(ofHours(1));
      assertThat(done).hasSize(count);
    }
  }

  @Test
  void skipDoesNotOvertakeAnEnqueue(TroupeTestKit troupe) {
    var mails = handled(troupe).withDelay(ofDays(1));
    for (int count = 1; count <= 20; count++) {
      mails.enqueue(count);
      troupe.skip(ofDays(2));
      assertThat(done).hasSize(count);
    }
  }

  @Test
  void cancelledWorkerDoesNotHideAnother(TroupeTestKit troupe) {
    var mails = handled(troupe);
    mails.handle(it -> done.add(it.payload())).cancel();
    troupe.await(mails.withDelay(ofHours(1)).enqueue(1));

    troupe.skip(ofDays(1));

    assertThat(done).containsExactly(1);
  }

  @Test
  void rateLimitRefillsInSkippedTime(TroupeTestKit troupe) {
    var limiter = CoordinationService.get(troupe.system()).rateLimiter("bank", 1);
    troupe.await(limiter.acquire());
    var mails = queue(troupe).withRetry(new RetryPolicy(2, ofMinutes(1), 2, ofHours(1), 0));
    mails.process(
        it -> limiter.call(() -> CompletableFuture.completedStage(done.add(it.payload()))));
    for (int day = 1; day <= 10; day++) {
      troupe.await(mails.withDelay(ofDays(day)).enqueue(day));
    }

    troupe.skip(ofDays(11));

    assertThat(done).hasSize(10);
  }
}
