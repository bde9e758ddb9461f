/**
 * <b>Compare and Swap</b> and <b>State Watch</b> on a replicated key-value store.
 *
 * <p><b>Guarantee.</b> A {@code Write} is applied atomically under one revision if all its
 * conditions hold, and otherwise not at all. A watch receives every write after its revision once
 * and in order, across leader changes. If some of those writes have been compacted, it gets {@code
 * Compacted} instead of the remaining ones.
 *
 * <p><b>API.</b> {@link dev.troupe.coordination.config.Key} is the protocol: {@code Get}, {@code
 * Browse}, {@code Write} and {@code Watch}. {@link dev.troupe.coordination.config.Watcher} reads
 * all keys with a prefix, follows their changes, and reads them again after a compaction. It may
 * report one key's new value before another's, but never an older value after a newer one.
 *
 * <p><b>Settings.</b> {@code troupe.coordination.history} and {@code history-bytes} limit the
 * retained writes.
 *
 * <p><b>Scenarios.</b> {@code lost-update}, {@code missed-change}.
 */
package dev.troupe.coordination.config;
