package dev.troupe.coordination.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.state.Outcome.Answered;
import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.coordination.jobs.Job;
import dev.troupe.coordination.jobs.Worker;
import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.extension.DeadLetters;
import dev.troupe.core.extension.RejectedException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Each order enqueues a payout with a key, and then fails at a partner. A release that adds a field
 * to the payout is deployed and reverted meanwhile. Ten days later an operator retries the dead
 * letters. The queue of payouts has no worker, so it is the ledger: it must have each order once.
 */
final class LateRetryWorkload implements Workload {
  record Payout(String order, long cents) {}

  record PayoutWithNote(String order, long cents, Optional<String> note) {}

  private static final String ORDERS = "orders";
  private static final String PAYOUTS = "payouts";
  private static final int KEY_DAYS = 18;

  private final Cluster cluster;
  private final MedianClock clock;
  private final Set<String> accepted = new TreeSet<>();
  private final Set<String> settled = new TreeSet<>();
  private final Set<String> paidByNewRelease = new TreeSet<>();
  private boolean isPartnerDown = true;
  private int steps;

  LateRetryWorkload(Cluster cluster, MedianClock clock) {
    this.clock = clock;
    this.cluster = cluster;
    cluster.deploy(
        Cluster.VOTERS,
        host -> Worker.create(host.coordination(), ORDERS, job -> settle(host, job.payload())));
  }

  private static CoordinationService service(Cluster.Host host) {
    return CoordinationService.get(host.coordination().system());
  }

  private CompletionStage<?> settle(Cluster.Host host, String order) {
    return pay(service(host), order)
        .thenRun(
            () -> {
              if (isPartnerDown) {
                throw new IllegalStateException("the partner is down");
              }
              settled.add(order);
            });
  }

  private CompletionStage<?> pay(CoordinationService service, String order) {
    boolean isNewRelease = steps >= 8 && steps < 30;
    if (isNewRelease) {
      return service
          .jobQueue(PAYOUTS, PayoutWithNote.class)
          .enqueue(order, new PayoutWithNote(order, 100, Optional.of("gift")))
          .thenRun(() -> paidByNewRelease.add(order));
    } else if (paidByNewRelease.contains(order)) {
      cluster.simulation().reached("retry-after-a-reverted-release");
    }
    return service.jobQueue(PAYOUTS, Payout.class).enqueue(order, new Payout(order, 100));
  }

  @Override
  public void step() {
    if (steps++ % 5 == 0) {
      String order = "order " + steps;
      cluster.send(
          cluster.anyNode(),
          new Job.Enqueue(ORDERS, order, 5, 0, 3),
          outcome -> {
            if (outcome instanceof Answered) {
              accepted.add(order);
            }
          });
    }
  }

  @Override
  public void verify(Duration timeout) {
    List<Job.Details> dead = awaitOnlyDeadLetters(timeout);
    cluster.simulation().skip(Duration.ofDays(10));
    isPartnerDown = false;
    var operator = new CompletableFuture<Cluster.Host>();
    var retried =
        operator.thenCompose(
            it -> retryAll(service(it).jobQueue(ORDERS, String.class).deadLetterQueue()));
    cluster.on(Cluster.CLIENT, operator::complete);
    cluster.simulation().eventually(timeout, "the operator has a reply", retried::isDone);

    assertThat(retried).isCompletedWithValue(dead.size());
    assertThat(awaitOnlyDeadLetters(timeout)).as("orders that failed again").isEmpty();
    if (!dead.isEmpty()) {
      cluster.simulation().reached("retry-after-ten-days");
    }
  }

  /** A job that began while most clocks were far behind looks older than its keys. */
  private CompletionStage<Integer> retryAll(DeadLetters letters) {
    return letters
        .retryAll()
        .exceptionallyCompose(
            failure -> {
              if (Callbacks.cause(failure) instanceof RejectedException it
                  && it.needsConfirmation()
                  && clock.maxBehind().toDays() >= KEY_DAYS) {
                cluster.simulation().reached("aged-by-a-wrong-calendar");
                return letters.confirmed().retryAll();
              }
              return CompletableFuture.failedStage(failure);
            });
  }

  /** A worker whose member was cut off asks again after a minute. */
  private List<Job.Details> awaitOnlyDeadLetters(Duration timeout) {
    return cluster
        .eventually(
            timeout.multipliedBy(2),
            "no order is being attempted",
            new Job.Browse(ORDERS, false, 0, 100),
            page -> page.jobs().stream().allMatch(job -> job.state().equals("dead")))
        .jobs();
  }

  @Override
  public void verifyDurable() {
    assertThat(settled).as("settled orders").containsAll(accepted);
    assertThat(cluster.reply(new Job.Browse(PAYOUTS, false, 0, 100)).jobs())
        .as("the ledger of payouts")
        .map(job -> job.payload().replaceFirst(".*(order \\d+).*", "$1"))
        .containsExactlyInAnyOrderElementsOf(settled);
  }
}
