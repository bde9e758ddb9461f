package dev.troupe.consensus.replicatedlog.raft;

import dev.troupe.consensus.replicatedlog.DiskMark;
import dev.troupe.consensus.replicatedlog.Entry;
import dev.troupe.consensus.replicatedlog.Event;
import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.consensus.replicatedlog.Letter;
import dev.troupe.consensus.replicatedlog.StoredLog;
import dev.troupe.core.node.NodeId;
import java.time.Duration;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apiguardian.api.API;

/**
 * Recognizes the disk of another group of the same name, and an old copy of a member's own disk.
 *
 * <p>A group's <em>history</em> is a hash of the voters' random identities in its first committed
 * configuration at feature level 3. Members of different histories ignore each other.
 *
 * <p>Each message has the sender's {@link DiskMark}. Members remember the marks of all voters, pass
 * them on, and store them. A member that finds a mark of its own journal that it lacks gives up its
 * vote. Only that member can decide this: to others, a delayed message of an earlier run looks the
 * same. They drop the message, and send their mark.
 */
@API(status = API.Status.INTERNAL)
public final class Provenance {

  /** The marks cost at most one write in this time. */
  private static final long STORE_INTERVAL = Duration.ofSeconds(1).toNanos();

  private final Server server;
  private final SortedMap<NodeId, DiskMark> marks = new TreeMap<>();
  private long history;
  private boolean hasNewMarks;
  private long storeAt = Long.MIN_VALUE;

  // This member's mark
  private long run;
  private long start;
  private long stored;

  // Event numbers, as counted by Disk
  private long acknowledged;
  private long lastWitnessed;

  Provenance(Server server, StoredLog.Image image) {
    this.server = server;
    if (image.witnessed().isPresent()) {
      var known = image.witnessed().get();
      history = known.history();
      marks.putAll(known.marks());
    }
  }

  public void started(long random, long sequenceNr) {
    run = random;
    start = sequenceNr;
    stored = sequenceNr;
  }

  /** A write of only marks does not count, or idle members would keep each other writing. */
  void stored(long upTo) {
    if (upTo != lastWitnessed || upTo > acknowledged + 1) {
      stored = start + upTo;
    }
    acknowledged = upTo;
  }

  /** Adds the context to a message that is sent now. */
  public Letter stamp(Letter letter) {
    boolean isHeartbeat = letter.message() instanceof Letter.Append it && it.entries().isEmpty();
    boolean isFrequent =
        switch (letter.message()) {
          case Letter.Append it -> !isHeartbeat;
          case Letter.AppendAnswer it -> it.accepted();
          case Letter.AskReadIndex it -> true;
          case Letter.ReadIndex it -> true;
          default -> false;
        };
    SortedMap<NodeId, DiskMark> sent = isFrequent ? new TreeMap<>() : new TreeMap<>(marks);
    sent.put(server.self, mark(letter.identity()));
    return letter.with(
        new Letter.Context(
            history, sent, isHeartbeat ? server.needed() : Collections.emptySortedMap()));
  }

  private DiskMark mark(long identity) {
    return new DiskMark(identity, run, start, stored);
  }

  void committed(Entry entry) {
    if (history == 0
        && entry.payload() instanceof Entry.NewMembers(var members)
        && members.featureLevel() >= FeatureLevel.LEVEL_3) {
      adopt(members.identities().values().stream().reduce(0L, (hash, next) -> 31 * hash + next));
    }
  }

  /** Sets the history, unless it is known. A member that skips entries takes the leader's. */
  void adopt(long known) {
    if (history == 0 && known != 0) {
      history = known;
      store();
    }
  }

  boolean isForeign(Letter letter) {
    return history != 0 && letter.context().history() != 0 && letter.context().history() != history;
  }

  boolean provesOwnDiskOld(Letter letter) {
    DiskMark seen = letter.context().marks().get(server.self);
    return seen != null && mark(server.identity()).lacks(seen);
  }

  boolean mayBeFromOldDisk(Letter letter) {
    DiskMark sent = letter.context().marks().get(letter.from());
    return sent != null && marks.containsKey(letter.from()) && sent.lacks(marks.get(letter.from()));
  }

  void remember(Letter letter) {
    if (server.electing().voters().size() > 1) { // no leader could re-admit an only voter
      letter.context().marks().forEach(this::remember);
    }
  }

  /** An old disk's marks never replace the one that exposes it, however much it writes. */
  private void remember(NodeId node, DiskMark mark) {
    DiskMark known = marks.get(node);
    boolean isNewer =
        known == null
            || known.identity() != mark.identity()
            || mark.stored() > known.stored() && !mark.lacks(known);
    if (isNewer && !node.equals(server.self) && server.members().isVoter(node, mark.identity())) {
      marks.put(node, mark);
      hasNewMarks = true;
    }
  }

  /**
   * Without a history, the group may still be rolled back to a build that cannot read the event.
   */
  public void storeIfDue(long now) {
    if (hasNewMarks && history != 0 && now >= storeAt) {
      storeAt = now + STORE_INTERVAL;
      store();
    }
  }

  private void store() {
    marks.keySet().removeIf(node -> !server.members().isVoter(node));
    server.persist(new Event.Witnessed(history, new TreeMap<>(marks)));
    lastWitnessed = server.disk.asked();
    hasNewMarks = false;
  }
}
