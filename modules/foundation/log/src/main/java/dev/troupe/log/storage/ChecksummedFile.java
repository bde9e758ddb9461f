package dev.troupe.log.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.zip.CRC32C;
import org.apiguardian.api.API;

/**
 * A small file that is replaced atomically: write a temporary file, fsync it, rename it, fsync the
 * folder. A crash leaves the old content or the new.
 *
 * <p>Layout (big-endian): magic (8 bytes), format version (4), body length (4), CRC32C of these and
 * the body (4), body.
 *
 * @param magic eight bytes that identify the kind of file
 * @param version the version of the body's format
 * @param body the content
 */
@API(status = API.Status.INTERNAL)
public record ChecksummedFile(long magic, int version, ByteBuffer body) {

  /** The suffix of a file that is being written. One left by a crash is safe to delete. */
  public static final String TEMPORARY_SUFFIX = ".tmp";

  private static final int HEADER_BYTES = 20;
  private static final int MAX_BYTES = Integer.MAX_VALUE - 8;

  /**
   * Writes the file durably. After an exception the old content remains, unless the fsync of the
   * folder failed; then either content may be there.
   */
  public void write(Storage storage, String file) throws IOException {
    write(storage, file, magic, version, List.of(body));
  }

  /** Writes a file whose body is in parts, so that it need not be copied into one buffer. */
  public static void write(
      Storage storage, String file, long magic, int version, List<ByteBuffer> body)
      throws IOException {
    long bytes = body.stream().mapToLong(ByteBuffer::remaining).sum();
    if (bytes > MAX_BYTES - HEADER_BYTES) {
      throw new IllegalArgumentException(
          "file %s would have %d bytes, and can have %d"
              .formatted(file, bytes + HEADER_BYTES, MAX_BYTES));
    }
    ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES);
    header.putLong(magic).putInt(version).putInt((int) bytes);
    header.putInt(checksum(header, body)).flip();
    String temporary = file + TEMPORARY_SUFFIX;
    StorageFiles.delete(storage, temporary::equals);
    try (AppendFile out = storage.openForAppend(temporary)) {
      out.append(header);
      for (ByteBuffer part : body) {
        out.append(part.duplicate());
      }
      out.force();
    } catch (IOException failure) {
      try {
        storage.delete(temporary); // or it would keep the last free space of a full disk
      } catch (IOException alsoFailed) {
        failure.addSuppressed(alsoFailed);
      }
      throw failure;
    }
    storage.rename(temporary, file);
    storage.forceFolder();
  }

  /**
   * Reads a file of this kind.
   *
   * @throws CorruptFileException when it is not exactly what was written
   */
  public static ChecksummedFile read(Storage storage, String file, long magic) throws IOException {
    try (ReadFile in = storage.openForRead(file)) {
      long size = in.size();
      if (size < HEADER_BYTES || size > MAX_BYTES) {
        throw new CorruptFileException(storage, file, "its size is " + size + " bytes");
      }
      ByteBuffer all = ByteBuffer.allocate((int) size);
      in.read(all, 0);
      all.flip();
      long foundMagic = all.getLong();
      int version = all.getInt();
      int length = all.getInt();
      int expected = all.getInt();
      ByteBuffer body = all.slice();
      if (foundMagic != magic) {
        throw new CorruptFileException(storage, file, "it is not a file of this kind");
      }
      if (length != body.remaining()) {
        throw new CorruptFileException(
            storage, file, "it has " + body.remaining() + " bytes of " + length);
      }
      if (checksum(all, List.of(body)) != expected) {
        throw new CorruptFileException(storage, file, "its checksum does not fit");
      }
      return new ChecksummedFile(magic, version, body);
    }
  }

  /** Returns a copy of the body. */
  public byte[] bytes() {
    byte[] bytes = new byte[body.remaining()];
    body.duplicate().get(bytes);
    return bytes;
  }

  private static int checksum(ByteBuffer header, List<ByteBuffer> body) {
    CRC32C crc = new CRC32C();
    crc.update(header.duplicate().position(0).limit(HEADER_BYTES - Integer.BYTES));
    body.forEach(part -> crc.update(part.duplicate()));
    return (int) crc.getValue();
  }
}
