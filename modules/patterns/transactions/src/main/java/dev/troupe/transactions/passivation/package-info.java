/**
 * Moves the idle items of an event-sourced actor out of its heap: waiting sagas, and the keys of
 * participants. Internal.
 *
 * <p>{@code ItemStore} is the entrance. An <i>item</i> is a saga, a participant's state for one
 * key, or a participant's record of what it has done for one saga.
 *
 * <p><b>Rows.</b> On the cluster journal, items are stored in <i>rows</i>: keys and values that
 * belong to the actor's persistence id, in the journal's LSM tree. There are three kinds of key:
 *
 * <ul>
 *   <li>{@code i} and an item's key: an idle item. It is written when too many are idle in the
 *       heap, and removed when the item returns there.
 *   <li>{@code t}, a due time and that key: the item's timer, without a value. It is written and
 *       removed with the item.
 *   <li>{@code f} and a saga's key: a finished saga. It is written when a few dozen have finished,
 *       or after ten minutes, and removed when it expires.
 * </ul>
 *
 * <p>Take a saga that sleeps for a month. Once 500 sagas wait in its shard, it moves to an {@code
 * i} row and gets a {@code t} row. The shard remembers only its earliest due time, and then scans
 * the {@code t} rows. The saga returns to the heap, finishes, and moves to an {@code f} row.
 *
 * <p>Rows commit together with an event, in one command that only the id's current writer can make.
 * That event moves the items out of the heap or back, so after any crash each item is in exactly
 * one place. A replay reads no row. A command for a key that is not in the heap reads its rows
 * first. Each row has its own entry in the Bloom filters, so a new key rarely touches the disk.
 * Those filters and the block indexes take a few bytes of heap per row on each replica.
 *
 * <p>Each change raises the version of the id's rows by one, and the actor's state counts the same
 * changes. A read names the lowest version that it accepts, so the local replica can usually
 * answer. If the replica is further behind, or has not seen the actor recover, the read is repeated
 * linearizably. If that shows that another instance has replaced the actor, the actor stops.
 *
 * <p>Rows expire by epoch, so the journal reads no clock. Each finished saga gets the number of the
 * current epoch, which lasts a sixteenth of {@code finished-ttl}. One change expires a whole epoch,
 * and compaction drops its rows. The shard counts its own running time, and stores it at least
 * every ten minutes while it has finished sagas.
 *
 * <p>Rows move with their id when a group is split, backups include them, and erasing the id erases
 * them. {@code JournalMigration} copies them as events of another id, from which the actor imports
 * them. An actor that finds neither its rows nor such a copy fails, and names the remedy.
 *
 * <p><b>Pages.</b> On other journals, and below feature level 4, the items are stored like the
 * leaves of a copy-on-write B-tree. A <i>page</i> holds a range of keys, and is one event under a
 * persistence id of its own, a <i>slot</i>. The actor keeps only the directory, with one entry per
 * page. So it can list the items in order and knows when each page is due, and no item leaves a
 * persistence id behind.
 *
 * <p>A page is first written to a free slot, then entered in the directory by an event of the
 * actor, and only then is its predecessor deleted. The directory names each page's sequence number,
 * so a write that a crash interrupted, or that came from a replaced instance of the actor, is never
 * read.
 *
 * <p>Without rows, the outcomes of finished sagas stay in the heap and in the snapshots. Their TTL
 * counts the time between the first and the last step that each incarnation of the shard starts.
 *
 * <p><b>From pages to rows.</b> A shard changes to rows and compact events once its journal group
 * and every node that has its definition have feature level 4, unless {@code max-command-bytes} was
 * lowered. It records that in an event, and then moves its pages and outcomes in small batches
 * while it serves requests. Each batch is atomic, so a crash only interrupts the move. Once all
 * those nodes have had level 5, a node of version 0.5 gets no shard. If a voter is missing after a
 * full restart, it might run an older release, so shards use level 5 only once it is back. They
 * need not wait if the journal groups on the coordinator's node have recorded that all voters
 * support that level.
 */
package dev.troupe.transactions.passivation;
