package dev.troupe.coordination.extension;

import dev.troupe.core.calendar.DueWork;
import dev.troupe.core.calendar.Outlook;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.typed.ActorSystem;

/** Keeps a test that skips time from overtaking a job that is being enqueued. Thread-safe. */
final class OpenEnqueues {
  private final AtomicInteger open = new AtomicInteger();

  OpenEnqueues(ActorSystem<?> system) {
    DueWork.register(system, "enqueuing", () -> CompletableFuture.completedStage(outlook()));
  }

  private Outlook outlook() {
    int count = open.get();
    return count == 0
        ? Outlook.IDLE
        : Outlook.busyWith("a job that is being enqueued").plusProgress(count);
  }

  <T> CompletionStage<T> track(CompletionStage<T> request) {
    open.incrementAndGet();
    request.whenComplete((reply, failure) -> open.decrementAndGet());
    return request;
  }
}
