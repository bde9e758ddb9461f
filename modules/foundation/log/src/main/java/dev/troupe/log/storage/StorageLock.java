package dev.troupe.log.storage;

import java.io.Closeable;

/** An exclusive lock on a {@link Storage}; closing it releases the lock. */
public interface StorageLock extends Closeable {}
