package dev.troupe.workload;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The series of turns without a timeout that a pass needs. The id of a stuck entity may look like
 * any other value in an argument, and then it shows only as calls that time out now and then.
 */
final class Streak {
  /** This many turns, or calls, choose a given one of twenty entities in 99 % of the runs. */
  private static final int ENOUGH = 100;

  /** A refusal comes at once. A later error may come from an actor whose own ask has timed out. */
  private static final Duration LATE_ERROR = Duration.ofSeconds(1);

  /** A call that has timed out, with the numbers of turns and calls up to its end. */
  private record Timeout(Call<?, ?> call, int turns, int calls) {}

  /** Those that their turn has not repeated successfully. */
  private final List<Timeout> timeouts = new ArrayList<>();

  private final List<Call<?, ?>> calls = new ArrayList<>();
  private final Set<String> operations = new TreeSet<>();
  private final int maxLength;
  private int turns;

  Streak(int maxLength) {
    this.maxLength = maxLength;
  }

  void turnBegan() {
    turns++;
  }

  void ended(Call<?, ?> call) {
    calls.add(call);
    operations.add(call.operation.name());
    if (hasTimedOut(call)) {
      timeouts.add(new Timeout(call, turns, calls.size()));
    } else if (call.outcome() == Call.Outcome.SUCCEEDED) {
      timeouts.removeIf(it -> it.call.turn == call.turn && isSameRequest(it.call, call));
    }
  }

  private static boolean hasTimedOut(Call<?, ?> call) {
    boolean isLate = Duration.between(call.start(), call.end()).compareTo(LATE_ERROR) >= 0;
    return call.reply.kind() == Reply.Kind.UNKNOWN
        || (call.reply.kind() == Reply.Kind.ERROR && isLate);
  }

  private static boolean isSameRequest(Call<?, ?> one, Call<?, ?> other) {
    return one.operation.name().equals(other.operation.name())
        && one.argumentAsJson().equals(other.argumentAsJson());
  }

  private int length() {
    return turns - (timeouts.isEmpty() ? 0 : timeouts.getLast().turns);
  }

  /** Each timeout lengthens the series, so that a stuck entity is not missed in the end by luck. */
  boolean needsTurn() {
    int needed = ENOUGH * (1 + timeouts.size());
    int limit = timeouts.isEmpty() ? maxLength : Math.max(maxLength, 2 * ENOUGH);
    return length() < limit && (length() < needed || hasFewerCallsThan(needed));
  }

  private boolean hasFewerCallsThan(int needed) {
    var counts =
        calls.stream()
            .skip(timeouts.isEmpty() ? 0 : timeouts.getLast().calls)
            .collect(groupingBy(it -> it.operation.name(), counting()));
    return operations.stream().anyMatch(it -> counts.getOrDefault(it, 0L) < needed);
  }

  /** Returns whether it lacks turns, and has had no more timeouts than a hiccup explains. */
  boolean isGrowing() {
    return needsTurn() && timeouts.size() < Outcomes.MIN_CALLS;
  }

  /** Describes the timeouts that have kept the series from completing, if any have. */
  Optional<String> shortfall() {
    if (!needsTurn() || timeouts.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        "calls still time out after the nodes have recovered, or fail after a second or more. Look for a stuck entity. If a fake loses replies, let the client use callUntilSucceeded. If a call is meant to wait or to be refused, let its operation return that as its result. If they have stopped, raise the script's settle. Such calls: %d; turns since then: %d; the last, %s"
            .formatted(timeouts.size(), length(), timeouts.getLast().call));
  }

  /** Returns a line for the report, if the series is complete. */
  Optional<String> summary() {
    return needsTurn()
        ? Optional.empty()
        : Optional.of("No request stayed unanswered in the last %d turns".formatted(length()));
  }
}
