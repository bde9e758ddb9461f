package dev.troupe.workload;

import dev.troupe.workload.Subject.OnEntity;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Finds the values in arguments that behave like the ids of stuck entities: they have failed in two
 * turns after the application had recovered, and have not been answered since. Among many entities,
 * a {@link Streak} may not choose them.
 */
final class Suspects {
  /** A failover outlasts its fault. It is over when no call has failed for this long. */
  private static final Duration CALM = Duration.ofSeconds(5);

  /** By value, its calls that have failed since the last one that was answered. */
  private final SequencedMap<OnEntity, List<Call<?, ?>>> failures = new LinkedHashMap<>();

  private final Instant lastFault;

  /** The end of the last failure that the faults explain. */
  private Instant recovered;

  /**
   * @param earlier all calls so far, in the order in which they ended
   * @param lastFault when a fault last began or ended
   */
  Suspects(List<Call<?, ?>> earlier, Instant lastFault) {
    this.lastFault = lastFault;
    this.recovered = lastFault;
    earlier.forEach(this::ended);
  }

  void ended(Call<?, ?> call) {
    if (call.outcome() != Call.Outcome.UNKNOWN && call.reply.kind() != Reply.Kind.NOT_SENT) {
      OnEntity.candidates(call).forEach(failures::remove);
    } else if (isExplained(call)) {
      recovered = Collections.max(List.of(recovered, call.end()));
    } else if (call.outcome() == Call.Outcome.UNKNOWN) {
      OnEntity.candidates(call)
          .forEach(it -> failures.computeIfAbsent(it, _ -> new ArrayList<>()).add(call));
    }
  }

  private boolean isExplained(Call<?, ?> failed) {
    return failed.start().isBefore(recovered.plus(CALM));
  }

  /** A slow call that ends later may explain a failure that is in the list already. */
  private boolean areOfTwoTurns(List<Call<?, ?>> failed) {
    return failed.stream().filter(it -> !isExplained(it)).map(it -> it.turn).distinct().count()
        >= 2;
  }

  /** Describes a value that has yet to be answered again, if there is one. */
  Optional<String> shortfall() {
    return failures.entrySet().stream()
        .filter(it -> areOfTwoTurns(it.getValue()))
        .findFirst()
        .map(it -> describe(it.getKey(), it.getValue()));
  }

  private String describe(OnEntity value, List<Call<?, ?>> failed) {
    long seconds = Duration.between(lastFault, failed.getLast().start()).toSeconds();
    return "%s failed in its last %d calls, after the application had recovered; the last, after %d s without faults, %s. Look for a stuck entity. If it should be refused, return the refusal as its result. If the clients seldom choose it, raise the script's settle"
        .formatted(value, failed.size(), seconds, failed.getLast());
  }
}
