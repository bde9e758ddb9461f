package dev.troupe.core.runner;

/** The calls of a {@link Runner} that share a limit. The runner's lock guards it. */
final class Lane {
  final Permits<Call<?>> permits;
  final WaitingCalls<Call<?>> waiting;
  private boolean wasLimitHalved;

  Lane(CallLimit limit, long now) {
    this.permits = new Permits<>(limit, now);
    this.waiting = new WaitingCalls<>(permits);
  }

  /** Removes a call, whether it is open or waits. */
  void release(Call<?> call, boolean hasSucceeded, long now) {
    permits.release(call, hasSucceeded, now);
    wasLimitHalved &= permits.isHalved();
    waiting.remove(call, now);
  }

  /** Returns whether the limit has newly fallen to half. */
  boolean hasLimitHalved() {
    boolean was = wasLimitHalved;
    wasLimitHalved = permits.isHalved();
    return wasLimitHalved && !was;
  }
}
