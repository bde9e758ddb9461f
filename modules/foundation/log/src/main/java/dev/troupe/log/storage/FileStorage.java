package dev.troupe.log.storage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * A folder of the real file system.
 *
 * <p>{@code force} calls {@code fsync} (data and metadata). {@code forceFolder} fsyncs the
 * directory on Linux and macOS; on Windows, which cannot open a directory, it does nothing. Nothing
 * is retried and no failure is swallowed.
 *
 * <p>Do not interrupt threads that use it: an interrupt closes a {@link FileChannel}.
 */
public final class FileStorage implements Storage {

  private static final String LOCK_FILE = ".lock";
  private static final int MAX_TRANSFER_BYTES = 1 << 20;
  private static final boolean FOLDERS_CAN_BE_FORCED =
      !System.getProperty("os.name", "").startsWith("Windows");

  private static final Set<Path> HELD_BY_THIS_JVM = ConcurrentHashMap.newKeySet();

  private final Path folder;

  /** Cached, because finding the file store takes a hundred times as long as querying it. */
  private volatile FileStore disk;

  private FileStorage(Path folder) {
    this.folder = folder;
  }

  /** Opens the folder at this path, creating it and its parents if necessary. */
  public static FileStorage open(Path folder) throws IOException {
    Path absolute = folder.toAbsolutePath().normalize();
    List<Path> parentsOfNew = new ArrayList<>();
    for (Path path = absolute; Files.notExists(path); path = path.getParent()) {
      parentsOfNew.add(path.getParent());
    }
    try {
      Files.createDirectories(absolute);
    } catch (IOException refused) {
      throw new IOException(
          "folder %s cannot be created (%s): allow it, or configure another folder"
              .formatted(absolute, refused),
          refused);
    }
    for (Path parent : parentsOfNew) {
      forceFolder(parent);
    }
    if (!Files.isWritable(absolute)) {
      throw new IOException(
          "folder " + absolute + " is not writable: allow it, or configure another folder");
    }
    return new FileStorage(absolute);
  }

  @Override
  public String describe() {
    return folder.toString();
  }

  @Override
  public List<String> list() throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .filter(Files::isRegularFile)
          .map(file -> file.getFileName().toString())
          .filter(name -> !name.equals(LOCK_FILE))
          .sorted()
          .toList();
    }
  }

  @Override
  public long size(String file) throws IOException {
    return Files.size(folder.resolve(file));
  }

  @Override
  public AppendFile openForAppend(String file) throws IOException {
    // Not APPEND: with an explicit position, a truncated file continues at its new end on every
    // platform.
    FileChannel channel = FileChannel.open(folder.resolve(file), CREATE, WRITE);
    channel.position(channel.size());
    return new AppendChannel(channel);
  }

  @Override
  public ReadFile openForRead(String file) throws IOException {
    return new ReadChannel(FileChannel.open(folder.resolve(file), READ));
  }

  @Override
  public void truncate(String file, long size) throws IOException {
    try (FileChannel channel = FileChannel.open(folder.resolve(file), WRITE)) {
      channel.truncate(size);
    }
  }

  @Override
  public void rewrite(String file, long from) throws IOException {
    try (FileChannel channel = FileChannel.open(folder.resolve(file), READ, WRITE)) {
      ByteBuffer chunk = ByteBuffer.allocate(64 << 10);
      for (long at = from; channel.read(chunk.clear(), at) > 0; at += chunk.limit()) {
        chunk.flip();
        while (chunk.hasRemaining()) {
          channel.write(chunk, at + chunk.position());
        }
      }
    }
  }

  @Override
  public void rename(String from, String to) throws IOException {
    Files.move(
        folder.resolve(from),
        folder.resolve(to),
        StandardCopyOption.ATOMIC_MOVE,
        StandardCopyOption.REPLACE_EXISTING);
  }

  @Override
  public void delete(String file) throws IOException {
    Files.delete(folder.resolve(file));
  }

  @Override
  public void forceFolder() throws IOException {
    forceFolder(folder);
  }

  private static void forceFolder(Path folder) throws IOException {
    if (FOLDERS_CAN_BE_FORCED) {
      try (FileChannel channel = FileChannel.open(folder, READ)) {
        channel.force(true);
      }
    }
  }

  @Override
  public StorageLock lock() throws IOException {
    Path key = folder.toRealPath();
    // Checked first: under POSIX, closing any descriptor of a file releases all of the process's
    // locks on it, so the lock file must not be opened a second time.
    if (!HELD_BY_THIS_JVM.add(key)) {
      throw new StorageLockedException(
          describe(), "another owner in this same process, such as a second ActorSystem,");
    }
    FileChannel channel = null;
    try {
      channel = FileChannel.open(folder.resolve(LOCK_FILE), CREATE, WRITE);
      if (channel.tryLock() == null) {
        throw new StorageLockedException(describe(), holder());
      }
      sign(channel);
      return new FolderLock(key, channel);
    } catch (OverlappingFileLockException heldByAnotherClassLoader) {
      HELD_BY_THIS_JVM.remove(key);
      throw new StorageLockedException(describe());
    } catch (IOException failure) {
      HELD_BY_THIS_JVM.remove(key);
      if (channel != null) {
        channel.close();
      }
      throw failure;
    }
  }

  /** Writes the process id, for the error message of another process. Failures are ignored. */
  private static void sign(FileChannel lock) {
    try {
      lock.truncate(0);
      lock.write(UTF_8.encode(Long.toString(ProcessHandle.current().pid())));
    } catch (IOException unsigned) {
      // The lock is held regardless.
    }
  }

  /** Describes the lock holder, by its process id if that is readable and alive. */
  private String holder() {
    try {
      long pid = Long.parseLong(Files.readString(folder.resolve(LOCK_FILE)));
      if (pid != ProcessHandle.current().pid() // otherwise it is in another container
          && ProcessHandle.of(pid).isPresent()) {
        return "process " + pid;
      }
    } catch (IOException | NumberFormatException writtenByNobody) {
      // Windows cannot read a locked file, and earlier versions wrote no id.
    }
    return "another process";
  }

  @Override
  public long usableBytes() throws IOException {
    FileStore known = disk;
    if (known == null) {
      known = Files.getFileStore(folder);
      disk = known;
    }
    return known.getUsableSpace();
  }

  private record FolderLock(Path key, FileChannel channel) implements StorageLock {

    @Override
    public void close() throws IOException {
      if (channel.isOpen()) {
        channel.close();
        HELD_BY_THIS_JVM.remove(key);
      }
    }
  }

  /**
   * Limits the size of one read or write, because the JDK copies it through a direct buffer that it
   * caches.
   */
  private static ByteBuffer part(ByteBuffer bytes) {
    return bytes.slice(bytes.position(), Math.min(bytes.remaining(), MAX_TRANSFER_BYTES));
  }

  private record AppendChannel(FileChannel channel) implements AppendFile {

    @Override
    public void append(ByteBuffer bytes) throws IOException {
      while (bytes.hasRemaining()) {
        int written = channel.write(part(bytes));
        bytes.position(bytes.position() + written);
      }
    }

    @Override
    public void force() throws IOException {
      channel.force(true);
    }

    @Override
    public void close() throws IOException {
      channel.close();
    }
  }

  private record ReadChannel(FileChannel channel) implements ReadFile {

    @Override
    public long size() throws IOException {
      return channel.size();
    }

    @Override
    public int read(ByteBuffer target, long position) throws IOException {
      int total = 0;
      while (target.hasRemaining()) {
        int read = channel.read(part(target), position + total);
        if (read < 0) {
          break;
        }
        target.position(target.position() + read);
        total += read;
      }
      return total;
    }

    @Override
    public void close() throws IOException {
      channel.close();
    }
  }
}
