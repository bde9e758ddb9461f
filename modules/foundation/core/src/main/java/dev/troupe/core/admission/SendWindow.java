package dev.troupe.core.admission;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.extension.Troupe;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.core.node.MonotonicClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/**
 * Limits the requests in flight to one server. The others wait here, in order, and are not sent if
 * too little of their time is left. As in TCP Vegas, the window grows until replies slow down, so
 * it fits both a cold JVM and a distant server. Thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class SendWindow {
  private static final long MAX_QUEUEING = Duration.ofMillis(200).toNanos();
  private static final int ROUND_TRIPS = 6;
  private static final int MAX_SIZE = 1024;

  private final ActorSystem<?> system;
  private final MonotonicClock clock;
  private final Supplier<UnavailableException> tooLate;
  private final Predicate<Duration> isShedding;
  private final int minSize;
  private final SequencedSet<Request<?>> waiting = new LinkedHashSet<>();
  private final RoundTrip roundTrip = new RoundTrip();
  private int size;
  private int inFlight;
  private long fastest = Long.MAX_VALUE;
  private boolean isSending;

  public SendWindow(ActorSystem<?> system, int minSize, Supplier<UnavailableException> tooLate) {
    this(system, minSize, tooLate, timeout -> false);
  }

  /** For requests whose callers await more than the reply; see {@link Admission#isShedding}. */
  public SendWindow(
      ActorSystem<?> system,
      int minSize,
      Supplier<UnavailableException> tooLate,
      Predicate<Duration> isShedding) {
    this.isShedding = isShedding;
    this.system = system;
    this.clock = Troupe.get(system).node().monotonic();
    this.tooLate = tooLate;
    this.minSize = minSize;
    this.size = minSize;
  }

  /** Returns whether a request would be sent at once. */
  private boolean hasRoom() {
    return waiting.isEmpty() && inFlight < size;
  }

  /** Returns how many requests may be in flight now. */
  public synchronized int size() {
    return size;
  }

  /**
   * Sends a request in its turn.
   *
   * @param call withdraws the request if it completes first, as by being cancelled
   */
  public <R> CompletionStage<R> send(
      Duration timeout, CompletionStage<?> call, Callable<CompletionStage<R>> send) {
    return submit(new Request<>(Actors.capped(timeout), send), call, /* mayWait= */ true);
  }

  /** Like {@link #send}, for a request that its caller has admitted even if there is no room. */
  public <R> CompletionStage<R> sendNow(
      CompletionStage<?> call, Callable<CompletionStage<R>> send) {
    return submit(new Request<>(Duration.ZERO, send), call, /* mayWait= */ false);
  }

  private <R> CompletionStage<R> submit(
      Request<R> request, CompletionStage<?> call, boolean mayWait) {
    if (enter(request, mayWait)) {
      request.send();
    }
    var _ = call.handle((value, failure) -> request.withdraw());
    return request.reply;
  }

  private synchronized boolean enter(Request<?> request, boolean mayWait) {
    if (!mayWait || hasRoom()) {
      inFlight++;
      return true;
    }
    request.timer = Actors.schedule(system, request.timeout, request::expire);
    waiting.add(request);
    return false;
  }

  private synchronized boolean remove(Request<?> request) {
    request.timer.cancel();
    return waiting.remove(request);
  }

  private synchronized void answered(long sentAt, long now) {
    long took = now - sentAt;
    fastest = Math.min(fastest, took);
    roundTrip.answered(sentAt, now);

    if (took > 2 * fastest + MAX_QUEUEING) {
      size = Math.max(minSize, size - 1);
    } else if (!hasRoom()) {
      size = Math.min(MAX_SIZE, size + 1);
    }
  }

  /** A loop on one thread, because requests that end at once would otherwise overflow the stack. */
  private void release() {
    synchronized (this) {
      inFlight--;
      if (isSending) {
        return;
      }
      isSending = true;
    }
    var late = new ArrayList<Request<?>>();
    for (var next = takeNext(late); next.isPresent(); next = takeNext(late)) {
      next.get().send();
    }
    late.forEach(Request::fail);
  }

  private synchronized Optional<Request<?>> takeNext(List<Request<?>> late) {
    while (!waiting.isEmpty() && isFirstTooLate()) {
      late.add(waiting.getFirst());
      remove(waiting.getFirst());
    }

    isSending = inFlight < size && !waiting.isEmpty();
    if (!isSending) {
      return Optional.empty();
    }
    Request<?> next = waiting.getFirst();
    remove(next);
    inFlight++;
    return Optional.of(next);
  }

  /**
   * A request needs time for a round trip. Its caller may await more than this reply, so one that
   * has little more time yields to newer ones, if there is no room for both. Newer means by more
   * than a round trip, or else the requests of one burst would displace each other.
   */
  private boolean isFirstTooLate() {
    Request<?> first = waiting.getFirst();
    long timeout = first.timeout.toNanos();
    if (first.timeLeft() < timeout / 3 * 2 && isShedding.test(first.timeout)) {
      return true;
    }
    long latency = roundTrip.nanos();
    long needed = Math.min(timeout / 2, latency);
    long ample = Math.min(timeout / 2, ROUND_TRIPS * latency);
    long leftForLast = waiting.getLast().timeLeft();
    boolean endangersLast =
        leftForLast > ample && leftForLast <= 2 * latency + latency * waiting.size() / size;
    boolean isLastNewer = leftForLast - first.timeLeft() > latency;
    return first.timeLeft() <= (endangersLast && isLastNewer ? ample : needed);
  }

  private final class Request<R> {
    private final CompletableFuture<R> reply = new CompletableFuture<>();
    private final CompletableFuture<R> sent = new CompletableFuture<>();
    private final long createdAt = clock.nanos();
    private final Duration timeout;
    private final Callable<CompletionStage<R>> send;
    private Cancellable timer = Cancellable.alreadyCancelled();

    Request(Duration timeout, Callable<CompletionStage<R>> send) {
      this.timeout = timeout;
      this.send = send;
    }

    long timeLeft() {
      return timeout.toNanos() - (clock.nanos() - createdAt);
    }

    void send() {
      long sentAt = clock.nanos();
      var _ =
          sent.handle(
              (value, failure) -> {
                if (failure == null) {
                  answered(sentAt, clock.nanos());
                }
                release();
                return failure == null
                    ? reply.complete(value)
                    : reply.completeExceptionally(failure);
              });
      if (!sent.isDone()) {
        var unusedCopy =
            Callbacks.stage(send)
                .handle(
                    (value, failure) ->
                        failure == null
                            ? sent.complete(value)
                            : sent.completeExceptionally(failure));
      }
    }

    void expire() {
      if (remove(this)) {
        fail();
      }
    }

    void fail() {
      reply.completeExceptionally(tooLate.get());
    }

    /** One that is in flight frees its place too, because it would not be resent if it was lost. */
    boolean withdraw() {
      return !reply.isDone() && (remove(this) ? reply : sent).cancel(false);
    }
  }
}
