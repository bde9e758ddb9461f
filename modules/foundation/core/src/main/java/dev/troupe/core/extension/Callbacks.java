package dev.troupe.core.extension;

import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apiguardian.api.API;

/** The guard around the application's code, which keeps a failure to the item that caused it. */
@API(status = API.Status.INTERNAL)
public final class Callbacks {
  private Callbacks() {}

  /**
   * Runs the code, and passes whatever it throws to {@code onFailure}. That includes errors, and
   * the undeclared checked exceptions of Scala and Kotlin. Only a failure of the JVM itself, such
   * as a lack of memory, is not the item's.
   */
  public static <T> T call(Callable<? extends T> code, Function<Throwable, ? extends T> onFailure) {
    try {
      return code.call();
    } catch (OutOfMemoryError | InternalError fatal) {
      throw fatal;
    } catch (Throwable failure) {
      return onFailure.apply(failure);
    }
  }

  /** Returns the code's stage, or a failed one if the code throws or returns null. */
  public static <T> CompletionStage<T> stage(Callable<? extends CompletionStage<T>> code) {
    try {
      return Objects.requireNonNull(
          code.call(), "The call returned null instead of a CompletionStage.");
    } catch (Throwable failure) { // Like any stage, it carries even a fatal error to its caller.
      return CompletableFuture.failedFuture(failure);
    }
  }

  /** Returns the failure without the wrappers that stages and futures add. */
  public static Throwable cause(Throwable failure) {
    boolean isWrapper =
        failure instanceof CompletionException || failure instanceof ExecutionException;
    return isWrapper && failure.getCause() != null ? cause(failure.getCause()) : failure;
  }

  /** Returns whether a test framework has thrown it. */
  public static boolean isAssertion(Throwable thrown) {
    return thrown instanceof AssertionError
        || thrown.getClass().getName().equals("org.scalatest.exceptions.TestFailedException");
  }

  /**
   * Awaits a stage whose value is discarded. If that value is a stage itself, as after {@code
   * thenApply} in place of {@code thenCompose}, it is awaited too.
   */
  public static CompletionStage<Done> completion(CompletionStage<?> stage) {
    return Objects.requireNonNull(stage, "The call returned null instead of a CompletionStage.")
        .thenCompose(
            value ->
                value instanceof CompletionStage<?> inner
                    ? completion(inner)
                    : CompletableFuture.completedFuture(Done.done()));
  }
}
