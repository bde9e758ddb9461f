package dev.troupe.log.lsm;

import java.util.Arrays;

/** A Bloom filter (Bloom 1970) of the keys in a file, with about 1 % false positives. */
final class KeyFilter {

  private static final int BITS_EACH = 10;
  private static final int PROBES = 7;

  /** Bit numbers must fit into an {@code int}. */
  private static final int MAX_BYTES = Integer.MAX_VALUE / 8;

  /**
   * Collects the keys of a file. It keeps their hashes, to size the filter exactly. Beyond {@link
   * #MAX_HASHES} it sizes the filter by the expected number instead, which bounds its memory.
   */
  static final class Builder {

    static final int MAX_HASHES = 1 << 20;

    private final long expectedKeys;
    private long[] hashes = new long[1024];
    private int count;
    private long previous;
    private KeyFilter filter;

    /**
     * @param expectedKeys if it is too low, the filter has more false positives
     */
    Builder(long expectedKeys) {
      this.expectedKeys = expectedKeys;
    }

    void add(byte[] key) {
      long hash = hash(key);
      if (count > 0 && hash == previous) {
        return; // the keys of a family are adjacent
      }
      previous = hash;
      if (filter == null && count == MAX_HASHES) {
        filter = build(Math.max(count, expectedKeys));
        hashes = null;
      }
      if (filter != null) {
        filter.add(hash);
        return;
      }
      if (count == hashes.length) {
        hashes = Arrays.copyOf(hashes, 2 * count);
      }
      hashes[count++] = hash;
    }

    KeyFilter build() {
      return filter != null ? filter : build(count);
    }

    private KeyFilter build(long keys) {
      var sized =
          new KeyFilter(new byte[Math.clamp(Math.ceilDiv(keys * BITS_EACH, 8), 8, MAX_BYTES)]);
      for (int i = 0; i < count; i++) {
        sized.add(hashes[i]);
      }
      return sized;
    }
  }

  private final byte[] bits;

  /**
   * @param bits as returned by {@link #bytes}
   */
  KeyFilter(byte[] bits) {
    this.bits = bits;
  }

  byte[] bytes() {
    return bits;
  }

  /** Estimates the number of keys from the fraction of bits that are set. */
  long estimatedKeys() {
    long clear = 1;
    for (byte next : bits) {
      clear += Byte.SIZE - Integer.bitCount(next & 0xff);
    }
    double all = 8.0 * bits.length + 1;
    return Math.round(-all / PROBES * StrictMath.log(clear / all));
  }

  private void add(long hash) {
    for (int i = 0; i < PROBES; i++) {
      int bit = bit(hash, i);
      bits[bit >>> 3] |= (byte) (1 << (bit & 7));
    }
  }

  boolean mayHave(byte[] key) {
    long hash = hash(key);
    for (int i = 0; i < PROBES; i++) {
      int bit = bit(hash, i);
      if ((bits[bit >>> 3] & 1 << (bit & 7)) == 0) {
        return false;
      }
    }
    return true;
  }

  /** Derives all probes from two hashes (Kirsch and Mitzenmacher 2006). */
  private int bit(long hash, int probe) {
    int mixed = (int) hash + probe * ((int) (hash >>> 32) | 1);
    return (int) (Integer.toUnsignedLong(mixed) * (8L * bits.length) >>> 32);
  }

  /** FNV-1a with a final mixing step. Filters are stored, so it must never change. */
  private static long hash(byte[] key) {
    long hash = 0xcbf29ce484222325L;
    for (byte next : key) {
      hash = (hash ^ next & 0xff) * 0x100000001b3L;
    }
    hash = (hash ^ hash >>> 32) * 0xd6e8feb86659fd93L;
    return hash ^ hash >>> 32;
  }
}
