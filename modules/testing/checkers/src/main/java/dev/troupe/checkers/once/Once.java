package dev.troupe.checkers.once;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.Findings;
import dev.troupe.checkers.form.Sketch;
import dev.troupe.checkers.form.Values;
import dev.troupe.checkers.history.Call;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks one history for exactly-once effects. In the last read, each acknowledged request must
 * have exactly one effect, a request of unknown outcome at most one, and a failed request none.
 * Every effect must have a request.
 *
 * <p>A retry repeats the request's id. A request is acknowledged if any attempt was, and failed
 * only if all attempts failed. The verdict is unknown if nothing was acknowledged, or if an
 * acknowledgement came after the read was invoked, because the read need not show that request.
 *
 * @param <R> an attempt
 * @param <E> an effect
 */
public final class Once<R, E> {

  /**
   * The workload's terms, for messages.
   *
   * @param check the checker's name
   * @param done the past participle for an effect: {@code booked}
   * @param asked the past participle for a request: {@code submitted}
   * @param request the noun for an attempt: {@code submission}
   * @param thing the noun for the requested item: {@code invoice}
   * @param read the noun for the read that shows the effects: {@code ledger read}
   */
  public record Words(
      String check, String done, String asked, String request, String thing, String read) {}

  /** Interprets a workload's attempts and effects. */
  public interface Workload<R, E> {
    /** Returns the call that made an attempt. */
    Call call(R attempt);

    /** Describes where the effects are: {@code entry 3, entry 7}. */
    String where(List<E> effects);

    /** Describes how an effect differs from all these attempts; empty if it matches one. */
    Optional<String> mismatch(E effect, List<R> possible);

    /** Describes the state of an id that has no effect: {@code gone}. */
    String absent(String id);
  }

  private final Words words;
  private final Workload<R, E> workload;
  private final Map<String, List<R>> attempts;
  private final Map<String, List<E>> effects;
  private final Call read;
  private final Findings findings;
  private int once;
  private int twice;
  private int never;
  private int strange;
  private int unseen;

  /**
   * Creates a check of one history.
   *
   * @param attempts by id, in history order
   * @param effects by id, in the order of the read
   * @param read the last successful read
   */
  public Once(
      Words words,
      Workload<R, E> workload,
      Map<String, List<R>> attempts,
      Map<String, List<E>> effects,
      Call read) {
    this.words = words;
    this.workload = workload;
    this.attempts = attempts;
    this.effects = effects;
    this.read = read;
    this.findings = new Findings(words.check());
  }

  /** Runs the check. Call it only once. */
  public CheckResult result() {
    effects.forEach(this::checkEffects);
    attempts.forEach(this::checkAbsence);
    return findings
        .ifBroken(faults())
        .unknownIf(once + unseen == 0, "nothing to check: no %s was acknowledged", words.request())
        .unknownIf(
            unseen > 0,
            "%d acknowledged after the last %s was invoked: read again at the end",
            unseen,
            words.read())
        .elseHolds(once, "%d acknowledged, each %s once", once, words.done());
  }

  private void checkEffects(String id, List<E> found) {
    List<R> before = before(id);
    List<R> possible =
        before.stream().filter(attempt -> Values.possible(workload.call(attempt))).toList();
    String where = workload.where(found);
    if (found.size() > 1) {
      twice++;
      fault(id, "%s %d times: %s".formatted(words.done(), found.size(), where));
    }
    if (before.isEmpty()) {
      strange++;
      fault(id, "%s but never %s: %s".formatted(words.done(), words.asked(), where));
    } else if (possible.isEmpty()) {
      strange++;
      fault(id, "%s although it was refused: %s".formatted(words.done(), where));
    } else {
      for (E effect : found) {
        Optional<String> mismatch = workload.mismatch(effect, possible);
        if (mismatch.isPresent()) {
          strange++;
          fault(id, mismatch.get());
        }
      }
    }
  }

  private void checkAbsence(String id, List<R> all) {
    List<Call> acknowledged = all.stream().map(workload::call).filter(Values::ok).toList();
    if (acknowledged.isEmpty()) {
      return;
    }
    if (effects.containsKey(id)) {
      once += effects.get(id).size() == 1 ? 1 : 0;
    } else if (acknowledged.stream().anyMatch(call -> call.endedBefore(read))) {
      never++;
      fault(id, "acknowledged but not %s: %s".formatted(words.done(), workload.absent(id)));
    } else {
      unseen++;
    }
  }

  /** An attempt made after the read completed cannot have caused an effect in it. */
  private List<R> before(String id) {
    return attempts.getOrDefault(id, List.of()).stream()
        .filter(
            attempt -> workload.call(attempt).invocation().index() < Values.result(read).index())
        .toList();
  }

  /** The counterexample shows the first violation. */
  private void fault(String id, String what) {
    Sketch sketch = findings.add("%s %s", Values.plain(id), what);
    if (findings.count() == 1) {
      before(id).forEach(attempt -> sketch.culprit(workload.call(attempt)));
      sketch.context(read);
    }
  }

  private String faults() {
    List<String> parts = new ArrayList<>();
    if (twice > 0) {
      parts.add(
          "%d %s%s %s more than once"
              .formatted(twice, words.thing(), twice == 1 ? "" : "s", words.done()));
    }
    if (never > 0) {
      parts.add("%d acknowledged but never %s".formatted(never, words.done()));
    }
    if (strange > 0) {
      parts.add("%d %s without a matching request".formatted(strange, words.done()));
    }
    return "%s (of %d %s)".formatted(String.join(", ", parts), attempts.size(), words.asked());
  }
}
