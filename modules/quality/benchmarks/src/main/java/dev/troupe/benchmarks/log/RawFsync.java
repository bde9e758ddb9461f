package dev.troupe.benchmarks.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;

/** Measures the raw disk: sequential small appends, each followed by an fsync. */
final class RawFsync {

  private static final int TIMES = 1_000;

  private RawFsync() {}

  static double medianMicros(Path folder) throws IOException {
    Path file = folder.resolve("raw");
    long[] nanos = new long[TIMES];
    try (var channel =
        FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      for (int i = 0; i < TIMES; i++) {
        channel.write(ByteBuffer.allocate(Driver.COMMAND_BYTES));
        long begin = System.nanoTime();
        channel.force(false);
        nanos[i] = System.nanoTime() - begin;
      }
    } finally {
      Files.deleteIfExists(file);
    }
    Arrays.sort(nanos);
    return nanos[TIMES / 2] / 1e3;
  }
}
