package dev.troupe.consensus.outcome;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.apiguardian.api.API;

/**
 * The difference between two byte arrays. It is a sequence of instructions of two 32-bit integers:
 * an offset and a length copy from the base, and -1 and a length insert the bytes that follow.
 */
@API(status = API.Status.INTERNAL)
public final class Delta {
  private static final int INSERT = -1;
  private static final int BLOCK = 32;

  private Delta() {}

  /** Finds the blocks of the base in the target, as rsync does, in linear time. */
  public static byte[] between(byte[] base, byte[] target) {
    var from = ByteBuffer.wrap(base);
    var to = ByteBuffer.wrap(target);
    int[] blocks = new int[2 * base.length / BLOCK + 1];
    for (int at = base.length - BLOCK; at >= 0; at -= BLOCK) {
      blocks[slot(from, at, blocks.length)] = at;
    }
    var delta = new ByteArrayOutputStream();
    int done = 0;
    int shift = 0;
    for (int at = 0; at + BLOCK <= target.length; at = Math.max(at + 1, done)) {
      // Prefer the position that continues the last copy: equal blocks may occur many times.
      int source =
          common(base, at + shift, target, at) >= BLOCK
              ? at + shift
              : blocks[slot(to, at, blocks.length)];
      int length = common(base, source, target, at);
      if (length >= BLOCK) {
        shift = source - at;
        int start = at;
        while (start > done && start + shift > 0 && base[start + shift - 1] == target[start - 1]) {
          start--;
        }
        insert(delta, target, done, start);
        done = at + length;
        instruction(delta, start + shift, done - start);
      }
    }
    insert(delta, target, done, target.length);
    return delta.toByteArray();
  }

  /** Returns the target, or other bytes if the base is not the one that the delta was made for. */
  static byte[] apply(byte[] base, byte[] delta) {
    var target = new ByteArrayOutputStream(base.length + delta.length);
    for (var in = ByteBuffer.wrap(delta); in.hasRemaining(); ) {
      int offset = in.getInt();
      int length = in.getInt();
      if (offset == INSERT) {
        target.write(delta, in.position(), length);
        in.position(in.position() + length);
      } else if (offset + length <= base.length) {
        target.write(base, offset, length);
      }
    }
    return target.toByteArray();
  }

  private static int slot(ByteBuffer bytes, int at, int slots) {
    long hash = 0;
    for (int i = 0; i < BLOCK; i += Long.BYTES) {
      hash = Long.rotateLeft((hash ^ bytes.getLong(at + i)) * 0x9E3779B97F4A7C15L, 29);
    }
    return Math.floorMod(hash, slots);
  }

  private static int common(byte[] base, int source, byte[] target, int at) {
    int mismatch =
        Arrays.mismatch(
            base, Math.min(source, base.length), base.length, target, at, target.length);
    return mismatch < 0 ? target.length - at : mismatch;
  }

  private static void insert(ByteArrayOutputStream delta, byte[] target, int from, int to) {
    if (from < to) {
      instruction(delta, INSERT, to - from);
      delta.write(target, from, to - from);
    }
  }

  private static void instruction(ByteArrayOutputStream delta, int offset, int length) {
    delta.writeBytes(ByteBuffer.allocate(2 * Integer.BYTES).putInt(offset).putInt(length).array());
  }
}
