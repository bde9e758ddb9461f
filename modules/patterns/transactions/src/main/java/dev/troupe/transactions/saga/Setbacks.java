package dev.troupe.transactions.saga;

import dev.troupe.core.idempotent.RequestKey;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The unfinished sagas of a shard that are parked, are being retried, or wait for a deploy, a
 * signal or a time.
 */
final class Setbacks {

  private final Map<RequestKey, Setback> latest = new TreeMap<>(SagaTable.BY_ID);
  private final Set<RequestKey> failing = new TreeSet<>(SagaTable.BY_ID);
  private final Set<RequestKey> deadLetters = new TreeSet<>(SagaTable.BY_ID);

  private final SequencedSet<String> waiting = new LinkedHashSet<>();

  void add(Progress saga, Setback setback) {
    latest.put(saga.id(), setback);
    update(saga);
  }

  /** Drops the setback of a saga that has advanced with this event. */
  void apply(Saga.Event event, Progress saga) {
    boolean remains =
        event instanceof Saga.StepRetried
            || Memos.isMemo(event)
            || of(saga.id()).filter(it -> it.kind() == Setback.Kind.NO_DEFINITION).isPresent();
    if (!remains || saga.status().ended()) {
      latest.remove(saga.id());
    }
    update(saga);
  }

  void update(Progress saga) {
    RequestKey id = saga.id();
    failing.remove(id);
    deadLetters.remove(id);
    if (id.sequence() == 1) {
      waiting.remove(id.client());
      if (saga.isWaiting() && !latest.containsKey(id)) {
        waiting.add(id.client());
      }
    }
    boolean isRetried = saga.awaitingReply().stream().anyMatch(it -> it.attempts() > 1);
    // A compensation that needs a late result never gets it, so an operator must be able to end it.
    if (saga.status() == SagaStatus.PARKED
        || of(id).filter(Setback::needsDeploy).isPresent()
        || isRetried && !saga.pendingSuccesses().isEmpty()) {
      deadLetters.add(id);
    } else if (latest.containsKey(id) || isRetried) {
      failing.add(id);
    }
  }

  Optional<Setback> of(RequestKey saga) {
    return Optional.ofNullable(latest.get(saga));
  }

  /**
   * Returns the keys of the sagas that sleep or wait for a signal, in the order of their last
   * events.
   */
  SequencedSet<String> waiting() {
    return waiting;
  }

  /** Returns the sagas whose version this build lacks, or has with other steps. */
  List<RequestKey> withoutDefinition() {
    return deadLetters.stream()
        .filter(it -> of(it).filter(why -> why.kind() == Setback.Kind.NO_DEFINITION).isPresent())
        .toList();
  }

  boolean contains(RequestKey saga) {
    return failing.contains(saga) || isDeadLetter(saga) || waiting.contains(saga.client());
  }

  boolean isDeadLetter(RequestKey saga) {
    return deadLetters.contains(saga);
  }

  int size() {
    return failing.size() + deadLetters.size();
  }

  /** Returns the sagas that have failed or need a deploy, but not those that merely move. */
  Stream<RequestKey> failing() {
    return Stream.concat(failing.stream(), deadLetters.stream())
        .filter(it -> of(it).filter(why -> why.kind() == Setback.Kind.DRAINING).isEmpty());
  }

  int deadLetters() {
    return deadLetters.size();
  }

  /** Returns the saga with its setback as its note, for a query. */
  Progress explained(Progress saga) {
    String note =
        of(saga.id())
            .map(Setback::reason)
            .or(() -> saga.waiting().map(Setbacks::describeWait))
            .orElse(saga.note());
    return saga.to(
        saga.status(),
        saga.turned(),
        saga.status().ended() ? note : StopNotes.keepingMark(saga, saga.withPendingSuccesses(note)),
        saga.since());
  }

  private static String describeWait(StepProgress it) {
    return "waits for %s until %s"
        .formatted(LocalStep.label(it.name()), it.waitsUntil().orElseThrow());
  }
}
