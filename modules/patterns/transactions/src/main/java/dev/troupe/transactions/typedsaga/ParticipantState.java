package dev.troupe.transactions.typedsaga;

import dev.troupe.core.Wire;
import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.text.Texts;
import dev.troupe.transactions.saga.Facts;
import dev.troupe.transactions.saga.Participant;
import dev.troupe.transactions.saga.Participant.Perform;
import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.saga.StartTime;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The state of a {@link SagaParticipant}, and the rules of {@link Participant}. Mutable.
 *
 * @param values the application's state per key, as JSON. {@link PendingChanges} reads it
 *     concurrently
 * @param outcomes per saga, its entries: {@code done:STEP} and {@code undone:STEP} with the
 *     action's name, {@code refused:REQUEST} with the reason, and those of {@link
 *     ParticipantProtocol}
 */
record ParticipantState(
    ConcurrentSkipListMap<String, String> values, TreeMap<String, TreeMap<String, String>> outcomes)
    implements Wire {

  static final int MAX_STATE_BYTES = 64 * 1024;

  private static final String STARTED = "started";
  private static final String RENEWED = "renewed";

  /** The application's function, from the request's data and the stored states. */
  record Action(boolean compensates, BiFunction<Facts, Function<String, String>, Change> change) {}

  record Change(String key, String json) {}

  /**
   * The persisted event. It holds the outcome, so a replay calls no application code.
   *
   * @param isFirst whether the saga had no entries, so that a replay drops those that were evicted
   * @param started the saga's {@link StartTime}
   */
  record Decided(
      String saga,
      boolean isFirst,
      String entry,
      String detail,
      Optional<Change> change,
      long started)
      implements Wire {}

  /**
   * Returns the event to persist before the reply; empty for a duplicate. If the action throws, it
   * refuses.
   */
  Optional<Decided> decide(Perform request, Action action) {
    var known = outcomesOf(request);
    String entry = (action.compensates() ? "undone:" : "done:") + request.step();
    if (request.what().equals(known.get(entry)) || known.containsKey(refusal(request))) {
      return Optional.empty();
    }
    if (known.containsKey(entry)) { // Replying Done would skip a compensation.
      return refuse(request, "the participant has no compensation '%s'".formatted(request.what()));
    }
    if (isBlocked(request, action)) {
      return refuse(request, "the step was compensated before its action arrived");
    }
    if (action.compensates() && !known.containsKey("done:" + request.step())) {
      return decided(request, entry, request.what(), Optional.empty());
    }
    return Callbacks.call(
        () -> {
          Change change = action.change().apply(request.facts(), values::get);

          return decided(request, entry, request.what(), Optional.of(change));
        },
        failure -> refuse(request, Failures.reasonOfRefusal(failure)));
  }

  /** Returns whether {@link #decide} would call the application's function. */
  boolean needsFunction(Perform request, Action action) {
    var known = outcomesOf(request);
    return !known.containsKey(refusal(request))
        && !isBlocked(request, action)
        && known.containsKey("done:" + request.step()) == action.compensates();
  }

  private Optional<Decided> refuse(Perform request, String reason) {
    String cut = Texts.cut(reason, Saga.LONGEST_REASON);
    return decided(request, refusal(request), cut, Optional.empty());
  }

  Optional<Decided> decided(Perform request, String entry, String detail, Optional<Change> change) {
    boolean isFirst = !outcomes.containsKey(request.saga());
    return Optional.of(
        new Decided(request.saga(), isFirst, entry, detail, change, StartTime.of(request)));
  }

  private boolean isBlocked(Perform request, Action action) {
    var known = outcomesOf(request);
    return known.containsKey("undone:" + request.step())
        || !action.compensates() && known.containsKey(sealed(request));
  }

  Map<String, String> outcomesOf(Perform request) {
    return outcomes.getOrDefault(request.saga(), new TreeMap<>());
  }

  /**
   * Returns whether the outcomes under the request's saga id are those of an expired saga with the
   * same key.
   */
  boolean hasOutcomesOfAnotherSaga(Perform request) {
    String recorded = outcomesOf(request).get(STARTED);
    long started = StartTime.of(request);
    return recorded != null && started != StartTime.UNKNOWN && started != Long.parseLong(recorded);
  }

  /** Returns when the saga of these outcomes started, or {@link StartTime#UNKNOWN}. */
  long startOf(String saga) {
    return timeOf(saga, STARTED);
  }

  long renewalOf(String saga) {
    return timeOf(saga, RENEWED);
  }

  private long timeOf(String saga, String entry) {
    String recorded = outcomes.getOrDefault(saga, new TreeMap<>()).get(entry);
    return recorded == null ? StartTime.UNKNOWN : Long.parseLong(recorded);
  }

  /** Returns the event that records a later use of the key of an action outside a saga. */
  static Decided renewal(String saga, long millis) {
    return new Decided(
        saga, false, RENEWED, Long.toString(millis), Optional.empty(), StartTime.UNKNOWN);
  }

  boolean wasPerformed(Perform request) {
    return outcomesOf(request).containsKey(done(request));
  }

  /** Returns the key, if it can be stored with this state. */
  static String checked(String key, String json) {
    if ((Texts.whole("key", key) + json).getBytes(StandardCharsets.UTF_8).length
        > MAX_STATE_BYTES) {
      throw RejectedException.byTroupe("the new state exceeds %d bytes".formatted(MAX_STATE_BYTES));
    }
    return key;
  }

  static String done(Perform request) {
    return "done:" + request.step();
  }

  /** Returns the entry that blocks a step's action, but not its compensation. */
  static String sealed(Perform request) {
    return "sealed:" + request.step();
  }

  static String refusal(Perform request) {
    return "refused:" + request.key() + "/" + request.what();
  }

  ParticipantState apply(Decided event) {
    if (event.isFirst()) {
      outcomes.remove(event.saga());
    }
    outcomes
        .computeIfAbsent(event.saga(), it -> new TreeMap<>())
        .put(event.entry(), event.detail());
    if (event.started() != StartTime.UNKNOWN) {
      outcomes.get(event.saga()).put(STARTED, Long.toString(event.started()));
    }
    event.change().ifPresent(change -> values.put(change.key(), change.json()));
    return this;
  }

  /** Returns the size of a snapshot in events, each of which adds to both maps. */
  long size() {
    return Math.max(values.size(), outcomes.size());
  }

  /** Returns the reply to a request, given the result of {@link #decide} before it is applied. */
  Participant.Reply reply(Perform request, Optional<Decided> decided) {
    String reason =
        decided.isEmpty()
            ? outcomes.get(request.saga()).get(refusal(request))
            : decided
                .filter(it -> it.entry().equals(refusal(request)))
                .map(Decided::detail)
                .orElse(null);
    return reason == null
        ? new Participant.Done(request.key(), Facts.NONE)
        : new Participant.Refused(request.key(), reason);
  }
}
