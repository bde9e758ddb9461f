package dev.troupe.benchmarks.peers.jobs;

import dev.troupe.benchmarks.load.ChildJvm;
import dev.troupe.benchmarks.load.ClosedLoop;
import dev.troupe.benchmarks.peers.ApplicationJvm;
import dev.troupe.benchmarks.results.Usage;
import dev.troupe.coordination.Coordination;
import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.coordination.extension.JobQueue;
import dev.troupe.coordination.jobs.Claims;
import java.time.Duration;
import java.util.Collections;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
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
    ChildJvm.serve(
        words ->
            switch (words[0]) {
              case "start" -> {
                Coordination.of(service.protocol().system()).toCompletableFuture().get();
                yield size.call();
              }
              case "delay" -> fill(mails, Integer.parseInt(words[1]));
              case "heap" -> Usage.heapBytes() / 1e6;
              default -> serve(words, client, size);
            });
  }

  /** Executes the commands that both systems have. */
  static double serve(String[] words, ClosedLoop.Client enqueue, Callable<Long> size)
      throws Exception {
    if (words[0].equals("enqueue")) {
      var clients = Collections.nCopies(Integer.parseInt(words[1]), enqueue);
      var time = Duration.ofSeconds(Long.parseLong(words[2]));
      return ClosedLoop.run(clients, time).requireNoFailures().count();
    }
    long remaining = Long.parseLong(words[1]);
    while (size.call() > remaining) {
      Thread.sleep(50);
    }
    return remaining;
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
