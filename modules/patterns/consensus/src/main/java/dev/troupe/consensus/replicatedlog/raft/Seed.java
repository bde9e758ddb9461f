package dev.troupe.consensus.replicatedlog.raft;

import dev.troupe.consensus.replicatedlog.Entry;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The state with which a group continues after a restore: a {@code Transcript}, which is empty if
 * the backup lacks the group. It is committed in parts, as the commands of a reserved session.
 *
 * <p>Only a restore raises a group's term to {@link #FIRST_TERM}. From then on the group serves no
 * client until it has applied a seed, and it applies only one. So no member can skip a restore.
 */
final class Seed {

  static final long SESSION = -1;
  static final long FIRST_TERM = 1L << 50;

  /** The parts so far. They are in no snapshot, so none is taken while there are any. */
  private final List<InputStream> parts = new ArrayList<>();

  /** Adds a part unless it is a retry. An empty part is the last, and returns the whole seed. */
  Optional<InputStream> add(Entry.Command part) {
    if (part.sequence() != parts.size() + 1) {
      return Optional.empty();
    } else if (part.bytes().length() > 0) {
      parts.add(new ByteArrayInputStream(part.bytes().array()));
      return Optional.empty();
    }
    var whole = new SequenceInputStream(Collections.enumeration(List.copyOf(parts)));
    clear();
    return Optional.of(whole);
  }

  boolean isIncomplete() {
    return !parts.isEmpty();
  }

  void clear() {
    parts.clear();
  }
}
