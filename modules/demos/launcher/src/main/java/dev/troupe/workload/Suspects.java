package dev.troupe.workload;

import dev.troupe.workload.Subject.OnEntity;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;

/**
 * The values in arguments that behave like the ids of stuck entities: their calls have failed in
 * turns that lie far apart, and none has been answered since. Among many entities, a {@link Streak}
 * may not choose such a one.
 */
final class Suspects {
  /** An id that the clients make up is used for fewer turns, and then never again. */
  private static final int MIN_TURNS_APART = 20;

  /** By value, its calls that have failed since the last one that was answered. */
  private final SequencedMap<OnEntity, List<Call<?, ?>>> failures = new LinkedHashMap<>();

  private final int lastEarlierTurn;

  /**
   * @param earlier the calls before the further turns
   */
  Suspects(List<Call<?, ?>> earlier) {
    earlier.forEach(this::ended);
    lastEarlierTurn = earlier.stream().mapToInt(it -> it.turn).max().orElse(0);
  }

  void ended(Call<?, ?> call) {
    for (OnEntity value : OnEntity.candidates(call).toList()) {
      if (call.outcome() == Call.Outcome.UNKNOWN) {
        failures.computeIfAbsent(value, _ -> new ArrayList<>()).add(call);
      } else if (call.reply.kind() != Reply.Kind.NOT_SENT) {
        failures.remove(value);
      }
    }
  }

  private Stream<OnEntity> all() {
    return failures.keySet().stream()
        .filter(it -> last(it).turn - failures(it).getFirst().turn >= MIN_TURNS_APART);
  }

  private List<Call<?, ?>> failures(OnEntity value) {
    return failures.getOrDefault(value, List.of());
  }

  private Call<?, ?> last(OnEntity value) {
    return failures(value).getLast();
  }

  boolean exist() {
    return all().findAny().isPresent();
  }

  /** Describes one that has failed in a further turn, which no fault explains. */
  Optional<String> shortfall() {
    return all()
        .filter(it -> last(it).turn > lastEarlierTurn)
        .findFirst()
        .map(
            it ->
                "%s has not been answered since its last %d calls failed; the last, %s. Look for a stuck entity. If it should be refused, return the refusal as its result. If the clients seldom choose it, raise the script's settle"
                    .formatted(it, failures(it).size(), last(it)));
  }

  /** Returns a line for the report, if faults may explain the failures of all that remain. */
  Optional<String> summary() {
    List<OnEntity> all = all().toList();
    if (all.isEmpty() || shortfall().isPresent()) {
      return Optional.empty();
    }
    String others = all.size() == 1 ? "" : ", and %d more".formatted(all.size() - 1);
    return Optional.of("Failed repeatedly, and not called again: " + all.getFirst() + others);
  }
}
