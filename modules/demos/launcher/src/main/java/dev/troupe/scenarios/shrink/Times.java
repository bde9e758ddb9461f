package dev.troupe.scenarios.shrink;

import dev.troupe.harness.script.Fault;
import dev.troupe.simulation.fault.FaultAction.ClockJump;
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
      case Fault.OnNodes(var target, ClockJump(var by)) ->
          smaller(fault, by, less -> new Fault.OnNodes(target, new ClockJump(less)));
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
        .map(fault::withAction)
        .toList();
  }

  private static List<Fault> healedSooner(Fault fault) {
    long now = fault.lasts().map(Duration::toMillis).orElse(0L);
    return less(now)
        .filter(millis -> millis > 0)
        .mapToObj(millis -> Optional.of(Duration.ofMillis(millis)))
        .map(lasts -> new Fault(fault.trigger(), fault.action(), lasts, fault.line()))
        .toList();
  }

  /** Returns the fault with an earlier trigger. */
  static List<Fault> earlier(Fault fault) {
    return switch (fault.trigger()) {
      case Fault.At(var delay) ->
          less(delay.toMillis())
              .mapToObj(millis -> fault.withTrigger(new Fault.At(Duration.ofMillis(millis))))
              .toList();
      case Fault.When(var point, int nth) ->
          LongStream.range(1, nth)
              .mapToObj(sooner -> fault.withTrigger(new Fault.When(point, (int) sooner)))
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
