package dev.troupe.core.calendar;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.typed.ActorSystem;

/** Keeps a test that skips time from overtaking work that is still being stored. Thread-safe. */
public final class OpenRequests {
  private final AtomicInteger open = new AtomicInteger();
  private final String description;

  /**
   * @param description of one request, such as {@code a job that is being enqueued}
   */
  public OpenRequests(ActorSystem<?> system, String description) {
    this.description = description;
    DueWork.register(system, description, () -> CompletableFuture.completedStage(outlook()));
  }

  private Outlook outlook() {
    int count = open.get();
    return count == 0 ? Outlook.IDLE : Outlook.busyWith(description).plusProgress(count);
  }

  public <T> CompletionStage<T> track(CompletionStage<T> request) {
    open.incrementAndGet();
    var _ = request.whenComplete((reply, failure) -> open.decrementAndGet());
    return request;
  }
}
