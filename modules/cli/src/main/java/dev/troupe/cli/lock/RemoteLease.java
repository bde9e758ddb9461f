package dev.troupe.cli.lock;

import dev.troupe.cli.remote.NodeClient.Reply;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** A lease that a background thread renews over HTTP until it is revoked. Thread-safe. */
final class RemoteLease {

  private static final Duration MAX_RETRY_DELAY = Duration.ofMillis(500);
  private static final Duration MAX_REQUEST_TIME = Duration.ofSeconds(10);

  /** The default of {@code troupe.replicated-log.max-clock-drift}. */
  private static final double DRIFT = 0.05;

  private final NodeFailover nodes;
  private final long id;
  private final Duration ttl;
  private final CountDownLatch revoked = new CountDownLatch(1);
  private volatile long validUntil;
  private volatile boolean ended;

  /**
   * Starts renewing a lease.
   *
   * @param requestedAt {@link System#nanoTime} before the request that granted it
   */
  RemoteLease(NodeFailover nodes, long id, Duration ttl, long requestedAt) {
    this.nodes = nodes;
    this.id = id;
    this.ttl = ttl;
    extendFrom(requestedAt);
    Thread.ofPlatform().daemon().name("lease-renewal").start(this::keepRenewing);
  }

  long id() {
    return id;
  }

  /** Returns how long the lease is certain to last; zero if it may have ended. */
  Duration remaining() {
    return Duration.ofNanos(ended ? 0 : Math.max(0, validUntil - System.nanoTime()));
  }

  /** Asks the group, and returns whether it reports the lease as ended. */
  boolean isGone() {
    renew();
    return ended;
  }

  /** Renews the lease now if less than this remains, and returns whether this much is left then. */
  boolean renewIfShorterThan(Duration needed) {
    if (remaining().compareTo(needed) < 0) {
      renew();
    }
    return remaining().compareTo(needed) >= 0;
  }

  private void extendFrom(long requestedAt) {
    validUntil = requestedAt + (long) (ttl.toNanos() * (1 - DRIFT));
  }

  private void keepRenewing() {
    long interval = ttl.toNanos() / 5;
    long delay = interval;
    try {
      while (!ended && !revoked.await(delay, TimeUnit.NANOSECONDS)) {
        delay = renew() ? interval : Math.min(interval, MAX_RETRY_DELAY.toNanos());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean renew() {
    long sentAt = System.nanoTime();
    Reply reply =
        nodes.trySend(
            node -> node.within(requestTime()).post("/leases/%d/renewal".formatted(id), null));
    if (reply.isOk() && reply.body().path("ended").isEmpty()) {
      extendFrom(sentAt);
    } else if (reply.isOk()) {
      ended = true;
    }
    return reply.isOk();
  }

  /** Short enough to reach another node in time when one hangs. */
  private Duration requestTime() {
    return Collections.min(List.of(ttl.dividedBy(5), MAX_REQUEST_TIME));
  }

  /** Revokes the lease, and returns whether the group confirmed it. Otherwise it will expire. */
  boolean revoke() {
    ended = true;
    revoked.countDown();
    return nodes.trySend(node -> node.within(requestTime()).delete("/leases/" + id)).isOk();
  }
}
