package dev.troupe.log.storage;

import java.io.IOException;
import java.util.List;

/** Delegates every call to another storage. Subclass it to observe or change some operations. */
public abstract class ForwardingStorage implements Storage {

  protected final Storage storage;

  protected ForwardingStorage(Storage storage) {
    this.storage = storage;
  }

  @Override
  public String describe() {
    return storage.describe();
  }

  @Override
  public List<String> list() throws IOException {
    return storage.list();
  }

  @Override
  public long size(String file) throws IOException {
    return storage.size(file);
  }

  @Override
  public AppendFile openForAppend(String file) throws IOException {
    return storage.openForAppend(file);
  }

  @Override
  public ReadFile openForRead(String file) throws IOException {
    return storage.openForRead(file);
  }

  @Override
  public void truncate(String file, long size) throws IOException {
    storage.truncate(file, size);
  }

  @Override
  public void rewrite(String file, long from) throws IOException {
    storage.rewrite(file, from);
  }

  @Override
  public void rename(String from, String to) throws IOException {
    storage.rename(from, to);
  }

  @Override
  public void delete(String file) throws IOException {
    storage.delete(file);
  }

  @Override
  public void forceFolder() throws IOException {
    storage.forceFolder();
  }

  @Override
  public StorageLock lock() throws IOException {
    return storage.lock();
  }

  @Override
  public long usableBytes() throws IOException {
    return storage.usableBytes();
  }
}
