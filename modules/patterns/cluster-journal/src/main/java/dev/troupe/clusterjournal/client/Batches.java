package dev.troupe.clusterjournal.client;

import dev.troupe.clusterjournal.protocol.Journal;
import dev.troupe.clusterjournal.protocol.Journal.AdvancePosition;
import dev.troupe.clusterjournal.protocol.Journal.Answers;
import dev.troupe.clusterjournal.protocol.Journal.Changes;
import dev.troupe.core.node.MonotonicClock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Batches this node's changes for one group. One batch is in flight at a time; changes that arrive
 * meanwhile form the next one, in order. Thread-safe.
 *
 * <p>Busy writers write again as soon as they have their replies. If the next batch left before
 * that, they would alternate in two batches of half the size. So it first lets their tasks on the
 * dispatcher run. That needs no timer, and takes microseconds if they have nothing to write.
 */
final class Batches {

  /** Replicates batches. */
  @FunctionalInterface
  interface Group {

    /**
     * @param batch evaluated again for each retry
     * @return the {@link Answers}
     */
    CompletionStage<Object> propose(Supplier<Changes> batch);
  }

  private record Waiting(
      byte[] change,
      BooleanSupplier isWithdrawn,
      long deadline,
      CompletableFuture<Object> answer) {}

  /** Bounds the framing of a batch, and the size of its reply. */
  private static final int MAX_CHANGES = 500;

  /** Replaces a withdrawn change, so that the replies to all attempts line up. */
  private static final byte[] NO_OP = Journal.CODEC.bytes(AdvancePosition.NO_OP);

  /**
   * A reply passes at most about this many tasks of the dispatcher until it has caused the next
   * write.
   */
  private static final int YIELDS = 16;

  private final Executor dispatcher;
  private final Group group;

  /** A larger change is sent alone. */
  private final int maxBytes;

  private final MonotonicClock clock;
  private final Duration timeout;
  private final Deque<Waiting> waiting = new ArrayDeque<>();
  private boolean isBusy;

  /**
   * @param timeout a change fails if it could not be sent within this time
   */
  Batches(Group group, int maxBytes, MonotonicClock clock, Duration timeout, Executor dispatcher) {
    this.dispatcher = dispatcher;
    this.group = group;
    this.maxBytes = maxBytes;
    this.clock = clock;
    this.timeout = timeout;
  }

  /**
   * Returns the group's reply to an encoded change.
   *
   * @param isWithdrawn once true, the change is no longer sent, and the reply may be {@link
   *     Journal.Done} although it was not applied
   */
  CompletionStage<Object> change(byte[] change, BooleanSupplier isWithdrawn) {
    long deadline = clock.nanos() + timeout.toNanos();
    var one = new Waiting(change, isWithdrawn, deadline, new CompletableFuture<>());
    synchronized (this) {
      waiting.addLast(one);
    }
    send();
    return one.answer();
  }

  private void send() {
    var batch = next();
    if (!batch.isEmpty()) {
      long sent = clock.nanos();
      group
          .propose(() -> changes(batch))
          .whenComplete((answers, failure) -> answered(batch, sent, (Answers) answers, failure));
    }
  }

  private static Changes changes(List<Waiting> batch) {
    return new Changes(
        batch.stream().map(it -> it.isWithdrawn().getAsBoolean() ? NO_OP : it.change()).toList());
  }

  private synchronized List<Waiting> next() {
    var batch = new ArrayList<Waiting>();
    int bytes = 0;
    while (!isBusy
        && !waiting.isEmpty()
        && batch.size() < MAX_CHANGES
        && (batch.isEmpty() || bytes + waiting.getFirst().change().length <= maxBytes)) {
      bytes += waiting.getFirst().change().length;
      batch.add(waiting.removeFirst());
    }
    isBusy |= !batch.isEmpty();
    return batch;
  }

  private void answered(List<Waiting> batch, long sent, Answers answers, Throwable failure) {
    long now = clock.nanos();
    int writers;
    var expired = new ArrayList<Waiting>();
    synchronized (this) {
      while (!waiting.isEmpty() && waiting.getFirst().deadline() < now) {
        expired.add(waiting.removeFirst());
      }
      writers = batch.size() + waiting.size();
    }
    gather(writers, failure == null && writers > 1 ? YIELDS : 0, now + (now - sent));
    for (int i = 0; i < batch.size(); i++) {
      if (failure == null) {
        batch.get(i).answer().complete(Journal.CODEC.message(answers.all().get(i)));
      } else {
        batch.get(i).answer().completeExceptionally(failure);
      }
    }
    expired.forEach(it -> it.answer().completeExceptionally(notSent()));
  }

  /**
   * Sends the next batch once all writers are in it, or the yields are used up.
   *
   * @param deadline limits the wait to one round trip, in case the dispatcher has slow tasks
   */
  private void gather(int writers, int yields, long deadline) {
    boolean waits;
    synchronized (this) {
      waits =
          yields > 0
              && waiting.size() < Math.min(writers, MAX_CHANGES)
              && clock.nanos() <= deadline;
      isBusy = waits;
    }
    if (waits) {
      dispatcher.execute(() -> gather(writers, yields - 1, deadline));
    } else {
      send();
    }
  }

  private IllegalStateException notSent() {
    return new IllegalStateException(
        "the request waited for %s behind others and was not sent: its group is overloaded or has no majority"
            .formatted(timeout));
  }
}
