package dev.troupe.transactions.typedsaga;

import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.transactions.saga.Facts;
import dev.troupe.transactions.saga.SagaSize;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.pattern.Patterns;

/** What a caller does about a value that not every node, or not every saga, can store. */
final class LargeValues {
  /** A node that has just started gets 10 s to learn its feature level. */
  private static final int MAX_POLLS = 100;

  private static final Duration POLL = Duration.ofMillis(100);

  private LargeValues() {}

  /**
   * Completes when the value may be sent, and fails with {@link UnavailableException} otherwise.
   * The caller must decide this, because a node of version 0.5 could not read the request.
   */
  static CompletionStage<Done> whenReadable(Resender actor, Facts value) {
    return whenReadable(actor, value, MAX_POLLS);
  }

  private static CompletionStage<Done> whenReadable(Resender actor, Facts value, int pollsLeft) {
    var problem = new SagaSize(actor.placement().hasLevel5(actor.target())).problemOfLevel(value);
    if (problem.isEmpty()) {
      return CompletableFuture.completedStage(Done.done());
    } else if (pollsLeft == 0) {
      return CompletableFuture.failedStage(
          new UnavailableException(
              "The value was not sent to %s: %s".formatted(actor.target(), problem.get())));
    }
    return Patterns.after(
        POLL, actor.placement().system(), () -> whenReadable(actor, value, pollsLeft - 1));
  }

  /** Returns the failure for a value that a shard has found too large for its saga. */
  static RejectedException tooLarge(String saga, String value) {
    return RejectedException.byTroupe(
        "%s would have more than %d bytes with %s: store a large value elsewhere, and pass its id"
            .formatted(saga, SagaSize.MAX_BYTES, value));
  }
}
