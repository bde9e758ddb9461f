package dev.troupe.benchmarks.peers.jobs;

import dev.troupe.benchmarks.load.ChildJvm;
import dev.troupe.benchmarks.load.ClosedLoop;
import dev.troupe.benchmarks.load.Measured;
import dev.troupe.benchmarks.peers.ApplicationJvm;
import dev.troupe.benchmarks.peers.contest.Clients;
import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.coordination.extension.JobQueue;
import dev.troupe.coordination.jobs.Claims;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** One node of an application with {@code troupe.conf}, with a worker and its share of clients. */
public final class JobNode {

  static final String QUEUE = "mails";
  static final int CONCURRENCY = 64;
  private static final int FILL_BATCH = 500;

  /** The payload, of about 80 bytes. */
  public record Mail(String customer, String subject) {

    static Mail create() {
      return new Mail(UUID.randomUUID().toString(), "Your trial ends");
    }
  }

  private JobNode() {}

  /** The argument is the application's settings. */
  public static void main(String[] arguments) {
    var service = CoordinationService.get(ApplicationJvm.system(arguments[0]));
    var mails = service.jobQueue(QUEUE, Mail.class);
    mails.withConcurrency(CONCURRENCY).handle(job -> {});
    ClosedLoop.Client client = () -> mails.enqueue(Mail.create()).toCompletableFuture().get() > 0;
    Callable<Long> size =
        () -> service.ask(new Claims.GetUsage(QUEUE)).toCompletableFuture().get().jobs();
    var delayed = new AtomicInteger();
    ChildJvm.serve(
        words ->
            switch (words[0]) {
              case "delay" -> fill(mails, Integer.parseInt(words[1]));
              case "ignore" -> delayed.addAndGet(Integer.parseInt(words[1]));
              default -> serve(words, client, () -> size.call() - delayed.get());
            });
  }

  /** Executes a command of {@link Clients}. A run lasts until no job is due. */
  static Object serve(String[] words, ClosedLoop.Client enqueue, Callable<Long> due)
      throws Exception {
    long began = System.nanoTime();
    Object reply = Clients.serve(words, enqueue);
    if (!(reply instanceof Measured enqueued)) {
      return reply;
    }
    while (due.call() > 0) {
      Thread.sleep(50);
    }
    return Measured.of(List.of(enqueued), Duration.ofNanos(System.nanoTime() - began));
  }

  /** Enqueues jobs with idempotency keys, which are due at random times of a later month. */
  private static double fill(JobQueue<Mail> mails, int count) {
    for (int from = 0; from < count; from += FILL_BATCH) {
      CompletableFuture.allOf(
              IntStream.range(from, Math.min(count, from + FILL_BATCH))
                  .mapToObj(any -> Mail.create())
                  .map(it -> mails.withDelay(delayOf(it)).enqueue(it.customer(), it))
                  .map(CompletionStage::toCompletableFuture)
                  .toArray(CompletableFuture<?>[]::new))
          .join();
    }
    return count;
  }

  private static Duration delayOf(Mail mail) {
    long month = Duration.ofDays(30).toSeconds();
    return Duration.ofSeconds(month + Math.floorMod(mail.customer().hashCode(), month));
  }
}
