package dev.troupe.membership.gossip;

/**
 * A token bucket of bytes. It holds one second's budget and refills at 90 % of the budget, so no
 * ten-second window exceeds ten times the budget.
 */
final class TokenBucket {

  private final double capacity;
  private final double perNano;
  private double tokens;
  private long filledAt;

  TokenBucket(int bytesPerSecond, long now) {
    this.capacity = bytesPerSecond;
    this.perNano = 0.9 * bytesPerSecond / 1e9;
    this.tokens = capacity;
    this.filledAt = now;
  }

  /** Returns the number of bytes that may be sent now. */
  int left(long now) {
    tokens = Math.min(capacity, tokens + Math.max(0, now - filledAt) * perNano);
    filledAt = Math.max(filledAt, now);
    return (int) tokens;
  }

  /** Takes this many bytes from the bucket if it has them, and returns whether it did. */
  boolean take(int bytes, long now) {
    if (bytes > left(now)) {
      return false;
    }
    tokens -= bytes;
    return true;
  }
}
