package dev.troupe.transactions.saga;

import java.util.Optional;
import java.util.function.IntSupplier;

/** What the machine of a {@link World} knows about its node. Its limits are small. */
record WorldEnvironment(CheckedFlow flow, IntSupplier process) implements ShardEnvironment {
  static final int ATTEMPTS = 2;
  static final int MAX_CRASHES = 2;

  @Override
  public Receiver receiverOf(Request request) {
    return switch (request.participant()) {
      case LocalStep.CALLS -> Receiver.LOCAL_CALL;
      case "service" -> Receiver.REMOTE_SERVICE;
      default -> Receiver.EXTERNAL_PARTICIPANT;
    };
  }

  @Override
  public Optional<Setback> obstacleTo(Request request) {
    return Optional.of(new Setback(Setback.Kind.DRAINING, "lost"))
        .filter(any -> receiverOf(request) == Receiver.REMOTE_SERVICE);
  }

  @Override
  public boolean hasLevel5() {
    return true;
  }

  @Override
  public String incarnation() {
    return nameOf(process.getAsInt());
  }

  static String nameOf(int process) {
    return "process-" + process;
  }

  @Override
  public int defaultAttempts() {
    return flow.hasDefaultAttempts() ? ATTEMPTS : ShardEnvironment.super.defaultAttempts();
  }

  @Override
  public int maxCrashes() {
    return MAX_CRASHES;
  }
}
