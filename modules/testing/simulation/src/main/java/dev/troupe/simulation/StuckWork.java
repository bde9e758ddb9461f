package dev.troupe.simulation;

import dev.troupe.core.trace.TraceEvent;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the sagas of a {@link ClusterCheck} that stop without any failed attempt. */
record StuckWork(Simulation sim, boolean allowsParkedSagas) {
  private static final String PARKED = "saga-parked";

  private static final Map<String, String> PROBLEMS =
      Map.of(
          PARKED,
          "a saga was parked: %s. If this is expected, call allowParkedSagas()",
          "saga-waiting",
          "a saga waits for a deploy: %s",
          "step-unreadable",
          "a saga's step waits for a deploy: %s",
          "saga-version-refused",
          "a saga cannot start: %s");

  /** Returns a position for {@link #latestAfter}. */
  int position() {
    return sim.events().size();
  }

  Optional<String> latestAfter(int position) {
    List<TraceEvent> events = sim.events();
    return events.subList(position, events.size()).reversed().stream()
        .filter(it -> PROBLEMS.containsKey(it.what()))
        .filter(it -> !allowsParkedSagas || !it.what().equals(PARKED))
        .findFirst()
        .map(it -> PROBLEMS.getOrDefault(it.what(), "%s").replace("%s", it.text("reason")));
  }
}
