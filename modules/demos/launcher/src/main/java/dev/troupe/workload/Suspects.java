package dev.troupe.workload;

import dev.troupe.workload.Subject.OnEntity;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds the values in arguments that behave like the ids of stuck entities: they have failed in two
 * turns after the faults, and have not been answered since. Among many entities, a {@link Streak}
 * may not choose them. An unlisted value may never be used again, so its failures do not count
 * during a failover.
 */
final class Suspects {
  /**
   * A failover outlasts its fault. It is over when an operation answers this many calls in a row.
   */
  private static final int ENOUGH = 20;

  /** By operation, its answers in a row since the last fault. A count stops at {@link #ENOUGH}. */
  private final Map<String, Integer> answers = new TreeMap<>();

  /** By value, its calls that have failed since the last one that was answered. */
  private final SequencedMap<OnEntity, List<Call<?, ?>>> failures = new LinkedHashMap<>();

  private final Set<String> entities;
  private final Instant lastFault;

  /**
   * @param earlier all calls so far
   * @param entities the ids of the audit's fixed list, as JSON
   * @param lastFault when a fault last began or ended
   */
  Suspects(List<Call<?, ?>> earlier, Set<String> entities, Instant lastFault) {
    this.entities = entities;
    this.lastFault = lastFault;
    // A timeout ends late. Unsorted, the calls of a failover could look like answers in a row.
    earlier.stream()
        .filter(it -> !it.start().isBefore(lastFault))
        .sorted(Comparator.comparing(Call::start))
        .forEachOrdered(this::ended);
  }

  void ended(Call<?, ?> call) {
    String operation = call.operation.name();
    int inARow = answers.getOrDefault(operation, 0);
    boolean isAnswered =
        call.outcome() != Call.Outcome.UNKNOWN && call.reply.kind() != Reply.Kind.NOT_SENT;
    boolean hasRecovered = inARow >= ENOUGH;
    if (!hasRecovered) {
      answers.put(operation, isAnswered ? inARow + 1 : 0);
    }
    if (isAnswered) {
      OnEntity.candidates(call).forEach(failures::remove);
    } else if (call.outcome() == Call.Outcome.UNKNOWN) {
      OnEntity.candidates(call)
          .filter(it -> hasRecovered || entities.contains(it.entity()))
          .forEach(it -> failures.computeIfAbsent(it, _ -> new ArrayList<>()).add(call));
    }
  }

  /** Describes a value that has yet to be answered again, if there is one. */
  Optional<String> shortfall() {
    return failures.entrySet().stream()
        .filter(it -> it.getValue().stream().map(call -> call.turn).distinct().count() >= 2)
        .findFirst()
        .map(it -> describe(it.getKey(), it.getValue()));
  }

  private String describe(OnEntity value, List<Call<?, ?>> failed) {
    long seconds = Duration.between(lastFault, failed.getLast().start()).toSeconds();
    return "%s failed in its last %d calls; the last, after %d s without faults, %s. Look for a stuck entity. If it should be refused, return the refusal as its result. If the clients seldom choose it, raise the script's settle"
        .formatted(value, failed.size(), seconds, failed.getLast());
  }
}
