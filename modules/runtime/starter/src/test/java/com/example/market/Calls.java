package com.example.market;

import dev.troupe.core.extension.OutcomeUnknownException;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.resilience.Guard;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;

/** The outcomes of the calls of one method, for comparison with their effects. */
final class Calls {
  private final Run run;
  private final String name;
  private final Map<Long, Instance> pending = new TreeMap<>();
  private final Map<Long, Duration> acknowledged = new TreeMap<>();
  private final Map<Long, Throwable> withoutEffect = new TreeMap<>();
  private int count;

  Calls(Run run, String name) {
    this.run = run;
    this.name = name;
    run.calls.add(this);
  }

  /** Records the outcome of a valid call. */
  <T> CompletionStage<T> track(Instance node, long id, CompletionStage<T> call) {
    return trackRefusable(node, id, call)
        .whenComplete(
            (result, failure) -> {
              if (failure != null && run.isIn(Feature.CALM)) {
                run.broken(
                    Promise.CALLS_SUCCEED, name, id + " failed with " + Guard.cause(failure));
              }
            });
  }

  /** Records the outcome of a call that the application may refuse. */
  <T> CompletionStage<T> trackRefusable(Instance node, long id, CompletionStage<T> call) {
    count++;
    pending.put(id, node);
    return call.whenComplete(
        (result, failure) -> {
          if (node.isRunning()) {
            pending.remove(id);
            completed(id, Guard.cause(failure));
          }
        });
  }

  private void completed(long id, Throwable failure) {
    switch (failure) {
      case null -> {
        acknowledged.put(id, run.sim.time());
        run.sim.reached(name);
      }
      case RejectedException it -> withoutEffect.put(id, it);
      case UnavailableException it -> withoutEffect.put(id, it);
      case OutcomeUnknownException it -> run.sim.reached("unknown outcome");
      default -> {
        if (!run.downstream.hasCaused(id, failure)) {
          run.broken(Promise.THREE_EXCEPTIONS, name, id + " failed with " + failure);
        }
      }
    }
  }

  void awaitCompletion() {
    run.await(
        Promise.CALLS_COMPLETE,
        name,
        () -> {
          pending.values().removeIf(node -> !node.isRunning());
          return pending.keySet();
        });
    pending.clear();
  }

  List<Long> acknowledged() {
    return List.copyOf(acknowledged.keySet());
  }

  int maxEffects() {
    return count - withoutEffect.size();
  }

  /** Accepts the loss of what was acknowledged from this time on, such as a backup's start. */
  void allowLossSince(Duration time) {
    acknowledged.values().removeIf(at -> at.compareTo(time) >= 0);
  }

  /** Compares the outcomes with the ids that had an effect. Reports each difference only once. */
  void compareWith(Collection<Long> effects) {
    var lost = Part.missing(acknowledged.keySet(), effects);
    if (!lost.isEmpty()) {
      lost.forEach(acknowledged::remove);
      run.broken(
          Promise.NOTHING_ACKNOWLEDGED_IS_LOST,
          name,
          "%d are missing, first %d".formatted(lost.size(), lost.getFirst()));
    }
    Set<Long> seen = new TreeSet<>();
    for (long id : effects) {
      if (withoutEffect.containsKey(id)) {
        run.broken(
            Promise.NO_EFFECT, name, id + " had an effect despite " + withoutEffect.remove(id));
      }
      if (!seen.add(id)) {
        run.broken(Promise.APPLIED_ONCE, name, id + " was applied twice");
      }
    }
  }
}
