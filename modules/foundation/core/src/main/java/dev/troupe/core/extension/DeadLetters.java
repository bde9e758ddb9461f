package dev.troupe.core.extension;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apiguardian.api.API;

/**
 * The jobs, sagas, outbox messages or view events that their {@link RetryPolicy} no longer retries.
 * A job queue, a saga definition, an outbox and a view each return theirs from {@code
 * deadLetterQueue()}. Thread-safe. Each stage has a timeout, and fails with a {@link
 * TroupeException}.
 *
 * <p>An old item needs a {@linkplain #confirmed confirmation} to be retried, because the
 * idempotency keys of its earlier attempts may have expired. A job's age counts from its very first
 * attempt, even after a redrive. A step's age counts from the end of the steps before it, and an
 * outbox message's from its event. If you have set a shorter TTL for one kind of key, that TTL is
 * the limit, but at least 48 hours. The messages {@code Job.Revive} and {@code Saga.Resume} of the
 * actor protocols ask for no confirmation.
 */
@API(status = API.Status.STABLE)
public interface DeadLetters {
  /**
   * One dead letter.
   *
   * @param id identifies it in {@link #retry} and {@link #drop}
   * @param payload the item as text, which may be truncated, or empty if it is not available
   * @param reason the last failure, with its causes
   * @param attempts the number of failed attempts
   */
  record Entry(String id, String payload, String reason, int attempts) {}

  /** Returns the first dead letters in a stable order, at most {@code max} of them. */
  CompletionStage<List<Entry>> list(int max);

  /**
   * Returns the next page of {@link #list}.
   *
   * @param id that of the last entry of the previous page
   * @return may fail with {@link RejectedException} if that entry is gone
   */
  default CompletionStage<List<Entry>> listAfter(String id, int max) {
    return list(Integer.MAX_VALUE)
        .thenApply(
            all -> {
              var rest = all.stream().dropWhile(it -> !it.id().equals(id)).toList();
              if (rest.isEmpty()) {
                throw RejectedException.byTroupe(
                    "'%s' is no dead letter any more: list them from the beginning".formatted(id));
              }
              return rest.stream().skip(1).limit(max).toList();
            });
  }

  /**
   * Redrives a dead letter with all its attempts. Returns false if there is none with this id.
   * Fails with {@link RejectedException} if the idempotency keys of its earlier attempts may have
   * expired; see {@link #confirmed}.
   */
  CompletionStage<Boolean> retry(String id);

  /**
   * Redrives all dead letters, each at most once, and returns their number. If {@link #retry} would
   * reject one of them, it fails likewise and redrives none.
   */
  CompletionStage<Integer> retryAll();

  /**
   * Returns a view that also retries items older than {@code troupe.idempotency-ttl}. Their calls
   * of {@code start}, {@code perform}, {@code enqueue} and {@code submit} can then take effect
   * again.
   */
  default DeadLetters confirmed() {
    return this;
  }

  /**
   * Gives up a dead letter: deletes the job or message, abandons the saga, or skips the event.
   * Items that wait behind it continue. Returns false if there is none with this id.
   */
  CompletionStage<Boolean> drop(String id);

  /** Returns the time after which a dead letter is dropped automatically; empty for never. */
  Optional<Duration> retention();
}
