package dev.troupe.core.runner;

import dev.troupe.core.actor.PerSystem;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/**
 * Holds back the work that a node does by itself: sagas, jobs, schedules, outboxes and backups. The
 * {@link Reason}s say when. Requests are still served. Thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class Pause {
  private static final PerSystem<Pause> INSTANCE = new PerSystem<>(system -> new Pause());

  /** Who holds the pause. */
  public enum Reason {
    /** The journal may be a restored copy. */
    COPY,
    /** The application's framework has not finished its start. */
    STARTUP,
    /** That framework has stopped the application, and may start it again. */
    STOPPED
  }

  private final Set<Reason> reasons = EnumSet.noneOf(Reason.class);
  private volatile CompletableFuture<Done> ended = CompletableFuture.completedFuture(Done.done());

  private final List<Runnable> awaitingStartup = new ArrayList<>();

  private Pause() {}

  public static Pause of(ActorSystem<?> system) {
    return INSTANCE.in(system);
  }

  public boolean isOn() {
    return !ended.isDone();
  }

  /** Completes at once if there is no pause. */
  public CompletionStage<Done> whenOver() {
    return ended;
  }

  /** Begins a pause, unless one is on. Work that has begun continues. */
  public synchronized void begin(Reason reason) {
    reasons.add(reason);
    if (ended.isDone()) {
      ended = new CompletableFuture<>();
    }
  }

  /** Ends the pause, unless another reason holds it. */
  public void end(Reason reason) {
    List<Runnable> offers = new ArrayList<>();
    synchronized (this) {
      if (reasons.remove(reason) && reasons.isEmpty()) {
        ended.complete(Done.done());
      }
      if (reason == Reason.STARTUP) {
        offers.addAll(awaitingStartup);
        awaitingStartup.clear();
      }
    }
    offers.forEach(Runnable::run);
  }

  /**
   * Offers this node to the others: now, or when its application has started. Until then it would
   * accept their work and hold it back. A restored copy differs, since all its nodes are paused.
   */
  public void afterStartup(Runnable offer) {
    synchronized (this) {
      if (reasons.contains(Reason.STARTUP)) {
        awaitingStartup.add(offer);
        return;
      }
    }
    offer.run();
  }

  public synchronized boolean isOn(Reason reason) {
    return reasons.contains(reason);
  }
}
