package dev.troupe.simulation.disk;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;

/** A file that tracks which of its bytes would survive a crash. */
final class SimulatedFile {

  private static final int SECTOR_BYTES = 512;

  /** A change that has not been fsynced. */
  private sealed interface Change {
    record Append(byte[] bytes) implements Change {}

    record Truncate(int size) implements Change {}

    record Rewrite(int from, byte[] bytes) implements Change {}
  }

  private final Changes<Change> changes = new Changes<>();
  private final Bytes live;
  private final Bytes durable;

  SimulatedFile(byte[] content) {
    live = new Bytes(content);
    durable = new Bytes(content);
  }

  int size() {
    return live.size();
  }

  byte[] copy() {
    return live.copy();
  }

  void append(byte[] bytes, long now) {
    live.append(bytes);
    changes.add(new Change.Append(bytes), now);
  }

  void truncate(long newSize, long now) {
    live.truncate((int) Math.min(live.size(), newSize));
    changes.add(new Change.Truncate(live.size()), now);
  }

  /** Writes the existing content again, from this position on. */
  void rewrite(int from, long now) {
    byte[] bytes = Arrays.copyOfRange(live.array(), from, live.size());
    changes.add(new Change.Rewrite(from, bytes), now);
  }

  /** Starts an fsync. The content is durable only from {@code endsAt} on. */
  void force(long now, long endsAt) {
    settle(now);
    changes.force(endsAt);
  }

  /**
   * Simulates a failed fsync on Linux: unwritten data stays readable until the power fails, but
   * counts as clean, so no later fsync writes it.
   */
  void forceFailed(RandomGenerator random) {
    changes.forceFailed(
        change ->
            switch (change) {
              case Change.Append(byte[] bytes) ->
                  new Change.Append(Arrays.copyOf(torn(bytes, random), bytes.length));
              case Change.Rewrite rewrite -> begun(rewrite, random);
              case Change.Truncate truncate -> truncate;
            });
  }

  private void settle(long now) {
    changes.settle(now, change -> apply(durable, change));
  }

  int read(ByteBuffer target, long position) {
    int from = (int) Math.min(position, live.size());
    int length = Math.min(target.remaining(), live.size() - from);
    target.put(live.array(), from, length);
    return length;
  }

  /** Flips one bit, both on disk and in what is read from now on. */
  void rot(long now, RandomGenerator random) {
    settle(now);
    if (live.size() > 0) {
      int at = random.nextInt(live.size());
      byte bit = (byte) (1 << random.nextInt(8));
      live.flip(at, bit);
      if (at < durable.size()) {
        durable.flip(at, bit);
      }
    }
  }

  /** Returns one of the contents that a crash could leave. */
  SimulatedFile afterCrash(long now, RandomGenerator random) {
    settle(now);
    List<Change> unforced = changes.unsafe(now);
    int kept = random.nextInt(unforced.size() + 1);
    Bytes left = new Bytes(durable.copy());
    for (Change change : unforced.subList(0, kept)) {
      apply(left, change);
    }
    if (kept < unforced.size()) {
      switch (unforced.get(kept)) {
        case Change.Append(byte[] bytes) -> left.append(torn(bytes, random));
        case Change.Rewrite rewrite -> apply(left, begun(rewrite, random));
        case Change.Truncate truncate -> {}
      }
    }
    byte[] content = left.copy();
    return new SimulatedFile(random.nextInt(4) == 0 ? withLostSectors(content, random) : content);
  }

  private static void apply(Bytes content, Change change) {
    switch (change) {
      case Change.Append(byte[] bytes) -> content.append(bytes);
      case Change.Truncate(int size) -> content.truncate(size);
      case Change.Rewrite(int from, byte[] bytes) -> content.write(from, bytes);
    }
  }

  /** Returns a random prefix of the rewrite. After it the disk keeps its old content. */
  private static Change.Rewrite begun(Change.Rewrite rewrite, RandomGenerator random) {
    int written = random.nextInt(rewrite.bytes().length + 1);
    return new Change.Rewrite(rewrite.from(), Arrays.copyOf(rewrite.bytes(), written));
  }

  /** Returns a prefix of the bytes, followed by nothing, zeros or garbage. */
  private static byte[] torn(byte[] bytes, RandomGenerator random) {
    int written = random.nextInt(3) == 0 ? 0 : random.nextInt(bytes.length + 1);
    byte[] part = Arrays.copyOf(bytes, random.nextBoolean() ? written : bytes.length);
    byte[] rest = new byte[part.length - written];
    if (random.nextBoolean()) {
      random.nextBytes(rest);
    }
    System.arraycopy(rest, 0, part, written, rest.length);
    return part;
  }

  /** Sectors reach the disk in any order, so some that were not fsynced can be missing. */
  private byte[] withLostSectors(byte[] content, RandomGenerator random) {
    byte[] result = content.clone();
    for (int from = Math.min(durable.size(), result.length); from < result.length; ) {
      int to = Math.min(result.length, (from / SECTOR_BYTES + 1) * SECTOR_BYTES);
      if (random.nextInt(3) == 0) {
        Arrays.fill(result, from, to, (byte) 0);
      }
      from = to;
    }
    return result;
  }
}
