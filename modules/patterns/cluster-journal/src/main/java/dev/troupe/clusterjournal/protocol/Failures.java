package dev.troupe.clusterjournal.protocol;

import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.CompletableFuture.failedStage;

import dev.troupe.clusterjournal.protocol.RefusedException.Code;
import java.io.IOException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.apiguardian.api.API;

/** Classifies the failures of requests to a group. */
@API(status = API.Status.INTERNAL)
public final class Failures {

  private Failures() {}

  /** Unwraps a failure. An {@link IllegalArgumentException} means that retrying cannot help. */
  public static Throwable cause(Throwable failure) {
    return failure instanceof CompletionException wrapped ? cause(wrapped.getCause()) : failure;
  }

  /**
   * Returns a failure's message. That of an I/O error is often only a path, so it gets its type.
   */
  public static String message(Throwable failure) {
    Throwable cause = cause(failure);
    return cause instanceof IOException || cause.getMessage() == null
        ? cause.toString()
        : cause.getMessage();
  }

  /** Returns whether a request was refused only because some member runs an older build. */
  public static boolean isOlderBuild(Throwable failure) {
    return cause(failure) instanceof RefusedException no
        && (no.code() == Code.UNKNOWN_REQUEST || no.code() == Code.NEEDS_UPGRADE);
  }

  /** Replaces a refusal that is due to an older build with a default. */
  public static <R> CompletionStage<R> orIfOlder(CompletionStage<R> reply, R otherwise) {
    return reply.exceptionallyCompose(
        it -> isOlderBuild(it) ? completedStage(otherwise) : failedStage(it));
  }
}
