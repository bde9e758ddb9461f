package dev.troupe.harness.injection;

import dev.troupe.core.settings.SettingsException;
import dev.troupe.log.storage.AppendFile;
import dev.troupe.log.storage.ForwardingStorage;
import dev.troupe.log.storage.Storage;
import dev.troupe.simulation.fault.DiskCondition;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The disk of a node under test, which is full, slow or failing on the launcher's command.
 *
 * <p>It also records how much of each file has been fsynced, in a place that survives the process.
 * A killed process keeps everything that it wrote, and a {@linkplain #cutPower power cut} discards
 * what was not fsynced.
 */
public final class FaultyDisk {

  /** The prefix of the launcher's commands for the disk. */
  static final String PREFIX = "disk ";

  private static final Pattern COMMAND =
      Pattern.compile(PREFIX + "full=(true|false) failing=(true|false) latency=(\\S+)");

  /** A subfolder of the data folder with one record per data file: its fsynced length. */
  private static final String NOTES = "forced";

  private volatile DiskCondition condition;

  FaultyDisk(DiskCondition condition) {
    this.condition = condition;
  }

  /** Returns a command such as {@code disk full=false failing=false latency=PT0.2S}. */
  public static String command(DiskCondition it) {
    return PREFIX
        + "full=%s failing=%s latency=%s".formatted(it.full(), it.failing(), it.latency());
  }

  /**
   * @throws SettingsException if the line is not a {@link #command}
   */
  static DiskCondition parse(String line) {
    Matcher parts = COMMAND.matcher(line);
    try {
      if (parts.matches()) {
        return new DiskCondition(
            Boolean.parseBoolean(parts.group(1)),
            Boolean.parseBoolean(parts.group(2)),
            Duration.parse(parts.group(3)));
      }
    } catch (DateTimeParseException e) {
      // reported below
    }
    throw new SettingsException(
        "'%s' is not a disk condition: give a line such as disk full=true failing=false latency=PT0.2S"
            .formatted(line));
  }

  void change(DiskCondition other) {
    condition = other;
  }

  /**
   * Wraps a folder so that it is on this disk.
   *
   * @param data the node's data folder, which contains it
   */
  Storage over(Storage folder, Path data, String name) throws IOException {
    return new Folder(folder, Files.createDirectories(data.resolve(NOTES).resolve(name)));
  }

  /**
   * Truncates each file of a killed node at a random point in the part that was not fsynced, so
   * that the last write is torn. File names are unaffected.
   *
   * @param data the node's data folder
   */
  public static void cutPower(Path data, RandomGenerator random) throws IOException {
    for (Path note : files(data.resolve(NOTES))) {
      Path file = data.resolve(data.resolve(NOTES).relativize(note));
      if (Files.exists(file)) {
        long forced = ByteBuffer.wrap(Files.readAllBytes(note)).getLong();
        try (var channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
          long unforced = channel.size() - forced;
          if (unforced > 0) {
            channel.truncate(forced + random.nextLong(unforced));
          }
        }
      }
    }
  }

  /**
   * Flips one bit in one of a node's files. Every non-empty file is equally likely.
   *
   * @param data the node's data folder
   * @return false if the node has no data
   */
  public static boolean rotAnyFile(Path data, RandomGenerator random) throws IOException {
    var candidates = new ArrayList<Path>();
    for (Path file : files(data)) {
      if (!file.startsWith(data.resolve(NOTES)) && Files.size(file) > 0) {
        candidates.add(file);
      }
    }
    if (candidates.isEmpty()) {
      return false;
    }
    Path victim = candidates.get(random.nextInt(candidates.size()));
    try (var file = new RandomAccessFile(victim.toFile(), "rw")) {
      long position = random.nextLong(file.length());
      file.seek(position);
      int damaged = file.read() ^ (1 << random.nextInt(Byte.SIZE));
      file.seek(position);
      file.write(damaged);
    }
    return true;
  }

  /** Sorted, so that a seed makes the same choices again. */
  private static List<Path> files(Path folder) throws IOException {
    if (Files.notExists(folder)) {
      return List.of();
    }
    try (var all = Files.walk(folder)) {
      return all.filter(Files::isRegularFile).sorted().toList();
    }
  }

  private final class Folder extends ForwardingStorage {

    private final Path notes;

    Folder(Storage folder, Path notes) {
      super(folder);
      this.notes = notes;
    }

    @Override
    public long usableBytes() throws IOException {
      return condition.full() ? 0 : storage.usableBytes();
    }

    /** An existing file without a record counts as fully fsynced. */
    @Override
    public AppendFile openForAppend(String file) throws IOException {
      Path path = notes.resolve(file);
      boolean known = Files.exists(path);
      AppendFile opened = storage.openForAppend(file);
      MappedByteBuffer forced = map(path);
      if (!known) {
        forced.putLong(0, storage.size(file));
      }
      return appending(opened, file, forced);
    }

    @Override
    public void truncate(String file, long size) throws IOException {
      storage.truncate(file, size);
      Path path = notes.resolve(file);
      if (Files.exists(path)) {
        MappedByteBuffer forced = map(path);
        forced.putLong(0, Math.min(size, forced.getLong(0)));
      }
    }

    @Override
    public void rename(String from, String to) throws IOException {
      storage.rename(from, to);
      if (Files.exists(notes.resolve(from))) {
        Files.move(notes.resolve(from), notes.resolve(to), StandardCopyOption.REPLACE_EXISTING);
      } else {
        Files.deleteIfExists(notes.resolve(to));
      }
    }

    @Override
    public void delete(String file) throws IOException {
      storage.delete(file);
      Files.deleteIfExists(notes.resolve(file));
    }

    @Override
    public void forceFolder() throws IOException {
      waitForDisk();
      storage.forceFolder();
    }

    /** Memory-mapped, so that updates are cheap and survive a killed process. */
    private MappedByteBuffer map(Path path) throws IOException {
      try (var channel =
          FileChannel.open(
              path, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
        return channel.map(FileChannel.MapMode.READ_WRITE, 0, Long.BYTES);
      }
    }

    private void waitForDisk() throws IOException {
      DiskCondition now = condition;
      if (!now.latency().isZero()) {
        LockSupport.parkNanos(now.latency().toNanos());
      }
      if (now.failing()) {
        throw new IOException(describe() + ": injected fsync failure");
      }
    }

    private AppendFile appending(AppendFile file, String name, MappedByteBuffer forced) {
      return new AppendFile() {

        @Override
        public void append(ByteBuffer bytes) throws IOException {
          if (condition.full() && bytes.hasRemaining()) {
            throw new IOException(
                "%s/%s: No space left on device (injected fault)".formatted(describe(), name));
          }
          file.append(bytes);
        }

        @Override
        public void force() throws IOException {
          waitForDisk();
          long size = storage.size(name);
          file.force();
          forced.putLong(0, size);
        }

        @Override
        public void close() throws IOException {
          file.close();
        }
      };
    }
  }
}
