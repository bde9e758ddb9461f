package dev.troupe.workload;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Counts the clients' calls by operation and outcome. */
final class Outcomes {
  /** Faults can explain why a few calls of a rare operation have all failed. */
  static final int MIN_CALLS = 5;

  private final List<Call<?, ?>> calls;
  private final SortedMap<String, List<Call<?, ?>>> byOperation;

  Outcomes(List<Call<?, ?>> calls) {
    this.calls = calls;
    this.byOperation =
        calls.stream().collect(groupingBy(it -> it.operation.name(), TreeMap::new, toList()));
  }

  /** Says why these calls cannot show that the application works, if they cannot. */
  Optional<String> shortfall() {
    if (count(calls, Call.Outcome.SUCCEEDED) == 0) {
      String last = calls.isEmpty() ? "" : "; the last, " + calls.getLast();
      return Optional.of("no call of a client has succeeded" + last);
    }
    return byOperation.values().stream()
        .filter(it -> it.size() >= MIN_CALLS && count(it, Call.Outcome.SUCCEEDED) == 0)
        .findFirst()
        .map(
            it ->
                "none of the %d calls of '%s' has succeeded; the last, %s. If it should always be refused, return the refusal as its result"
                    .formatted(it.size(), it.getLast().operation, it.getLast()));
  }

  List<String> lines() {
    return byOperation.values().stream()
        .map(
            it ->
                "Calls of %s: %d succeeded, %d rejected, %d unknown"
                    .formatted(
                        it.getFirst().operation,
                        count(it, Call.Outcome.SUCCEEDED),
                        count(it, Call.Outcome.REJECTED),
                        count(it, Call.Outcome.UNKNOWN)))
        .toList();
  }

  private static long count(List<Call<?, ?>> calls, Call.Outcome outcome) {
    return calls.stream().filter(it -> it.outcome() == outcome).count();
  }
}
