package dev.troupe.checkers.linear;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Stream;

/**
 * Searches for an order of the calls that satisfies the model and respects real time. It is a
 * depth-first search with backtracking (Wing and Gong, 1993) that visits each configuration once
 * (Lowe, 2017).
 *
 * <p>Three rules prune it. An eager action is taken without trying alternatives. Among equal
 * pending calls, only the one that returns first is tried. A call of unknown outcome is tried last,
 * and only if it changes the effect of the next step.
 */
final class Search {
  private static final int NONE = -1;

  private final Transitions<?> transitions;
  private final Budget budget;
  private final List<Attempt> calls = new ArrayList<>(); // known calls first
  private final Timeline line;
  private final UnknownCalls spare;
  private final Visited visited;
  private final BitSet eager = new BitSet();
  private final BitSet nested;

  private final long[] placed; // a bit set of the known calls that are linearized
  private int fullWords;
  private int state = Transitions.INITIAL;
  private int target; // the state after the most recently found choice

  // The current path. A choice is an event of the timeline or, above those, a group of unknown
  // calls.
  private int depth;
  private final int[] choices;
  private final int[] order;
  private final int[] statesBefore;
  private final BitSet forced = new BitSet();

  // The longest order so far. It is copied only on backtracking, and only from where it differs
  // from the previous copy; otherwise a long history would take quadratic time.
  private int furthest = Timeline.END;
  private int reached;
  private final int[] longest;
  private int same; // the length of its common prefix with the current path
  private boolean isKept = true;
  private final BitSet statesThere = new BitSet();

  Search(List<Attempt> attempts, Transitions<?> transitions, Budget budget) {
    this.transitions = transitions;
    this.budget = budget;
    List<Attempt> known = attempts.stream().filter(Attempt::known).toList();
    List<Attempt> unknown = attempts.stream().filter(call -> !call.known()).toList();
    calls.addAll(known);
    calls.addAll(unknown);
    visited = new Visited(budget);
    line = new Timeline(known);
    spare = new UnknownCalls(unknown, known.size(), kind -> transitions.action(kind).blind());
    nested = nested(known, transitions.kinds());
    for (int call = 0; call < known.size(); call++) {
      eager.set(call, transitions.action(known.get(call).kind()).eager());
    }
    placed = new long[known.size() / Long.SIZE + 1];
    choices = new int[calls.size()];
    order = new int[calls.size()];
    longest = new int[calls.size()];
    statesBefore = new int[calls.size()];
  }

  Finding run() {
    int from = arrive();
    while (line.first() != Timeline.END) {
      if (budget.exceeded(visited.bytes() + transitions.bytes())) {
        return gaveUp();
      }
      int choice = from == NONE ? NONE : nextChoice(from);
      if (choice != NONE) {
        take(choice);
        from = arrive();
      } else if (depth > 0) {
        from = undo();
      } else {
        return unexplained();
      }
    }
    return new Finding.Explained();
  }

  /** Returns the states in which the longest orders ended. */
  List<Integer> statesThere() {
    return statesThere.stream().boxed().toList();
  }

  /**
   * Takes all eager actions. Returns the first choice to try, or none if this configuration was
   * already visited.
   */
  private int arrive() {
    takeWhatIsEager();
    int wall = line.wall();
    if (wall == Timeline.END) {
      return NONE;
    }
    note(wall);
    while (placed[fullWords] == -1L) {
      fullWords++;
    }
    int limit = line.invokedBefore(wall) / Long.SIZE + 1;
    boolean news = visited.add(state, placed, fullWords, limit, spare.used());
    return news ? line.first() : NONE;
  }

  private void takeWhatIsEager() {
    int event = line.first();
    while (line.mayComeNext(event)) {
      int call = line.call(event);
      if (eager.get(call) && allows(calls.get(call).kind()) && losesNothing(call)) {
        forced.set(depth);
        push(event, call);
        event = line.first();
      } else {
        event = line.after(event);
      }
    }
  }

  private boolean losesNothing(int call) {
    return target == state || !nested.get(call) && !twinReturnsBefore(call);
  }

  /** Returns the next choice that the state allows, known calls first. */
  private int nextChoice(int from) {
    int group = Math.max(0, from - behindEvents());
    if (from < behindEvents()) {
      for (int event = from; line.mayComeNext(event); event = line.after(event)) {
        int call = line.call(event);
        if (!twinReturnsBefore(call)
            && allows(calls.get(call).kind())
            && neededSpare(calls.get(call).kind())) {
          return event;
        }
      }
    }
    int groups = lastWasSpare() ? spare.notBlind() : spare.groups();
    int before = groups == 0 ? 0 : calls.get(line.call(line.wall())).ended();
    for (; group < groups; group++) {
      if (spare.available(group, before)
          && allows(spare.kind(group))
          && target != state
          && neededSpare(spare.kind(group))
          && opensSomething(before)) {
        return behindEvents() + group;
      }
    }
    return NONE;
  }

  /** Returns whether any step from the target state passes {@link #neededSpare}. */
  private boolean opensSomething(int before) {
    for (int event = line.first(); line.mayComeNext(event); event = line.after(event)) {
      if (differs(calls.get(line.call(event)).kind())) {
        return true;
      }
    }
    for (int group = 0; group < spare.notBlind(); group++) {
      if (spare.available(group, before) && differs(spare.kind(group))) {
        return true;
      }
    }
    return false;
  }

  private boolean differs(int kind) {
    budget.step();
    int there = transitions.after(target, kind);
    return there != Transitions.REFUSED && there != transitions.after(state, kind);
  }

  private boolean allows(int kind) {
    budget.step();
    target = transitions.after(state, kind);
    return target != Transitions.REFUSED;
  }

  /**
   * Returns false if the last step was an unknown call and the next one reaches the same state
   * without it. That shorter path is explored elsewhere.
   */
  private boolean neededSpare(int kind) {
    return !lastWasSpare() || transitions.after(statesBefore[depth - 1], kind) != target;
  }

  private boolean lastWasSpare() {
    return depth > 0 && !forced.get(depth - 1) && choices[depth - 1] >= behindEvents();
  }

  /**
   * Returns whether an equal call may also come next and returns earlier, so that it goes first.
   */
  private boolean twinReturnsBefore(int call) {
    int kind = calls.get(call).kind();
    for (int event = line.first(); line.mayComeNext(event); event = line.after(event)) {
      int other = line.call(event);
      if (calls.get(other).kind() == kind && line.returnsBefore(other, call)) {
        return true;
      }
    }
    return false;
  }

  private void take(int choice) {
    forced.clear(depth);
    boolean unknown = choice >= behindEvents();
    push(choice, unknown ? spare.take(choice - behindEvents()) : line.call(choice));
  }

  private void push(int choice, int call) {
    choices[depth] = choice;
    order[depth] = call;
    statesBefore[depth] = state;
    depth++;
    state = target;
    if (choice < behindEvents()) {
      line.lift(call);
      placed[call / Long.SIZE] |= 1L << call;
    }
  }

  /** Undoes the last choice and the eager steps after it. Returns the next choice to try. */
  private int undo() {
    boolean wasForced;
    keepLongest();
    do {
      depth--;
      state = statesBefore[depth];
      wasForced = forced.get(depth);
      int call = order[depth];
      if (choices[depth] < behindEvents()) {
        line.putBack(call);
        placed[call / Long.SIZE] &= ~(1L << call);
        fullWords = Math.min(fullWords, call / Long.SIZE);
      } else {
        spare.giveBack(choices[depth] - behindEvents());
      }
    } while (wasForced && depth > 0);
    same = Math.min(same, depth);
    if (wasForced) {
      return NONE;
    }
    int choice = choices[depth];
    return choice < behindEvents() ? line.after(choice) : choice + 1;
  }

  private int behindEvents() {
    return line.events() + 1;
  }

  private void note(int wall) {
    if (wall > furthest) {
      furthest = wall;
      reached = 0;
      statesThere.clear();
    }
    if (wall == furthest) {
      statesThere.set(state);
      if (depth > reached) {
        reached = depth;
        isKept = false;
      }
    }
  }

  private void keepLongest() {
    if (!isKept) {
      System.arraycopy(order, same, longest, same, reached - same);
      same = reached;
      isKept = true;
    }
  }

  private Finding unexplained() {
    Attempt culprit = calls.get(line.call(furthest));
    return new Finding.Unexplained(culprit, longest().toList());
  }

  private Finding gaveUp() {
    return new Finding.GaveUp(budget.exceeded(), (int) longest().filter(Attempt::known).count());
  }

  private Stream<Attempt> longest() {
    keepLongest();
    return Arrays.stream(longest, 0, reached).mapToObj(calls::get);
  }

  /** Returns the calls that enclose an equal call. */
  private static BitSet nested(List<Attempt> known, int kinds) {
    int[] soonest = new int[kinds];
    Arrays.fill(soonest, Attempt.NEVER);
    BitSet nested = new BitSet();
    for (int call = known.size() - 1; call >= 0; call--) {
      Attempt one = known.get(call);
      nested.set(call, soonest[one.kind()] < one.ended());
      soonest[one.kind()] = Math.min(soonest[one.kind()], one.ended());
    }
    return nested;
  }
}
