package com.example.market;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** Records each call of a payment's step or compensation, and checks that Troupe may start it. */
final class ProviderCalls {
  // The defaults, as the manual gives them.
  private static final Duration CALL_TIMEOUT = ofMinutes(2);
  private static final Duration DRAIN_TIMEOUT = ofSeconds(40);
  private static final Duration STRAGGLER_AFTER = ofSeconds(10);
  private static final int PERMITS = 64;

  /** An outcome that is older than this at a fault has been stored. */
  private static final Duration TIME_TO_STORE = ofSeconds(5);

  record Target(long order, String step, boolean isCompensation) {}

  final class Call {
    private final Instance node;
    private final Target target;
    private final Duration start = run.sim.time();
    private Optional<Duration> end = Optional.empty();
    private boolean hasFailed;
    private boolean hasSucceeded;
    private boolean isRefusedRetry;

    private Call(Instance node, Target target) {
      this.node = node;
      this.target = target;
    }

    /** Only the provider's error or the timeout justifies a retry, and not an early interrupt. */
    void ended(Optional<Throwable> failure) {
      boolean isLate = isOlderThan(CALL_TIMEOUT);
      end = Optional.of(run.sim.time());
      hasSucceeded = failure.isEmpty();
      hasFailed =
          failure
              .filter(
                  it -> it instanceof IOException || (isLate && it instanceof InterruptedException))
              .isPresent();
      if (isLate) {
        run.sim.reached(hasFailed ? "an interrupted call" : "a response after the timeout");
      }
    }

    /** Notes a refusal that says nothing about the earlier attempts. It justifies no retry. */
    void refusedAsRetry() {
      isRefusedRetry = true;
    }

    private boolean leavesDoubt() {
      return hasFailed || isRefusedRetry;
    }

    private boolean isOlderThan(Duration age) {
      return start.plus(age).compareTo(run.sim.time()) <= 0;
    }

    private boolean isOpen() {
      return end.isEmpty() && node.isRunning();
    }

    /** Returns whether the other nodes may know nothing of it, and it nothing of them. */
    private boolean isCutOff() {
      Duration since = cutOffSince.get(node);
      return since != null && end.orElseGet(run.sim::time).compareTo(since) >= 0;
    }

    @Override
    public String toString() {
      return "%s on %s from %s to %s%s"
          .formatted(target, node.name(), start, end, hasFailed ? ", failed" : "");
    }
  }

  private final Run run;
  private final OptionalInt chosenLimit;
  private final List<Call> calls = new ArrayList<>();
  private final Map<Instance, Duration> cutOffSince = new LinkedHashMap<>();

  ProviderCalls(Run run, OptionalInt chosenLimit) {
    this.run = run;
    this.chosenLimit = chosenLimit;
  }

  /** Notes that a node is killed or partitioned now. */
  void failing(Instance node) {
    cutOffSince.putIfAbsent(node, run.sim.time().minus(TIME_TO_STORE));
  }

  /** Ends the calls of a node that has exited, which may have been before its drain timed out. */
  void exited(Instance node) {
    calls.stream()
        .filter(it -> it.node.equals(node) && it.end.isEmpty())
        .forEach(it -> it.end = Optional.of(run.sim.time()));
  }

  /** Notes a planned shutdown, which may lose only the calls that outlast its drain. */
  void stopping(Instance node) {
    cutOffSince.putIfAbsent(node, run.sim.time().plus(DRAIN_TIMEOUT));
  }

  Call begin(Instance node, Target target) {
    var call = new Call(node, target);
    ofStep(target).forEach(earlier -> checkOrder(earlier, call));
    calls.add(call);
    checkLimit(call);
    return call;
  }

  private Stream<Call> ofStep(Target target) {
    return calls.stream()
        .filter(
            it -> it.target.order() == target.order() && it.target.step().equals(target.step()));
  }

  private void checkOrder(Call earlier, Call call) {
    boolean mayBeUnknown =
        !earlier.node.equals(call.node) && (earlier.isCutOff() || call.isCutOff());
    boolean isRepeated = earlier.target.equals(call.target) || earlier.target.isCompensation();
    if (earlier.isOpen() && !mayBeUnknown) {
      run.broken(Promise.ONE_OPEN_CALL, "payments", call + " starts beside " + earlier);
    } else if (isRepeated && !earlier.hasFailed && !mayBeUnknown) {
      run.broken(Promise.CALLED_ONCE, "payments", call + " follows " + earlier);
    } else if (isRepeated) {
      run.sim.reached(earlier.hasFailed ? "a retried call" : "a call repeated on another node");
    }
  }

  /** Only the default limit has room for stragglers, and applies to a compensation separately. */
  private void checkLimit(Call call) {
    var peers =
        calls.stream()
            .filter(it -> it.target.step().equals(call.target.step()) && it.node.equals(call.node))
            .filter(
                it ->
                    chosenLimit.isPresent()
                        || it.target.isCompensation() == call.target.isCompensation())
            .toList();
    long open =
        peers.stream()
            .filter(it -> it.isOpen() && (chosenLimit.isPresent() || !mayStraggle(it, peers)))
            .count();
    int limit = chosenLimit.orElse(PERMITS);
    if (open > limit) {
      run.broken(
          Promise.LIMIT_IS_KEPT, "payments", "%d calls are open with %s".formatted(open, call));
    } else if (open == limit) {
      run.sim.reached(chosenLimit.isPresent() ? "a chosen limit" : "the default limit");
    }
  }

  private static boolean mayStraggle(Call call, List<Call> peers) {
    var muchLater = peers.stream().skip((long) peers.indexOf(call) + PERMITS);
    return call.isOlderThan(STRAGGLER_AFTER)
        || (call.isOlderThan(STRAGGLER_AFTER.dividedBy(10))
            && muchLater.anyMatch(it -> it.end.isPresent()));
  }

  /**
   * Returns whether the last attempt of a compensation's step has failed, or was a refused retry.
   */
  boolean hasStepFailed(Target compensation) {
    // A partitioned node may start an old attempt after the last one of the saga's new owner.
    return ofStep(compensation).toList().reversed().stream()
        .filter(it -> !it.target.isCompensation() && (it.leavesDoubt() || !it.isCutOff()))
        .findFirst()
        .filter(Call::leavesDoubt)
        .isPresent();
  }

  boolean hasRefusedRetry(long order, String step) {
    return ofStep(new Target(order, step, false)).anyMatch(it -> it.isRefusedRetry);
  }

  /**
   * Returns whether a step's retry has left doubt, and only a node that was cut off saw it succeed.
   */
  boolean hasLateSuccess(long order, String step) {
    var successes =
        ofStep(new Target(order, step, false))
            .filter(it -> !it.target.isCompensation() && it.hasSucceeded)
            .toList();
    boolean isInDoubt =
        step.equals(Payments.PIVOT)
            ? hasRefusedRetry(order, step)
            : hasStepFailed(new Target(order, step, true));
    return isInDoubt && !successes.isEmpty() && successes.stream().allMatch(Call::isCutOff);
  }

  boolean hasOpenStep(long order) {
    return calls.stream()
        .anyMatch(it -> it.target.order() == order && !it.target.isCompensation() && it.isOpen());
  }
}
