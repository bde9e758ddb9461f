package dev.troupe.checkers.linear;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The configurations that a search has visited. Each consists of the linearized known calls, the
 * used unknown calls, and the state (Lowe, "Testing for linearizability", 2017, §4).
 *
 * <p>A configuration is also skipped if one with the same known calls and state, but a subset of
 * its unknown calls, was visited: that one allows all the same continuations.
 *
 * <p>The leading full words of the known set are stored only as a count, so an entry's size depends
 * on the concurrency, not on the length of the history. Entries are packed into large chunks: the
 * bucket's next entry and the hash, the full words and the state, two lengths, then the words. An
 * entry's address is its chunk and, in the lower 16 bits, its offset.
 */
final class Visited {
  private static final int HEADER = 3;
  private static final int CHUNK_BITS = 16;
  private static final int CHUNK = 1 << CHUNK_BITS;

  /** Most searches are short, and clearing a whole chunk would take longer than they do. */
  private static final int FIRST_CHUNK = 1 << 9;

  private static final int NO_ENTRY = -1;

  private final Budget budget;
  private final List<long[]> chunks = new ArrayList<>();
  private final List<Integer> ends = new ArrayList<>(); // the used length of each full chunk
  private long[] chunk = new long[FIRST_CHUNK];
  private int end;
  private long bytes;
  private int[] buckets = emptyBuckets(64);
  private int size;

  /** Every entry that is compared counts as a step of the budget. */
  Visited(Budget budget) {
    this.budget = budget;
    chunks.add(chunk);
  }

  /**
   * Adds a configuration.
   *
   * @param base a lower bound on the number of full words in {@code known}
   * @param limit the index from which the words of {@code known} are empty
   * @return false if it was visited, or is subsumed by one that was
   */
  boolean add(int state, long[] known, int base, int limit, long[] used) {
    int first = base;
    while (first < limit && known[first] == -1L) {
      first++;
    }
    int last = limit;
    while (last > first && known[last - 1] == 0) {
      last--;
    }
    int usedWords = used.length;
    while (usedWords > 0 && used[usedWords - 1] == 0) {
      usedWords--;
    }
    long key = (long) first << 32 | state;
    int words = last - first;
    long mixed = Mix.of(key);
    for (int i = first; i < last; i++) {
      mixed = Mix.of(mixed ^ known[i]);
    }
    int hash = (int) mixed;
    int at = buckets[hash & (buckets.length - 1)];
    while (at != NO_ENTRY) {
      budget.step();
      long[] in = chunks.get(at >>> CHUNK_BITS);
      int place = at & (CHUNK - 1);
      if (in[place + 1] == key && covers(in, place, words, known, first, used, usedWords)) {
        return false;
      }
      at = (int) (in[place] >>> 32);
    }
    append(key, hash, known, first, words, used, usedWords);
    return true;
  }

  /** Returns the memory used. */
  long bytes() {
    return bytes + 4L * buckets.length;
  }

  private static boolean covers(
      long[] in, int at, int words, long[] known, int first, long[] used, int usedWords) {
    int itsWords = (int) (in[at + 2] >>> 32);
    int itsUsed = (int) in[at + 2];
    int place = at + HEADER;
    if (itsWords != words
        || itsUsed > usedWords
        || !Arrays.equals(in, place, place + words, known, first, first + words)) {
      return false;
    }
    place += words;
    for (int i = 0; i < itsUsed; i++) {
      if ((in[place + i] & ~used[i]) != 0) {
        return false;
      }
    }
    return true;
  }

  private void append(
      long key, int hash, long[] known, int first, int words, long[] used, int usedWords) {
    if (++size > buckets.length) {
      rehash();
    }
    int length = HEADER + words + usedWords;
    if (end + length > chunk.length) {
      bytes += 8L * chunk.length;
      ends.add(end);
      chunk = new long[Math.max(CHUNK, length)];
      chunks.add(chunk);
      end = 0;
    }
    chunk[end + 1] = key;
    chunk[end + 2] = (long) words << 32 | usedWords;
    System.arraycopy(known, first, chunk, end + HEADER, words);
    System.arraycopy(used, 0, chunk, end + HEADER + words, usedWords);
    link(chunks.size() - 1, end, hash);
    end += length;
  }

  private void link(int chunk, int place, int hash) {
    int bucket = hash & (buckets.length - 1);
    chunks.get(chunk)[place] = (long) buckets[bucket] << 32 | hash & 0xffff_ffffL;
    buckets[bucket] = chunk << CHUNK_BITS | place;
  }

  private void rehash() {
    buckets = emptyBuckets(2 * buckets.length);
    for (int number = 0; number < chunks.size(); number++) {
      long[] in = chunks.get(number);
      int stop = number < ends.size() ? ends.get(number) : end;
      for (int place = 0; place < stop; ) {
        link(number, place, (int) in[place]);
        place += HEADER + (int) (in[place + 2] >>> 32) + (int) in[place + 2];
      }
    }
  }

  private static int[] emptyBuckets(int count) {
    int[] buckets = new int[count];
    Arrays.fill(buckets, NO_ENTRY);
    return buckets;
  }
}
