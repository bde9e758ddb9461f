package dev.troupe.transactions.saga;

import dev.troupe.core.idempotent.RequestKey;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.UUID;

/**
 * Notices that a loop counts a signal without an id although it has had an equal one, which may be
 * a repeated webhook. That is only a reason for a warning, so nothing is stored for it: after a
 * restart of the shard, only the value of a saga's previous round is known.
 */
final class EqualSignals {
  private static final int MAX_REMEMBERED = 1000;

  /** Hashes of the latest signals without an id, each with its saga and wait. */
  private final SequencedSet<UUID> latest = new LinkedHashSet<>();

  /**
   * Remembers an accepted signal, and returns whether its wait has had an equal value.
   *
   * @param saga as it was before the signal
   */
  boolean add(Progress saga, Intervention.Signal signal) {
    if (!signal.withoutId() || !Rounds.isRepeated(saga.stepNames(), signal.step())) {
      return false;
    }
    Optional<String> json = Signals.jsonOf(signal.value());
    UUID hash = hash(signal.id(), signal.step(), json.orElse(""));
    boolean isKnown = latest.contains(hash);
    latest.addLast(hash);
    if (latest.size() > MAX_REMEMBERED) {
      latest.removeFirst();
    }
    return isKnown
        || Rounds.previousResult(saga, signal.step())
            .map(Signals::jsonOf)
            .equals(Optional.of(json));
  }

  private static UUID hash(RequestKey saga, String wait, String json) {
    return UUID.nameUUIDFromBytes(
        String.join("\n", saga.toString(), wait, json).getBytes(StandardCharsets.UTF_8));
  }
}
