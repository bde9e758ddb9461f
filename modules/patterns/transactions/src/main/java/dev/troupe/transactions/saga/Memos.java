package dev.troupe.transactions.saga;

import java.time.Instant;

/**
 * What the machine remembers about a saga besides its steps. A memo is stored as a result after the
 * last step, under a prefix that the releases since 0.5 keep and ignore. So it needs no feature
 * level, and a rollback stays possible.
 */
final class Memos {
  private static final String PREFIX = Rounds.PREVIOUS + LocalStep.SIGNAL + "!";

  private Memos() {}

  static Facts get(Progress saga, String name) {
    return saga.findStep(PREFIX + name).map(StepProgress::results).orElse(Facts.NONE);
  }

  static Saga.Event put(Progress saga, String name, Facts value, Instant now) {
    return new Saga.StepDone(saga.id(), PREFIX + name, value, now);
  }

  static boolean isMemo(Saga.Event event) {
    return event instanceof Saga.StepDone it && it.step().startsWith(PREFIX);
  }
}
