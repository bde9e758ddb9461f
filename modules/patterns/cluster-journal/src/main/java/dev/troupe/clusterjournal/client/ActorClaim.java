package dev.troupe.clusterjournal.client;

import dev.troupe.clusterjournal.client.Routes.Answered;
import dev.troupe.clusterjournal.protocol.Journal.Change;
import dev.troupe.clusterjournal.protocol.Journal.Claim;
import dev.troupe.clusterjournal.protocol.Journal.Claimed;
import dev.troupe.clusterjournal.protocol.Journal.DeleteEvents;
import dev.troupe.clusterjournal.protocol.Journal.DeleteSnapshots;
import dev.troupe.clusterjournal.protocol.Journal.Found;
import dev.troupe.clusterjournal.protocol.Journal.Range;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.apiguardian.api.API;

/**
 * One actor's claim on one persistence id. Requests are sent in the order in which they were
 * submitted. An actor that restarts claims the id again, but only after its earlier requests have
 * completed, so its recovery sees their outcome. Thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class ActorClaim {

  /** Replicates claims. */
  @FunctionalInterface
  public interface Groups {

    /**
     * @param isWithdrawn once true, the claim must not be sent again: it would fence a successor
     */
    CompletionStage<Grant> claim(String id, BooleanSupplier isWithdrawn);
  }

  /**
   * @param writer identifies this claim in the actor's changes
   * @param group the group that granted it
   */
  public record Grant(long writer, int group, Claimed claimed) {

    /** A withdrawn claim gets an empty grant: only its stopped actor would receive it. */
    public static Grant of(Claim claim, Answered reply) {
      var claimed = reply.answer() instanceof Claimed it ? it : new Claimed(0, Found.NONE, 0, 0);
      return new Grant(claim.writerWith(claimed.token()), reply.share().group(), claimed);
    }

    /**
     * Below feature level 2, the log index is the token. An id moves only to groups with higher
     * numbers, whose logs start again.
     */
    long token() {
      return claimed.token() != 0 ? claimed.token() : (long) group << INDEX_BITS | claimed.index();
    }
  }

  private static final CompletableFuture<Void> NOTHING = CompletableFuture.completedFuture(null);

  /** Keeps the tokens of 1,024 groups below {@code Journal.FIRST_TOKEN}. */
  private static final int INDEX_BITS = 40;

  private final String id;
  private final Groups groups;
  private volatile CompletableFuture<Grant> grant = new CompletableFuture<>();
  private volatile boolean hasActorStopped;
  private CompletableFuture<Void> allSent = NOTHING;
  private CompletableFuture<Void> allCompleted;
  private CompletableFuture<?> lastWrite = NOTHING;

  /** Whether the claim was made to load a snapshot, and nothing was submitted since. */
  private boolean isFresh;

  // The highest sequence numbers submitted since the claim
  private long highestEvent;
  private long highestSnapshot;

  /**
   * @param predecessors completes when the id may be claimed
   */
  public ActorClaim(String id, Groups groups, CompletableFuture<Void> predecessors) {
    this.allCompleted = predecessors;
    this.id = id;
    this.groups = groups;
  }

  public String id() {
    return id;
  }

  public synchronized CompletionStage<Claimed> beforeSnapshot() {
    acquire();
    isFresh = true;
    return grant.thenApply(Grant::claimed);
  }

  /** A recovery loads a snapshot and then events; one claim serves both. */
  public synchronized CompletionStage<Claimed> beforeEvents() {
    if (!isFresh) {
      acquire();
    }
    isFresh = false;
    return grant.thenApply(Grant::claimed);
  }

  private void acquire() {
    highestEvent = 0;
    highestSnapshot = 0;
    lastWrite = NOTHING;
    grant = allCompleted.thenCompose(any -> groups.claim(id, () -> hasActorStopped));
    allCompleted = completion(grant);
  }

  /**
   * Sends events up to this sequence number, as the claim's writer. A restarted classic actor can
   * have two batches in flight, since it mistakes a reply to its predecessor for its own. The
   * second then waits for the first and fails with it, which keeps replies in order and leaves no
   * gap.
   */
  public synchronized <R> CompletionStage<R> write(
      long last, LongFunction<CompletionStage<R>> request) {
    highestEvent = Math.max(highestEvent, last);
    CompletableFuture<?> previous = lastWrite.isDone() ? NOTHING : lastWrite;
    allSent = allSent.thenCompose(any -> completion(previous));
    CompletionStage<R> result =
        submit(it -> previous.thenCompose(any -> request.apply(it.writer())));
    lastWrite = result.toCompletableFuture();
    return result;
  }

  /** Sends the snapshot of this sequence number, as the claim's writer. */
  public synchronized <R> CompletionStage<R> save(
      long number, LongFunction<CompletionStage<R>> request) {
    highestSnapshot = Math.max(highestSnapshot, number);
    return submit(it -> request.apply(it.writer()));
  }

  /**
   * Sends a deletion of events. Its bound is lowered to the newest event so far, because a retry of
   * "up to {@code Long.MAX_VALUE}" would also delete events that were acknowledged in between.
   */
  public synchronized <R> CompletionStage<R> deleteEvents(
      long upTo, Function<Change, CompletionStage<R>> request) {
    long submitted = highestEvent;
    return submit(
        it -> {
          long newest = Math.max(submitted, it.claimed().highest());
          return request.apply(new DeleteEvents(id, it.writer(), Math.min(upTo, newest)));
        });
  }

  /** Sends a deletion of snapshots, bounded as in {@link #deleteEvents}. */
  public synchronized <R> CompletionStage<R> deleteSnapshots(
      Range range, Function<Change, CompletionStage<R>> request) {
    long submitted = highestSnapshot;
    return submit(
        it -> {
          long newest = Math.max(submitted, it.claimed().newest().snapshot().number());
          return request.apply(new DeleteSnapshots(id, it.writer(), range.upTo(newest)));
        });
  }

  private <R> CompletionStage<R> submit(Function<Grant, CompletionStage<R>> request) {
    isFresh = false;
    CompletableFuture<Grant> current = grant;
    var sent = allSent.thenCompose(any -> current).thenApply(request);
    var result = sent.thenCompose(reply -> reply);
    allSent = completion(sent);
    allCompleted = CompletableFuture.allOf(allCompleted, completion(result));
    return result;
  }

  private static CompletableFuture<Void> completion(CompletableFuture<?> stage) {
    return stage.handle((result, failure) -> null);
  }

  /** Completes once all requests that were submitted so far have an outcome. */
  synchronized CompletableFuture<Void> completed() {
    return allCompleted;
  }

  void actorStopped() {
    hasActorStopped = true;
  }

  /**
   * Returns a number that is higher than that of every earlier claim of the id, once this one is
   * granted.
   */
  public Optional<Long> fencingToken() {
    return granted().filter(it -> it.claimed().index() > 0).map(Grant::token);
  }

  /** Returns the log index at which this group granted the claim, or 0 if that is not known. */
  public long index(int group) {
    return granted().filter(it -> it.group() == group).map(it -> it.claimed().index()).orElse(0L);
  }

  private Optional<Grant> granted() {
    return Optional.of(grant)
        .filter(it -> it.state() == Future.State.SUCCESS)
        .map(Future::resultNow);
  }
}
