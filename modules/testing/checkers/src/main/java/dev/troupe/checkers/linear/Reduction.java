package dev.troupe.checkers.linear;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;

/**
 * Minimizes a history that is not linearizable by removing calls (delta debugging, Zeller and
 * Hildebrandt, 2002).
 *
 * <p>The remainder must fail for the same reason: it has the same culprit, and every observed value
 * other than the initial one keeps at least one call that wrote it. In the result, no call can be
 * removed under this rule, alone or together with one that depends on it, unless the step limit was
 * reached first.
 */
final class Reduction {
  private static final int FEW = 16;

  /** The number of steps that may be spent on minimizing a counterexample. */
  private static final long MAX_STEPS = 20_000_000;

  private final Transitions<?> transitions;
  private final Attempt culprit;
  private final Budget limits;
  private final BitSet brought = new BitSet();
  private List<Attempt> kept;
  private long stepsLeft = MAX_STEPS;

  Reduction(List<Attempt> attempts, Attempt culprit, Transitions<?> transitions, Budget limits) {
    this.transitions = transitions;
    this.culprit = culprit;
    this.limits = limits;
    // Calls invoked after the culprit returned cannot explain it, so the rest still fails.
    this.kept = attempts.stream().filter(a -> a.invoked() < culprit.ended()).toList();
    kept.forEach(a -> transitions.action(a.kind()).brings().forEach(brought::set));
  }

  /** Returns the remaining calls in order, including the culprit. */
  List<Attempt> minimize() {
    beginNearTheCulprit();
    int chunk = Math.max(1, kept.size() / 2);
    while (stepsLeft > 0) {
      boolean shorter = pass(chunk);
      if (chunk == 1 && !shorter && !passOfPairs()) {
        break;
      }
      chunk = Math.max(1, chunk / 2);
    }
    return kept;
  }

  /**
   * First tries the last calls and the writes that they observe, which usually suffice. With a
   * million calls, every other attempt costs a million steps.
   */
  private void beginNearTheCulprit() {
    for (int last = FEW; last < kept.size() && stepsLeft > 0; last *= 4) {
      List<Attempt> end = withOrigins(kept.size() - last);
      if (sameReason(end)) {
        kept = end;
        return;
      }
    }
  }

  /**
   * Returns the calls from this index on, the culprit, and the last earlier write of each value.
   */
  private List<Attempt> withOrigins(int from) {
    BitSet wanted = new BitSet();
    Deque<Attempt> some = new ArrayDeque<>();
    boolean hasCulprit = false;
    for (int place = kept.size() - 1; place >= 0 && (place >= from || !wanted.isEmpty()); place--) {
      Attempt attempt = kept.get(place);
      Action<?> action = transitions.action(attempt.kind());
      if (place >= from || attempt == culprit || action.brings().stream().anyMatch(wanted::get)) {
        some.addFirst(attempt);
        hasCulprit |= attempt == culprit;
        action.brings().forEach(wanted::clear);
        action.observes().forEach(wanted::set);
        wanted.clear(Numbering.NOTHING);
      }
    }
    if (!hasCulprit) {
      some.addFirst(culprit);
    }
    return List.copyOf(some);
  }

  /** Tries to remove each chunk once, and returns whether any was removed. */
  private boolean pass(int chunk) {
    int before = kept.size();
    int from = 0;
    while (from < kept.size() && stepsLeft > 0) {
      List<Attempt> fewer = without(from, Math.min(kept.size(), from + chunk));
      if (fewer.size() < kept.size() && sameReason(fewer)) {
        kept = fewer;
      } else {
        from += chunk;
      }
    }
    return kept.size() < before;
  }

  /**
   * Tries to remove each call together with the next one that depends on it, such as an acquire
   * with its release. Returns whether any pair was removed.
   */
  private boolean passOfPairs() {
    int before = kept.size();
    int one = 0;
    while (one < kept.size() && stepsLeft > 0) {
      int other = nextThatNeeds(one);
      if (other < 0 || !leaveOut(one, other)) {
        one++;
      }
    }
    return kept.size() < before;
  }

  private int nextThatNeeds(int one) {
    List<Integer> brings = transitions.action(kept.get(one).kind()).brings();
    for (int other = one + 1; other < kept.size(); other++) {
      for (int value : transitions.action(kept.get(other).kind()).observes()) {
        if (value != Numbering.NOTHING && brings.contains(value)) {
          return other;
        }
      }
    }
    return -1;
  }

  private boolean leaveOut(int one, int other) {
    List<Attempt> fewer = new ArrayList<>(kept);
    fewer.remove(other);
    fewer.remove(one);
    boolean same = fewer.contains(culprit) && sameReason(fewer);
    kept = same ? fewer : kept;
    return same;
  }

  private List<Attempt> without(int from, int to) {
    List<Attempt> fewer = new ArrayList<>(kept.subList(0, from));
    if (kept.subList(from, to).contains(culprit)) {
      fewer.add(culprit);
    }
    fewer.addAll(kept.subList(to, kept.size()));
    return fewer;
  }

  private boolean sameReason(List<Attempt> fewer) {
    stepsLeft -= fewer.size();
    if (!originsStay(fewer)) {
      return false;
    }
    Budget budget = limits.part(stepsLeft);
    Finding finding = new Search(fewer, transitions, budget).run();
    stepsLeft -= budget.steps();
    return finding instanceof Finding.Unexplained none && none.culprit().equals(culprit);
  }

  private boolean originsStay(List<Attempt> fewer) {
    BitSet still = new BitSet();
    fewer.forEach(a -> transitions.action(a.kind()).brings().forEach(still::set));
    for (Attempt attempt : fewer) {
      for (int value : transitions.action(attempt.kind()).observes()) {
        if (value != Numbering.NOTHING && brought.get(value) && !still.get(value)) {
          return false;
        }
      }
    }
    return true;
  }
}
