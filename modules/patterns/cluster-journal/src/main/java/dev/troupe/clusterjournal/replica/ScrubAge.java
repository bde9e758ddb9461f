package dev.troupe.clusterjournal.replica;

import dev.troupe.core.node.MonotonicClock;
import dev.troupe.core.node.WallClock;
import dev.troupe.log.storage.ChecksummedFile;
import dev.troupe.log.storage.CorruptFileException;
import dev.troupe.log.storage.Storage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.apiguardian.api.API;

/**
 * The time since a replica's last complete scrub. The file {@code scrubbed} carries it over a
 * restart, as a wall clock time in epoch milliseconds. A wrong clock only moves one scrub.
 */
@API(status = API.Status.INTERNAL)
public final class ScrubAge {
  private static final String NAME = "scrubbed";
  private static final long MAGIC = 0x54726f7570655343L; // "TroupeSC"

  private final Storage storage;
  private final WallClock wall;
  private final MonotonicClock clock;
  private volatile long scrubbedAt;

  public ScrubAge(Storage storage, WallClock wall, MonotonicClock clock) {
    this.storage = storage;
    this.wall = wall;
    this.clock = clock;
    this.scrubbedAt = clock.nanos();
  }

  void load() throws IOException {
    try {
      long millis =
          wall.now().toEpochMilli() - ChecksummedFile.read(storage, NAME, MAGIC).body().getLong();
      // A time in the future counts as age too, or it would postpone the scrub at every start.
      scrubbedAt = clock.nanos() - TimeUnit.MILLISECONDS.toNanos(Math.abs(millis));
    } catch (NoSuchFileException | CorruptFileException e) {
      reset();
    }
  }

  void reset() throws IOException {
    scrubbedAt = clock.nanos();
    var body = ByteBuffer.allocate(Long.BYTES).putLong(0, wall.now().toEpochMilli());
    new ChecksummedFile(MAGIC, 1, body).write(storage, NAME);
  }

  /** Any thread. */
  Duration get() {
    return Duration.ofNanos(clock.nanos() - scrubbedAt);
  }
}
