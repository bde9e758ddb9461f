package dev.troupe.transactions.saga;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Counts the crashes during the current attempt of each call, so that a step which kills its node
 * cannot do so without end.
 *
 * <p>A call that is sent again first stores the process that makes it. Finding another process
 * there means that this one has died. A shard that moves or shuts down takes its entries back, so a
 * deploy adds nothing. The first call stores nothing, so the first interruption of any kind counts.
 */
record Crashes(ShardEnvironment environment) {
  private static final String MEMO = "crashes";
  private static final String HANDED_OVER = "-";

  private record Entry(int count, String process) {
    static Entry parse(String text) {
      String[] fields = text.split(" ", -1);
      return new Entry(Integer.parseInt(fields[0]), fields[1]);
    }
  }

  /** Returns the number of crashes, for a call that is about to be sent again. */
  int count(PendingRequest call) {
    return entryOf(call)
        .map(it -> isOwn(it) || it.process().equals(HANDED_OVER) ? it.count() : it.count() + 1)
        .orElse(1);
  }

  boolean hasTooMany(PendingRequest call) {
    return count(call) >= environment.maxCrashes();
  }

  /** Returns the events that must be stored before this process sends the call again. */
  List<Saga.Event> beforeResend(PendingRequest call, Instant now) {
    return entryOf(call).filter(this::isOwn).isPresent()
        ? List.of()
        : List.of(stored(call, new Entry(count(call), environment.incarnation()), now));
  }

  List<Saga.Event> handOver(PendingRequest call, Instant now) {
    return entryOf(call).filter(this::isOwn).stream()
        .map(it -> stored(call, new Entry(it.count(), HANDED_OVER), now))
        .toList();
  }

  /** The count starts again when the saga is resumed. */
  List<Saga.Event> park(PendingRequest call, Instant now) {
    String reason =
        "its node has crashed %d times during '%s'. If that is the cause, fix it before you resume"
            .formatted(count(call), LocalStep.label(call.request().what()));
    return List.of(
        stored(call, new Entry(0, HANDED_OVER), now),
        new Saga.SagaParked(call.id(), Saga.cut(reason), now));
  }

  private boolean isOwn(Entry entry) {
    return entry.process().equals(environment.incarnation());
  }

  private static Optional<Entry> entryOf(PendingRequest call) {
    return Memos.get(call.saga(), MEMO).find(attemptOf(call.step())).map(Entry::parse);
  }

  /** Drops the entries of attempts that have ended. */
  private static Saga.Event stored(PendingRequest call, Entry entry, Instant now) {
    Facts before = Memos.get(call.saga(), MEMO);
    Facts after = Facts.NONE;
    for (StepProgress step : call.saga().inFlight()) {
      String attempt = attemptOf(step);
      after = before.has(attempt) ? after.with(attempt, before.text(attempt)) : after;
    }
    String text = entry.count() + " " + entry.process();
    return Memos.put(call.saga(), MEMO, after.with(attemptOf(call.step()), text), now);
  }

  private static String attemptOf(StepProgress step) {
    return step.request().orElseThrow().key().sequence() + "/" + step.attempts();
  }
}
