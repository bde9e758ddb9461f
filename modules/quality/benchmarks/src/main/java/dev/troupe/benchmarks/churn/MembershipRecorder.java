package dev.troupe.benchmarks.churn;

import dev.troupe.core.node.NodeId;
import dev.troupe.membership.gossip.Entry;
import dev.troupe.membership.gossip.Status;
import dev.troupe.membership.gossip.View;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Records all membership events of one incarnation of a node, and detects resurrections. */
final class MembershipRecorder {

  private final Map<NodeId, Entry> members = new TreeMap<>();
  private final Map<NodeId, Entry> tombstones = new TreeMap<>();
  private final Consumer<Entry> failed;
  private int cameBack;

  /**
   * @param failed receives each entry that marks a member as failed
   */
  MembershipRecorder(View known, Consumer<Entry> failed) {
    this.failed = failed;
    known.entries().forEach(entry -> members.put(entry.origin(), entry));
  }

  void hear(Entry entry) {
    NodeId origin = entry.origin();
    if (entry.status() == Status.DOWN) {
      failed.accept(entry);
    }
    if (entry.status().isGone()) {
      members.remove(origin);
      tombstones.put(origin, entry);
      return;
    }
    members.put(origin, entry);
    Entry tombstone = tombstones.get(origin);
    if (tombstone != null && entry.incarnation() <= tombstone.incarnation()) {
      cameBack++;
    }
  }

  /** Returns how often a departed member reappeared in the same or an older incarnation. */
  int cameBack() {
    return cameBack;
  }

  /** Returns the current members according to the events. */
  Collection<Entry> members() {
    return members.values();
  }
}
