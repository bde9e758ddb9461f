package dev.troupe.journal;

import com.typesafe.config.Config;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.actor.ActorSystem;
import scala.concurrent.ExecutionContext;
import scala.jdk.javaapi.FutureConverters;

/**
 * Fails a request that the disk has not completed in time. The timeout runs in parts, each of which
 * starts when the previous one has ended, so a pause of the process uses up only one of them.
 *
 * @param limit zero for none
 */
record DiskTimeout(Duration limit, ActorSystem system) {

  private static final String KEY = "circuit-breaker.call-timeout";
  private static final int PARTS = 10;

  /** The default of the plugin's section only turns Pekko's own timeout off. */
  static DiskTimeout of(ActorSystem system, Config plugin) {
    Config fallback =
        system.settings().config().getConfig("pekko.persistence.journal-plugin-fallback");
    boolean isDefault = "reference.conf".equals(plugin.getValue(KEY).origin().resource());
    return new DiskTimeout((isDefault ? fallback : plugin).getDuration(KEY), system);
  }

  /** Returns a stage that completes on the thread that completes the request. */
  <T> CompletionStage<T> appliedTo(CompletionStage<T> request) {
    if (limit.isZero()) {
      return request;
    }
    var result = new CompletableFuture<T>();
    startPart(1, result);
    FutureConverters.asScala(request)
        .onComplete(
            it ->
                it.isSuccess()
                    ? result.complete(it.get())
                    : result.completeExceptionally(it.failed().get()),
            ExecutionContext.parasitic$.MODULE$);
    return result;
  }

  private void startPart(int part, CompletableFuture<?> result) {
    Runnable next = part < PARTS ? () -> startPart(part + 1, result) : () -> timeOut(result);
    var timer = system.scheduler().scheduleOnce(limit.dividedBy(PARTS), next, system.dispatcher());
    var _ = result.whenComplete((value, failure) -> timer.cancel());
  }

  private void timeOut(CompletableFuture<?> result) {
    result.completeExceptionally(
        new TimeoutException(
            "the disk did not complete the request within %s = %s".formatted(KEY, limit)));
  }
}
