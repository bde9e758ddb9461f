/**
 * <b>Version Vector</b>, dotted (Preguiça, Baquero, Almeida, Fonte and Gonçalves, "Dotted version
 * vectors: logical clocks for optimistic replication", 2010; Almeida, Baquero, Gonçalves, Preguiça
 * and Fonte, "Scalable and accurate causality tracking for eventually consistent stores", DAIS
 * 2014; the vectors themselves: Parker et al. 1983).
 *
 * <p><b>The problem.</b> Both sides of a partition update the same key. The write with the later
 * timestamp has not seen the other, so last-write-wins silently discards an update. A vector with
 * one entry per client detects the conflict, but grows without bound. A plain vector with one entry
 * per replica cannot distinguish two clients of the same replica.
 *
 * <p><b>The guarantee.</b> {@link dev.troupe.time.version.Siblings} holds every value of a key that
 * has not been overwritten by a writer that had seen it. Each write has its own {@link
 * dev.troupe.time.version.Dot} and carries the context that its writer had read. It replaces
 * exactly the values in that context. Replicas that have received the same writes hold the same
 * siblings, regardless of order and duplicates. The vector has one entry per replica that has ever
 * written, regardless of the number of clients.
 *
 * <p><b>Requirements on replicas.</b> A replica issues dots only under its own name, in increasing
 * order, and never reuses one, even after a crash. It must therefore persist its counter with the
 * write before the dot becomes visible. Its name must identify a disk rather than a machine, so a
 * replica that has lost its data uses a new name ({@code dev.troupe.replication.store}). A client's
 * context must come from a read; a forged context can hide writes.
 *
 * <p><b>Deletion.</b> A tombstone is an ordinary value. It may be removed only when no replica and
 * no hint can resurrect the values that it replaced.
 *
 * <p>These are immutable values, serialized as replica names and counters. A vector also has a
 * {@linkplain dev.troupe.time.version.VersionVector#text() text form} for headers.
 *
 * <p><b>Scenario.</b> {@code shopping-cart}.
 */
package dev.troupe.time.version;
