package dev.troupe.benchmarks.rumour;

import dev.troupe.membership.gossip.Entry;
import java.util.BitSet;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** A Bloom filter of entry versions, with ten bits per entry and 1 % false positives. */
final class Bloom {

  private static final int BITS_EACH = 10;
  private static final int HASHES = 7;

  private final int bits;
  private final long salt;
  private final BitSet set = new BitSet();

  Bloom(Iterable<Entry> entries, int size, long salt) {
    this.bits = Math.max(64, size * BITS_EACH);
    this.salt = salt;
    entries.forEach(entry -> positions(entry).forEach(set::set));
  }

  boolean contains(Entry entry) {
    return positions(entry).allMatch(set::get);
  }

  private IntStream positions(Entry entry) {
    long key = entry.origin().hashCode() * 1_000_003L + entry.incarnation() * 31 + entry.version();
    var hashes = new SplittableRandom(key * 0x9e3779b97f4a7c15L ^ salt);
    return IntStream.range(0, HASHES).map(i -> hashes.nextInt(bits));
  }

  int bytes() {
    return bits / 8;
  }
}
