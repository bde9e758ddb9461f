package dev.troupe.clusterjournal.contract;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Steps that run one after the other. Any subsequence of them is a valid program too. */
record Program(List<Step> steps) {

  sealed interface Step {}

  /**
   * One command of a persistent actor.
   *
   * @param requests issued together, without waiting for replies in between
   */
  record Command(String id, List<Request> requests, Then then) implements Step {}

  /** What the actor does once it has issued its requests. */
  enum Then {
    AWAIT_REPLIES,
    STOP,
    CRASH
  }

  /** A second actor recovers the id within these bounds and stops. The first keeps running. */
  record Inspect(String id, long maxSnapshot, long toSequenceNr, long maxEvents) implements Step {}

  /** Reads single events, and the highest sequence number. */
  record Lookup(String id, long sequenceNr) implements Step {}

  /**
   * @param revisionOffset added to the stored revision; only 1 is valid
   */
  record Upsert(String id, int revisionOffset, Value state, String tag) implements Step {}

  record DeleteState(String id) implements Step {}

  /** Lists the ids of durable states, at once and in pages. */
  record StateIds() implements Step {}

  /**
   * Runs a current query, writes to the id, and runs the same {@code Source} again. A live query
   * runs across that write.
   *
   * @param tag of the write, and of a query by tag
   * @param from the first sequence number or slice
   * @param to the last sequence number or slice
   */
  record Query(QueryKind kind, String id, String tag, long from, long to) implements Step {}

  enum QueryKind {
    IDS,
    EVENTS_BY_ID,
    EVENTS_BY_TAG,
    EVENTS_BY_SLICE,
    STATES_BY_TAG,
    STATES_BY_SLICE
  }

  sealed interface Request {}

  /** Persists {@code count} events, which repeat these values. */
  record Persist(Mode mode, int count, List<Value> values, List<String> tags) implements Request {}

  enum Mode {
    PERSIST,
    PERSIST_ALL,
    PERSIST_ASYNC
  }

  /**
   * @param keep the number of newest events to keep; empty deletes up to {@code Long.MAX_VALUE}
   */
  record DeleteEvents(Optional<Integer> keep) implements Request {}

  record SaveSnapshot(Value state, boolean hasMetadata) implements Request {}

  /**
   * @param age the snapshot's distance from the actor's sequence number
   * @param withOlder whether older snapshots are deleted too
   */
  record DeleteSnapshots(int age, boolean withOlder) implements Request {}

  /** An event, a snapshot or a state. */
  record Value(Shape shape, int label, int padding) {

    Object payload() {
      if (shape == Shape.NOT_SERIALIZABLE) {
        return new Object();
      }
      var text = new StringBuilder(shape + "-" + label);
      for (int i = 0; text.length() < padding; i++) {
        text.append(' ').append(i); // not periodic, so that swapped chunks show
      }
      return text.toString();
    }
  }

  enum Shape {
    PLAIN,
    /** The event adapter reads it as two events. */
    SPLIT,
    /** The event adapter reads it as no event. */
    DROPPED,
    NOT_SERIALIZABLE
  }

  /** Returns the programs that lack one step, or one request of a step. */
  List<Program> smaller() {
    var all = new ArrayList<Program>();
    for (int i = 0; i < steps.size(); i++) {
      all.add(new Program(without(steps, i)));
    }
    for (int i = 0; i < steps.size(); i++) {
      if (steps.get(i) instanceof Command(var id, var requests, var then)) {
        for (int j = 0; j < requests.size(); j++) {
          var changed = new ArrayList<>(steps);
          changed.set(i, new Command(id, without(requests, j), then));
          all.add(new Program(changed));
        }
      }
    }
    return all;
  }

  private static <T> List<T> without(List<T> all, int index) {
    var rest = new ArrayList<>(all);
    rest.remove(index);
    return rest;
  }

  @Override
  public String toString() {
    return IntStream.range(0, steps.size())
        .mapToObj(i -> "  " + i + ": " + steps.get(i))
        .collect(Collectors.joining("\n"));
  }
}
