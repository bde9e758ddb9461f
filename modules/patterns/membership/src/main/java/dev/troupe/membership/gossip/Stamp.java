package dev.troupe.membership.gossip;

import com.fasterxml.jackson.annotation.JsonFormat;
import dev.troupe.core.node.NodeId;

/** The version of a member's entry, without its content. */
@JsonFormat(shape = JsonFormat.Shape.ARRAY)
public record Stamp(NodeId origin, long incarnation, long version) {

  static Stamp of(Entry entry) {
    return new Stamp(entry.origin(), entry.incarnation(), entry.version());
  }

  /** Returns whether the entry supersedes this version. */
  boolean isOlderThan(Entry entry) {
    return incarnation != entry.incarnation()
        ? incarnation < entry.incarnation()
        : entry.status() == Status.DOWN || version < entry.version();
  }

  /** Returns whether this version supersedes the entry. */
  boolean isNewerThan(Entry entry) {
    return incarnation != entry.incarnation()
        ? incarnation > entry.incarnation()
        : entry.status() != Status.DOWN && version > entry.version();
  }
}
