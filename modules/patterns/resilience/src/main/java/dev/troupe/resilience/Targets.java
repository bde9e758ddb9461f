package dev.troupe.resilience;

import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Chooses the target of a call. */
public interface Targets<T> {

  /** Chooses a target, and makes the call to it. */
  <R> CompletionStage<R> call(Function<T, CompletionStage<R>> call);

  /** Returns an instance that always chooses this target. */
  static <T> Targets<T> one(T target) {
    return new Targets<>() {
      @Override
      public <R> CompletionStage<R> call(Function<T, CompletionStage<R>> call) {
        return call.apply(target);
      }
    };
  }
}
