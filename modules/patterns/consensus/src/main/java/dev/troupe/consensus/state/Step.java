package dev.troupe.consensus.state;

import java.util.ArrayList;
import java.util.List;

/**
 * The result of applying a change.
 *
 * @param state the new state; the previous one if the change was rejected
 * @param reply the reply to the client
 * @param touched the topics whose waiting queries must be evaluated again, see {@link
 *     Ask.Awaited#topic}
 * @param events trace events, which every member that applies the change emits
 */
public record Step<S>(S state, Object reply, List<String> touched, List<Event> events) {

  /**
   * A trace event.
   *
   * @param details alternating names and values
   */
  public record Event(String what, List<Object> details) {}

  /** Creates a step without trace events. */
  public Step(S state, Object reply, List<String> touched) {
    this(state, reply, touched, List.of());
  }

  public static <S> Step<S> of(S state, Object reply) {
    return new Step<>(state, reply, List.of());
  }

  /** Returns a step that rejects the change with this reason. */
  public static <S> Step<S> refused(S state, String why) {
    return of(state, new Ask.Refusal(why));
  }

  public Step<S> replying(Object other) {
    return new Step<>(state, other, touched, events);
  }

  public Step<S> touching(List<String> topics) {
    return new Step<>(state, reply, List.copyOf(topics), events);
  }

  public Step<S> touching(String... topics) {
    return touching(List.of(topics));
  }

  /**
   * Returns this step with one more trace event, such as {@code "lock-granted", "lock", "a",
   * "token", 3}.
   */
  public Step<S> telling(String what, Object... details) {
    var more = new ArrayList<>(events);
    more.add(new Event(what, List.of(details)));
    return new Step<>(state, reply, touched, List.copyOf(more));
  }
}
