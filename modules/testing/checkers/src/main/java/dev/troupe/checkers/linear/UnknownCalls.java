package dev.troupe.checkers.linear;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * The calls of unknown outcome. Each may be linearized at any time after its invocation, or never.
 * Equal calls form a group and are used in invocation order, so a thousand lost writes of one value
 * are a single choice.
 */
final class UnknownCalls {
  private final int[] kinds;
  private final int notBlind;
  private final int[][] calls; // by group, in invocation order
  private final int[][] invoked;
  private final int[] taken;
  private final int[] firstBit;
  private final long[] used;

  /**
   * @param all the unknown calls, in invocation order
   * @param offset the index of the first of them among all calls
   * @param blind whether an action is {@linkplain Action#blind blind}, by its number
   */
  UnknownCalls(List<Attempt> all, int offset, IntPredicate blind) {
    Map<Integer, List<Integer>> groups = new TreeMap<>();
    for (int i = 0; i < all.size(); i++) {
      groups.computeIfAbsent(all.get(i).kind(), any -> new ArrayList<>()).add(i);
    }
    kinds = blindLast(groups.keySet(), blind);
    notBlind = (int) IntStream.of(kinds).filter(blind.negate()).count();
    calls = new int[kinds.length][];
    invoked = new int[kinds.length][];
    taken = new int[kinds.length];
    firstBit = new int[kinds.length];
    used = new long[all.size() / Long.SIZE + 1];
    int bit = 0;
    for (int group = 0; group < kinds.length; group++) {
      List<Integer> members = groups.get(kinds[group]);
      calls[group] = members.stream().mapToInt(i -> offset + i).toArray();
      invoked[group] = members.stream().mapToInt(i -> all.get(i).invoked()).toArray();
      firstBit[group] = bit;
      bit += members.size();
    }
  }

  /** Returns the number of groups. */
  int groups() {
    return kinds.length;
  }

  /** Returns the number of groups that are not blind. They precede the blind ones. */
  int notBlind() {
    return notBlind;
  }

  int kind(int group) {
    return kinds[group];
  }

  private static int[] blindLast(Collection<Integer> kinds, IntPredicate blind) {
    IntStream first = kinds.stream().mapToInt(kind -> kind).filter(blind.negate());
    IntStream last = kinds.stream().mapToInt(kind -> kind).filter(blind);
    return IntStream.concat(first, last).toArray();
  }

  /** Returns whether the group has an unused call that was invoked before this index. */
  boolean available(int group, int before) {
    return taken[group] < calls[group].length && invoked[group][taken[group]] < before;
  }

  /** Uses the group's next call, and returns its index. */
  int take(int group) {
    int bit = firstBit[group] + taken[group];
    used[bit / Long.SIZE] |= 1L << bit;
    return calls[group][taken[group]++];
  }

  /** Undoes the group's last {@link #take}. */
  void giveBack(int group) {
    int bit = firstBit[group] + --taken[group];
    used[bit / Long.SIZE] &= ~(1L << bit);
  }

  /** Returns the bit set of the used calls, which the caller must not modify. */
  long[] used() {
    return used;
  }
}
