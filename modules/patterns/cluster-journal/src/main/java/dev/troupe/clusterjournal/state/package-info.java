/**
 * The replicated state machine of one group, on an LSM tree. {@code GroupState} applies commands
 * and answers queries, {@code EntityKeys} defines the keys, {@code Compaction} decides what is
 * garbage, and {@code GroupFiles} ties the table files to Raft snapshots. Nothing here uses actors.
 *
 * <p><b>Queries.</b> {@code PositionIndex} is the index by position, and the command {@code
 * AdvancePosition} advances its counter. A new or restored journal skips a random range of
 * positions, which exposes the offsets of any other history. Deleted events are kept only for
 * registered {@code Consumers}.
 *
 * <p><b>Splits.</b> {@code SliceOwnership} records which slices the group owns, and {@code
 * SliceTransfer} copies their data to the new group in batches.
 *
 * <p><b>Files.</b> Each group has a folder with its table files (format 1), and the small files
 * {@code member} and {@code repair}.
 *
 * <p><b>Limits.</b> Replicas end their files at different log entries, so catching up and repair
 * copy nearly all of a group's files. If a node dies while it saves an actor's snapshot, the first
 * parts stay on disk.
 *
 * <p>Internal to the cluster journal.
 */
package dev.troupe.clusterjournal.state;
