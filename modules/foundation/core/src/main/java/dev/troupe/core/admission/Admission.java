package dev.troupe.core.admission;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.Troupe;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.core.monitoring.Monitoring;
import dev.troupe.core.node.MonotonicClock;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntPredicate;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/**
 * Admits one node's requests to one server, such as a group or a shard; see {@link Overload}.
 * Thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class Admission {
  /** A stack trace would cost more than all the rest of a rejection. */
  private static final class OverloadedException extends UnavailableException {
    OverloadedException(String message) {
      super(message);
    }

    @Override
    public synchronized Throwable fillInStackTrace() {
      return this;
    }
  }

  private static final int MIN_OPEN = 64;
  private static final Duration REPORT_INTERVAL = Duration.ofSeconds(1);

  private final ActorSystem<?> system;
  private final String server;
  private final String rejection;
  private final IntPredicate isQueueFull;
  private final MonotonicClock clock;
  private final Overload overload;
  private final AtomicLong unreported = new AtomicLong();

  /**
   * Creates the admission for one queue.
   *
   * @param server such as {@code saga order}. It tags a metric
   * @param isQueueFull gets the number of open requests. The queue itself enforces its limit
   */
  public Admission(ActorSystem<?> system, String server, IntPredicate isQueueFull) {
    this(system, Troupe.get(system).node().monotonic(), server, isQueueFull);
  }

  /** For one of several queues, which always admits this many open requests instead of 64. */
  public Admission(ActorSystem<?> system, String server, IntPredicate isQueueFull, int minOpen) {
    this(system, Troupe.get(system).node().monotonic(), server, isQueueFull, minOpen);
  }

  /** For a node that may not use the {@link Troupe} extension. */
  public Admission(
      ActorSystem<?> system, MonotonicClock clock, String server, IntPredicate isQueueFull) {
    this(system, clock, server, isQueueFull, MIN_OPEN);
  }

  private Admission(
      ActorSystem<?> system,
      MonotonicClock clock,
      String server,
      IntPredicate isQueueFull,
      int minOpen) {
    this.system = system;
    this.server = server;
    this.rejection =
        "The request was not sent, because the %s gets more than it can answer in time. Retry later"
            .formatted(server);
    this.isQueueFull = isQueueFull;
    this.clock = clock;
    this.overload = new Overload(minOpen, clock.nanos());
  }

  /**
   * Makes a request, or fails at once with {@link UnavailableException}.
   *
   * @param request does all the work, including the encoding, so that a rejection is cheap
   */
  public <R> CompletionStage<R> run(Duration timeout, Callable<CompletionStage<R>> request) {
    long nanos = Math.max(1, TimeUnit.NANOSECONDS.convert(timeout));
    long now = clock.nanos();
    if (!admit(nanos, now)) {
      return CompletableFuture.failedFuture(reject());
    }

    CompletionStage<R> reply = Callbacks.stage(request);
    var _ =
        reply.handle(
            (value, failure) -> {
              ended(
                  nanos,
                  now,
                  failure == null || Callbacks.cause(failure) instanceof RejectedException);
              return true;
            });
    return reply;
  }

  /** Counts a request that is not sent because of overload, and returns its failure. */
  public UnavailableException reject() {
    return count(rejection);
  }

  /** Like {@link #reject()}, with a reason that follows the word "because". */
  public UnavailableException reject(String reason) {
    return count(
        "The request to the " + server + " was not sent, because " + reason + ". Retry later");
  }

  /** Returns the requests that were admitted, and have not ended. */
  public synchronized int open() {
    return overload.open();
  }

  /** Returns whether new requests with this timeout are being rejected just now. */
  public synchronized boolean isShedding(Duration timeout) {
    return overload.isShedding(TimeUnit.NANOSECONDS.convert(timeout), clock.nanos());
  }

  private UnavailableException count(String message) {
    if (unreported.getAndIncrement() == 0) {
      Callbacks.call(
          () -> Actors.schedule(system, REPORT_INTERVAL, this::report),
          terminated -> Cancellable.alreadyCancelled());
    }
    return new OverloadedException(message);
  }

  private void report() {
    Monitoring.get(system)
        .emit("requests-shed", "server", server, "count", unreported.getAndSet(0));
  }

  private synchronized boolean admit(long timeout, long now) {
    return overload.admit(timeout, isQueueFull.test(overload.open()), now);
  }

  private synchronized void ended(long timeout, long admittedAt, boolean isAnswered) {
    overload.ended(timeout, admittedAt, isAnswered, clock.nanos());
  }
}
