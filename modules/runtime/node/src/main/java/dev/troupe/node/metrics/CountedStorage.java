package dev.troupe.node.metrics;

import dev.troupe.log.storage.AppendFile;
import dev.troupe.log.storage.ForwardingStorage;
import dev.troupe.log.storage.Storage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.LongConsumer;

/** A storage that counts fsyncs and bytes written. */
final class CountedStorage extends ForwardingStorage {

  private final Runnable forces;
  private final LongConsumer bytes;

  /**
   * @param forces called before each fsync
   * @param bytes called with the size of each write
   */
  CountedStorage(Storage storage, Runnable forces, LongConsumer bytes) {
    super(storage);
    this.forces = forces;
    this.bytes = bytes;
  }

  @Override
  public AppendFile openForAppend(String file) throws IOException {
    return new CountedFile(storage.openForAppend(file), forces, bytes);
  }

  @Override
  public void forceFolder() throws IOException {
    forces.run();
    storage.forceFolder();
  }

  private record CountedFile(AppendFile file, Runnable forces, LongConsumer bytes)
      implements AppendFile {

    @Override
    public void append(ByteBuffer content) throws IOException {
      bytes.accept(content.remaining());
      file.append(content);
    }

    @Override
    public void force() throws IOException {
      forces.run();
      file.force();
    }

    @Override
    public void close() throws IOException {
      file.close();
    }
  }
}
