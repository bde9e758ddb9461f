package dev.troupe.log.storage;

import java.io.IOException;
import java.util.List;

/**
 * One folder of files, with the operations whose durability matters.
 *
 * <p>File names are plain names within the folder. A crash may undo, partly and in any order, the
 * bytes written since a file's last {@link AppendFile#force()} and the name changes since the last
 * {@link #forceFolder()}. A missing file is reported as {@link java.nio.file.NoSuchFileException}.
 *
 * <p>Implementations are thread-safe; a single {@link AppendFile} is not.
 */
public interface Storage {

  /** Returns the name of this folder for error messages, such as its path. */
  String describe();

  /** Returns the names of all files, sorted. */
  List<String> list() throws IOException;

  /** Returns the size of a file in bytes. */
  long size(String file) throws IOException;

  /** Opens a file for writing at its end, and creates it when it is missing. */
  AppendFile openForAppend(String file) throws IOException;

  /** Opens a file for reading at any position, also while it is being appended to. */
  ReadFile openForRead(String file) throws IOException;

  /** Truncates a file. This is durable only after the file is fsynced. */
  void truncate(String file, long size) throws IOException;

  /**
   * Rewrites the file in place from this position on, so that the next fsync writes it to disk.
   * This is needed after a failed fsync, when the operating system treats the unwritten pages as
   * clean.
   *
   * <p>The default does nothing, which is correct for storages without that behavior. A wrapper
   * must delegate it.
   */
  default void rewrite(String file, long from) throws IOException {}

  /** Renames a file, replacing {@code to} atomically when it exists. */
  void rename(String from, String to) throws IOException;

  /** Deletes a file. Files open for reading can still be read. */
  void delete(String file) throws IOException;

  /** Makes the names of the files durable: created, renamed, deleted. */
  void forceFolder() throws IOException;

  /**
   * Locks the folder exclusively, against other processes and within this JVM.
   *
   * @throws StorageLockedException if it is already locked
   */
  StorageLock lock() throws IOException;

  /** Returns the free space in bytes. */
  long usableBytes() throws IOException;
}
