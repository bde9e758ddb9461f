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
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Batches this node's changes for one group. One batch is in flight at a time; changes that arrive
 * meanwhile form the next one, in order. Thread-safe.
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

  private final Group group;

  /** A larger change is sent alone. */
  private final int maxBytes;

  private final MonotonicClock clock;
  private final Duration timeout;
  private final Deque<Waiting> waiting = new ArrayDeque<>();
  private boolean isInFlight;

  /**
   * @param timeout a change fails if it could not be sent within this time
   */
  Batches(Group group, int maxBytes, MonotonicClock clock, Duration timeout) {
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
      group
          .propose(() -> changes(batch))
          .whenComplete((answers, failure) -> answered(batch, (Answers) answers, failure));
    }
  }

  private static Changes changes(List<Waiting> batch) {
    return new Changes(
        batch.stream().map(it -> it.isWithdrawn().getAsBoolean() ? NO_OP : it.change()).toList());
  }

  private synchronized List<Waiting> next() {
    var batch = new ArrayList<Waiting>();
    int bytes = 0;
    while (!isInFlight
        && !waiting.isEmpty()
        && batch.size() < MAX_CHANGES
        && (batch.isEmpty() || bytes + waiting.getFirst().change().length <= maxBytes)) {
      bytes += waiting.getFirst().change().length;
      batch.add(waiting.removeFirst());
    }
    isInFlight |= !batch.isEmpty();
    return batch;
  }

  private void answered(List<Waiting> batch, Answers answers, Throwable failure) {
    var expired = new ArrayList<Waiting>();
    synchronized (this) {
      isInFlight = false;
      long now = clock.nanos();
      while (!waiting.isEmpty() && waiting.getFirst().deadline() < now) {
        expired.add(waiting.removeFirst());
      }
    }
    send();
    for (int i = 0; i < batch.size(); i++) {
      if (failure == null) {
        batch.get(i).answer().complete(Journal.CODEC.message(answers.all().get(i)));
      } else {
        batch.get(i).answer().completeExceptionally(failure);
      }
    }
    expired.forEach(it -> it.answer().completeExceptionally(notSent()));
  }

  private IllegalStateException notSent() {
    return new IllegalStateException(
        "the request waited for %s behind others and was not sent: its group is overloaded or has no majority"
            .formatted(timeout));
  }
}
