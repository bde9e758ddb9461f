package dev.troupe.workload;

import dev.troupe.workload.Subject.OnEntity;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/**
 * Finds the values in arguments that behave like the ids of stuck entities. A fault makes many
 * calls fail together, so it does not explain a lone failure. A value that has had lone failures in
 * two turns must be answered again. Among many entities, a {@link Streak} may not choose it.
 */
final class Suspects {
  /** A failure is lone if no other turn has one within this many calls before or after it. */
  private static final int DISTANCE = 20;

  /** The last calls that have ended, up to {@link #DISTANCE} of them. */
  private final List<Call<?, ?>> latest = new ArrayList<>();

  /** The turns whose failures are not lone. */
  private final Set<Integer> explained = new HashSet<>();

  /** By value, its calls that have failed since the last one that was answered. */
  private final SequencedMap<OnEntity, List<Call<?, ?>>> failures = new LinkedHashMap<>();

  Suspects(List<Call<?, ?>> earlier) {
    earlier.forEach(this::ended);
  }

  void ended(Call<?, ?> call) {
    for (Call<?, ?> other : latest) {
      if (other.turn != call.turn && !isAnswered(other) && !isAnswered(call)) {
        explained.addAll(List.of(other.turn, call.turn));
      }
    }
    latest.add(call);
    if (latest.size() > DISTANCE) {
      latest.removeFirst();
    }
    for (OnEntity value : OnEntity.candidates(call).toList()) {
      if (isAnswered(call)) {
        failures.remove(value);
      } else if (call.outcome() == Call.Outcome.UNKNOWN) {
        failures.computeIfAbsent(value, _ -> new ArrayList<>()).add(call);
      }
    }
  }

  private static boolean isAnswered(Call<?, ?> call) {
    return call.outcome() != Call.Outcome.UNKNOWN && call.reply.kind() != Reply.Kind.NOT_SENT;
  }

  private boolean hasTwoLoneFailures(List<Call<?, ?>> calls) {
    return calls.stream()
            .map(it -> it.turn)
            .filter(it -> !explained.contains(it))
            .distinct()
            .count()
        >= 2;
  }

  /** Describes a value that has yet to be answered again, if there is one. */
  Optional<String> shortfall() {
    return failures.entrySet().stream()
        .filter(it -> hasTwoLoneFailures(it.getValue()))
        .findFirst()
        .map(
            it ->
                "%s failed in its last %d calls, while other calls were answered; the last, %s. Look for a stuck entity. If it should be refused, return the refusal as its result. If the clients seldom choose it, raise the script's settle"
                    .formatted(it.getKey(), it.getValue().size(), it.getValue().getLast()));
  }
}
