/**
 * An abstraction of the disk.
 *
 * <p><b>Problem.</b> Testing crash safety requires simulated crashes: lost bytes that were not
 * fsynced, torn writes, undone renames, a full disk. Code that calls the file system directly
 * cannot be tested that way.
 *
 * <p><b>Guarantees.</b> {@link dev.troupe.log.storage.Storage} is one folder of files, with only
 * the operations whose durability matters: append, fsync, truncate, rewrite, rename, delete, fsync
 * the folder, lock. The log does no other I/O, starts no thread and reads no clock, so it runs
 * unmodified on a simulated disk.
 *
 * <p><b>Contents.</b> {@link dev.troupe.log.storage.FileStorage} uses a real folder.
 *
 * <p><b>Durability.</b> A file's bytes are durable after {@link
 * dev.troupe.log.storage.AppendFile#force()}. Created, renamed and deleted names are durable after
 * {@link dev.troupe.log.storage.Storage#forceFolder()}.
 *
 * <p><b>Errors.</b> Any operation can throw {@link java.io.IOException}. {@link
 * dev.troupe.log.storage.StorageLockedException} means that the folder is in use, and {@link
 * dev.troupe.log.storage.CorruptFileException} that a checksummed file fails its check.
 *
 * <p><b>Sources.</b> Pillai et al., "All File Systems Are Not Created Equal", OSDI 2014 (the
 * orderings that file systems guarantee); Rebello et al., "Can Applications Recover from fsync
 * Failures?", USENIX ATC 2020.
 */
package dev.troupe.log.storage;
