package dev.troupe.transactions.typedsaga;

import dev.troupe.core.extension.Callbacks;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.japi.function.Procedure2;

/** A service whose function is checked for dropped stages when it is started. */
record BlockingService<T>(Procedure2<SagaService.Call, T> function) implements SagaService<T> {
  @Override
  public CompletionStage<?> perform(Call call, T data) {
    return Callbacks.stage(
        () -> {
          function.apply(call, data);
          return CompletableFuture.completedStage(call);
        });
  }
}
