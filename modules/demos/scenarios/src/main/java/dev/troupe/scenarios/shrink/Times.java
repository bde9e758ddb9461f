package dev.troupe.scenarios.shrink;

import dev.troupe.harness.script.Fault;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Candidates for a fault with smaller times, in multiples of 10 ms, the smallest first. */
final class Times {

  private static final long STEP_MILLIS = 10;

  private Times() {}

  /** Returns the fault with a shorter duration, a smaller clock jump or a shorter outage. */
  static List<Fault> shorter(Fault fault) {
    return switch (fault.action()) {
      case Fault.Jump(var target, var by) ->
          smaller(fault, by, less -> new Fault.Jump(target, less));
      case Fault.Outage(var skipped) ->
          Stream.concat(
                  smaller(fault, skipped, Fault.Outage::new).stream(), healedSooner(fault).stream())
              .toList();
      default -> healedSooner(fault);
    };
  }

  private static List<Fault> smaller(
      Fault fault, Duration shift, Function<Duration, Fault.Action> action) {
    return less(shift.abs().toMillis())
        .filter(millis -> millis > 0)
        .mapToObj(millis -> action.apply(Duration.ofMillis(shift.isNegative() ? -millis : millis)))
        .map(less -> new Fault(fault.trigger(), less, fault.lasts(), fault.line()))
        .toList();
  }

  private static List<Fault> healedSooner(Fault fault) {
    long now = fault.lasts().map(Duration::toMillis).orElse(0L);
    return less(now)
        .filter(millis -> millis > 0)
        .mapToObj(
            millis ->
                new Fault(
                    fault.trigger(),
                    fault.action(),
                    Optional.of(Duration.ofMillis(millis)),
                    fault.line()))
        .toList();
  }

  /** Returns the fault with an earlier trigger. */
  static List<Fault> earlier(Fault fault) {
    return switch (fault.trigger()) {
      case Fault.At(var delay) ->
          less(delay.toMillis())
              .mapToObj(
                  millis ->
                      new Fault(
                          new Fault.At(Duration.ofMillis(millis)),
                          fault.action(),
                          fault.lasts(),
                          fault.line()))
              .toList();
      case Fault.When(var point, int nth) ->
          LongStream.range(1, nth)
              .mapToObj(
                  sooner ->
                      new Fault(
                          new Fault.When(point, (int) sooner),
                          fault.action(),
                          fault.lasts(),
                          fault.line()))
              .toList();
    };
  }

  private static LongStream less(long millis) {
    return LongStream.of(0, millis / 4, millis / 2, millis * 3 / 4)
        .map(less -> less / STEP_MILLIS * STEP_MILLIS)
        .filter(less -> less < millis)
        .distinct();
  }
}
