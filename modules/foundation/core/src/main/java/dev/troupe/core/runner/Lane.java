package dev.troupe.core.runner;

/** The calls of a {@link Runner} that share a limit. The runner's lock guards it. */
final class Lane {
  final Permits<Call<?>> permits;
  final WaitingCalls<Call<?>> waiting;

  Lane(Permits<Call<?>> permits) {
    this.permits = permits;
    this.waiting = new WaitingCalls<>(permits);
  }

  /** In a lane of retries, the second attempts get the preference that first ones get elsewhere. */
  void add(Call<?> call) {
    waiting.add(call, call.attempt().number() <= (permits.isForRetries() ? 2 : 1));
  }

  /** Removes a call, whether it is open or waits. */
  void release(Call<?> call, boolean hasSucceeded, long now) {
    permits.release(call, hasSucceeded, now);
    waiting.remove(call, now);
  }
}
