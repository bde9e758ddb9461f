package dev.troupe.journal.pekko;

import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.apiguardian.api.API;
import scala.concurrent.ExecutionContext;
import scala.concurrent.Future;
import scala.jdk.javaapi.FutureConverters;

/** Converts results for Scala callers, which match on a failure and not on Java's wrapper. */
@API(status = API.Status.INTERNAL)
public final class ScalaFutures {

  private ScalaFutures() {}

  public static <T> Future<T> of(CompletionStage<T> stage) {
    return FutureConverters.asScala(stage)
        .transform(
            result -> result,
            failure -> failure instanceof CompletionException ? failure.getCause() : failure,
            ExecutionContext.parasitic$.MODULE$);
  }
}
