package com.example.guides.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.shop.Mailer;
import com.example.shop.Order;
import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.core.extension.DeadLetters;
import dev.troupe.core.extension.RetryPolicy;
import dev.troupe.testkit.TroupeExtension;
import dev.troupe.testkit.TroupeTestKit;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TroupeExtension.class)
class JobsTest {

  private final Order order = new Order("o1", "ada", "anvil", 3);
  private final List<String> sent = new CopyOnWriteArrayList<>();
  private final Mailer mailer = (id, text) -> sent.add(id);

  @Test
  void repeatedRequestSendsOneReceipt(TroupeTestKit troupe) {
    var sent = new CopyOnWriteArrayList<String>();
    var receipts = new Receipts(troupe.system());
    receipts.startWorker((id, text) -> sent.add(id));
    var order = new Order("o1", "ada", "anvil", 3);

    troupe.await(receipts.request(order));
    troupe.await(receipts.request(order));
    troupe.skip(Duration.ZERO); // waits for the jobs that are due

    assertThat(sent).containsExactly("receipt-o1");
  }

  @Test
  void delayedJobRunsWhenDueUnlessDiscarded(TroupeTestKit troupe) {
    var system = troupe.system();
    var reviews = CoordinationService.get(system).jobQueue("reviews", Order.class);
    var stored = reviews.withDelay(Duration.ofDays(7)).enqueue(order.id(), order);
    reviews.handle(job -> mailer.send(job.payload().id(), "How is it?"));
    troupe.await(stored);
    var returned = new Order("o2", "ada", "rope", 1);
    long id = troupe.await(reviews.withDelay(Duration.ofDays(7)).enqueue(returned));
    assertThat(troupe.await(reviews.discard(id))).isTrue();

    troupe.skip(Duration.ofDays(6));
    assertThat(sent).isEmpty();
    troupe.skip(Duration.ofDays(2));
    assertThat(sent).containsExactly("o1");
  }

  @Test
  void jobIsDeadLetteredAfterItsAttemptsAndCanBeRetried(TroupeTestKit troupe) {
    var system = troupe.system();
    var policy =
        RetryPolicy.DEFAULT
            .withMaxAttempts(10)
            .withDelays(Duration.ofSeconds(5), Duration.ofMinutes(10));
    var queue = CoordinationService.get(system).jobQueue("offers", Order.class).withRetry(policy);
    var isDown = new AtomicBoolean(true);
    queue.handle(
        job -> {
          if (isDown.get()) {
            throw new IllegalStateException("the mail server is down");
          }
          mailer.send(job.payload().id(), "An offer");
        });
    troupe.await(queue.enqueue(order));

    troupe.skip(Duration.ofHours(1));
    assertThat(troupe.await(queue.deadLetterQueue().list(10)))
        .extracting(DeadLetters.Entry::attempts)
        .containsExactly(10);

    isDown.set(false);
    troupe.await(queue.deadLetterQueue().retryAll());
    troupe.skip(Duration.ZERO);
    assertThat(sent).containsExactly("o1");
  }

  @Test
  void scheduleEnqueuesOneJobPerNight(TroupeTestKit troupe) {
    var system = troupe.system();
    var berlin = ZoneId.of("Europe/Berlin");
    var reports = CoordinationService.get(system).jobQueue("reports", LocalDate.class);
    reports.schedule("nightly", "30 2 * * *", berlin, tick -> LocalDate.ofInstant(tick, berlin));
    reports.handle(job -> mailer.send("report-" + job.payload(), "The nightly report"));

    LocalDate day = LocalDate.ofInstant(troupe.now(), berlin).plusDays(2);
    Instant noon = day.atTime(12, 0).atZone(berlin).toInstant();
    troupe.skip(Duration.between(troupe.now(), noon));

    assertThat(sent).endsWith("report-" + day.minusDays(1), "report-" + day);
  }
}
