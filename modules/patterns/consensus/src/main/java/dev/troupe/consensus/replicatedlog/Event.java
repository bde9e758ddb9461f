package dev.troupe.consensus.replicatedlog;

import dev.troupe.core.Wire;
import dev.troupe.core.node.NodeId;
import java.util.List;
import java.util.SortedMap;
import org.apiguardian.api.API;

/** A change to a member's persistent state (Raft figure 2, and thesis §5.1). */
@API(status = API.Status.INTERNAL)
public sealed interface Event extends Wire {

  /**
   * Gives the journal a new identity. It is the first event of every journal, and is written again
   * if the journal turns out to have lost data.
   *
   * @param identity random, and not 0
   */
  record Identified(long identity) implements Event {}

  /**
   * Records the initial voters, from the settings, of a log that predates configuration entries.
   */
  record Adopted(Members founders) implements Event {}

  /**
   * The group's history and the other voters' marks, from feature level 3. See {@code Provenance}.
   */
  record Witnessed(long history, SortedMap<NodeId, DiskMark> marks) implements Event {}

  /** The member has seen a newer term, and has not voted in it. */
  record TermStarted(long term) implements Event {}

  /** The member has cast its one vote of this term. */
  record VoteCast(long term, NodeId candidate) implements Event {}

  /** These entries were appended to the log. */
  record Appended(@Entries List<Entry> entries) implements Event {}

  /** The entries from this index on were removed, because they conflict with the leader's log. */
  record Truncated(long from) implements Event {}

  /**
   * This member took a snapshot. The event omits the snapshot, which adds nothing to the log: a
   * replay of this event keeps the entries instead.
   */
  record Compacted(long index, long term) implements Event {}

  /** The leader's snapshot replaced a log that was too far behind. */
  record Installed(Snapshot snapshot) implements Event {}
}
