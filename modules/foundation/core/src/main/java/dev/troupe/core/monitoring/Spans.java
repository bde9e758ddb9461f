package dev.troupe.core.monitoring;

import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.apiguardian.api.API;

/** Distributed tracing, without a dependency on its library. {@link TroupeTracing} installs it. */
@API(status = API.Status.INTERNAL)
public interface Spans {
  Spans NONE =
      new Spans() {
        @Override
        public Optional<String> current() {
          return Optional.empty();
        }

        @Override
        public <T> CompletionStage<T> around(
            Subject call, Function<Executor, CompletionStage<T>> code) {
          return code.apply(Runnable::run);
        }
      };

  /**
   * One attempt.
   *
   * @param trace what {@link #current} returned to the code that started the saga or enqueued the
   *     job
   */
  record Subject(
      String kind, String name, String item, String step, int attempt, Optional<String> trace) {}

  /** Returns this thread's span and baggage, as a {@link StoredContext}. */
  Optional<String> current();

  /**
   * Runs code in a span, which ends with its stage.
   *
   * @param code must not throw. It gets an executor that runs a task at once in the span's context
   */
  <T> CompletionStage<T> around(Subject call, Function<Executor, CompletionStage<T>> code);
}
