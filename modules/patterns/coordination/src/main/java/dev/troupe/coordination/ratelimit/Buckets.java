package dev.troupe.coordination.ratelimit;

import dev.troupe.coordination.Coordination;
import dev.troupe.coordination.lease.HeldLease;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.actor.PerSystem;
import dev.troupe.core.calendar.SkippedTime;
import dev.troupe.core.node.MonotonicClock;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The token buckets of one node. Thread-safe.
 *
 * <p>An active bucket has its share claimed by the {@link ShareClaimer}. An idle one costs the
 * group nothing: it only keeps its saved permit, until its space is needed for another name.
 */
final class Buckets {

  private static final int MAX_BUCKETS = 10_000;

  private static final PerSystem<AtomicReference<Buckets>> INSTANCE =
      new PerSystem<>(system -> new AtomicReference<>());

  /** What to claim for one limit. */
  record Demand(long perSecond, long wanted) {
    boolean exceeds(long thousandths) {
      return 1_000 * Math.min(wanted, perSecond) > thousandths;
    }
  }

  private final MonotonicClock clock;
  private final SkippedTime skipped;
  private final Map<String, Bucket> active = new LinkedHashMap<>();
  private final SequencedMap<String, Bucket> idle = new LinkedHashMap<>();
  private ActorRef<ShareClaimer.Message> claimer;

  private Buckets(MonotonicClock clock, SkippedTime skipped) {
    this.clock = clock;
    this.skipped = skipped;
  }

  static Buckets of(Coordination coordination) {
    var instance = INSTANCE.in(coordination.system());
    synchronized (instance) {
      if (instance.get() == null) {
        var buckets =
            new Buckets(coordination.node().monotonic(), SkippedTime.of(coordination.system()));
        var claimer = ShareClaimer.create(coordination, buckets);
        buckets.claimer = Actors.start(coordination.system(), "rate-limits", claimer);
        instance.set(buckets);
      }
      return instance.get();
    }
  }

  synchronized void configure(String name, long perSecond) {
    Bucket bucket = activate(name, perSecond);
    if (bucket == null) {
      throw new IllegalStateException(
          "this node already has %d rate limits in use, which is the maximum: use fewer names"
              .formatted(MAX_BUCKETS));
    }
    bucket.perSecond = perSecond;
  }

  /**
   * Takes a permit if there is one.
   *
   * @param isNewCall false for a retry, which must not raise the demand
   */
  synchronized boolean tryAcquire(String name, long perSecond, boolean isNewCall) {
    Bucket bucket = activate(name, perSecond);
    if (bucket == null) {
      return false;
    }
    if (isNewCall && bucket.countCall(clock.nanos())) {
      claimer.tell(new ShareClaimer.Activated(name));
    }
    return bucket.tryAcquire(refillTime());
  }

  /** Buckets also fill in the time that a test skips, as its backoffs pass. */
  private long refillTime() {
    return clock.nanos() + skipped.total().toNanos();
  }

  synchronized boolean isWarmingUp(String name) {
    return active.containsKey(name) && active.get(name).isWarmingUp(clock.nanos());
  }

  /** Returns the active bucket of a name, or null if there is no space for it. */
  private Bucket activate(String name, long perSecond) {
    Bucket bucket = active.get(name);
    if (bucket != null || active.size() == MAX_BUCKETS) {
      return bucket;
    }
    bucket = Objects.requireNonNullElseGet(idle.remove(name), () -> new Bucket(perSecond));
    bucket.activate(clock.nanos());
    active.put(name, bucket);
    if (active.size() + idle.size() > MAX_BUCKETS) {
      idle.pollFirstEntry();
    }
    claimer.tell(new ShareClaimer.Activated(name));
    return bucket;
  }

  synchronized List<String> activeNames() {
    return List.copyOf(active.keySet());
  }

  /** Returns what to claim next for an active bucket, or nothing if it has become idle. */
  synchronized Optional<Demand> nextDemand(String name) {
    Bucket bucket = active.get(name);
    if (bucket != null && bucket.isIdle()) {
      idle.put(name, active.remove(name));
      return Optional.empty();
    }
    return Optional.ofNullable(bucket).map(it -> new Demand(it.perSecond, it.nextDemand()));
  }

  /** Returns the previous share. */
  synchronized long setShare(String name, HeldLease lease, long thousandths) {
    return active.get(name).setShare(lease, thousandths, refillTime());
  }
}
