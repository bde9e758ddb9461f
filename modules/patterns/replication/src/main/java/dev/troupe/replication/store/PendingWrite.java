package dev.troupe.replication.store;

import dev.troupe.core.node.NodeId;
import dev.troupe.replication.partition.Homes;
import dev.troupe.replication.store.Effect.Answer;
import dev.troupe.replication.store.Effect.Hint;
import dev.troupe.replication.store.Effect.SendMerge;
import dev.troupe.replication.store.Effect.SendUpdate;
import dev.troupe.replication.store.Effect.StandIn;
import dev.troupe.replication.store.Replica.Updated;
import dev.troupe.replication.store.Store.Refused;
import dev.troupe.replication.store.Store.Written;
import dev.troupe.time.version.Dot;
import dev.troupe.time.version.Siblings;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * A write in flight. One replica, the <i>first</i>, assigns its dot; the others then receive that
 * replica's state of the key. The write succeeds only once the first replica has persisted it too,
 * because a replica that lost a dot in a crash could hide the write.
 *
 * <p>If the first replica times out, no other is tried. It may have applied the write, and a second
 * dot would make the value its own sibling, or bring it back after it was overwritten.
 */
final class PendingWrite implements CoordinatorState.Pending {

  private final long id;
  private final String key;
  private SendUpdate update;
  private Tally tally;
  private NodeId first;
  private final Iterator<NodeId> standIns;
  private final long hintAt;
  private final long deadline;
  private final List<NodeId> hinted = new ArrayList<>();
  private final List<NodeId> kept = new ArrayList<>();

  /** Null unless the write replaces a session's previous one. */
  private final PredecessorSearch search;

  /** Whether the search waits for a probe's reply, and no replica has been sent the write. */
  private boolean isWaiting;

  private Dot dot;
  private Siblings<Content> state; // null until the first replica has assigned the dot
  private boolean isKept;
  private boolean answered;
  private boolean late;

  /**
   * @param update the request to the first replica
   * @param standIns the nodes that may count in a replica's place, in order of preference
   */
  PendingWrite(SendUpdate update, Tally tally, List<NodeId> standIns, long hintAt, long deadline) {
    this.update = update;
    this.search = update.written().isPresent() ? new PredecessorSearch() : null;
    this.id = update.request();
    this.key = update.key();
    this.tally = tally;
    this.first = update.replica();
    this.standIns = standIns.iterator();
    this.hintAt = hintAt;
    this.deadline = deadline;
  }

  /** Returns the time after which replicas that have not replied get a hint. */
  long hintAt() {
    return hintAt;
  }

  @Override
  public long deadline() {
    return deadline;
  }

  /**
   * A write is over when the client has its reply and each missing replica has a persisted hint.
   */
  @Override
  public boolean isOver() {
    return answered && (state == null || kept.containsAll(tally.missing()));
  }

  /**
   * Returns the replicas that were sent the write and have not replied in time. A write can be over
   * sooner, with a hint for a suspected replica, and that is no reason to suspect it again.
   */
  List<NodeId> silent() {
    return state != null && late ? tally.missing() : List.of();
  }

  @Override
  public long epoch() {
    return tally.epoch();
  }

  @Override
  public String key() {
    return key;
  }

  /** Returns whether a replica has assigned a dot. */
  boolean isBegun() {
    return state != null;
  }

  /** Returns whether a rejection by this replica means that the write was applied nowhere. */
  boolean isRefusedBy(NodeId replica) {
    return state == null && !isWaiting && replica.equals(first);
  }

  /** Continues with the given replicas. Earlier acknowledgements still count. */
  List<Effect> among(Homes replicas, NodeId nextFirst) {
    var before = tally.answered();
    tally = tally.among(replicas);
    before.forEach(tally::count);
    if (state == null) {
      first = nextFirst;
      return List.of(update.to(first));
    }
    var effects = new ArrayList<>(written());
    for (NodeId replica : tally.missing()) {
      effects.add(new SendMerge(replica, id, key, state));
      if (late) {
        effects.addAll(hint(replica));
      }
    }
    return effects;
  }

  List<Effect> receive(Replica.Reply reply, SuspectedNodes suspects) {
    return switch (reply) {
      case Updated it -> updated(it, suspects);
      case Replica.Given it -> given(it.by(), it.dot(), it.state(), suspects);
      case Replica.Merged it -> merged(it.by());
      case Replica.Rejected it -> state == null ? answer(new Refused(it.why())) : List.of();
      case Replica.Unaware it -> unaware(it.by());
      case Replica.Fetched probe -> probed(probe.by());
      case Replica.Digest probe -> probed(probe.by());
      case Replica.Copying probe -> probed(probe.by());
      default -> List.of();
    };
  }

  /** Tries another replica, since this one cannot replace a write that it has not received. */
  private List<Effect> unaware(NodeId by) {
    if (!isRefusedBy(by)) {
      return List.of();
    }
    boolean starts = search.lacks(by);
    isWaiting = true;
    var effects = new ArrayList<>(continueSearch());
    if (starts) {
      search.candidates(tally).forEach(it -> effects.add(new Effect.Probe(it, id, key)));
    }
    return effects;
  }

  /** A replica has replied to its probe. */
  private List<Effect> probed(NodeId by) {
    search.replied(by);
    return continueSearch();
  }

  /** Stops waiting for the replicas that have not replied to their probes. */
  List<Effect> searchOverdue() {
    search.overdue();
    return continueSearch();
  }

  private List<Effect> continueSearch() {
    if (!isWaiting || answered) {
      return List.of();
    }
    var next = search.next(tally);
    if (next.isPresent()) {
      first = next.get();
    } else if (search.isHopeless(tally)) {
      update = new SendUpdate(first, id, key, update.content(), update.seen());
    } else {
      return List.of();
    }
    isWaiting = false;
    return List.of(update.to(first));
  }

  /** The first replica has persisted the write. */
  private List<Effect> updated(Updated updated, SuspectedNodes suspects) {
    if (!updated.by().equals(first)) {
      return List.of();
    }
    var effects = new ArrayList<>(given(updated.by(), updated.dot(), updated.state(), suspects));
    isKept = true;
    effects.addAll(counted(first));
    return effects;
  }

  /** Sends the write to the other replicas. Those that seem unavailable also get a hint at once. */
  private List<Effect> given(
      NodeId by, Dot given, Siblings<Content> next, SuspectedNodes suspects) {
    if (state != null || !by.equals(first)) {
      return List.of();
    }
    state = next;
    dot = given;
    var effects = new ArrayList<Effect>();
    for (NodeId replica : tally.missing()) {
      if (!replica.equals(first)) {
        effects.add(new SendMerge(replica, id, key, state));
        if (late || suspects.isAway(replica)) {
          effects.addAll(hint(replica));
        }
      }
    }
    return effects;
  }

  /** Stores a hint for each replica that has not replied yet. */
  List<Effect> late() {
    late = true;
    return state == null
        ? List.of()
        : tally.missing().stream().flatMap(replica -> hint(replica).stream()).toList();
  }

  private List<Effect> hint(NodeId replica) {
    if (hinted.contains(replica)) {
      return List.of();
    }
    hinted.add(replica);
    var hint = new Hint(replica, id, key, state);
    return standIns.hasNext()
        ? List.of(hint, new StandIn(standIns.next(), replica, id, key, state))
        : List.of(hint);
  }

  List<Effect> standsIn(NodeId standIn) {
    tally.standsIn(standIn);
    return written();
  }

  List<Effect> hinted(NodeId replica) {
    kept.add(replica);
    return written();
  }

  private List<Effect> merged(NodeId by) {
    isKept |= by.equals(first);
    return state == null ? List.of() : counted(by);
  }

  private List<Effect> counted(NodeId by) {
    return tally.count(by) ? written() : List.of();
  }

  /**
   * Only replicas and stand-ins count towards the level. In addition, each missing replica must
   * have a persisted hint before the client gets its reply. Otherwise a crash of this node would
   * leave that replica stale.
   */
  private List<Effect> written() {
    return isKept && tally.isEnough() && kept.containsAll(tally.missing())
        ? answer(new Written(key, dot, tally.answered()))
        : List.of();
  }

  @Override
  public List<Effect> expired(SuspectedNodes suspects) {
    var notEnough = new Store.NotEnough(key, tally.answered(), tally.needed());
    if (state == null) {
      if (isWaiting) {
        return answer(notEnough);
      }
      suspects.silent(first);
      return answer(new Store.Unknown(key, first));
    }
    // If the level is met, a hint or the first replica is not persisted yet. The first replica is
    // not among the missing ones if the partition has moved away from it.
    NodeId silent = tally.missing().stream().findFirst().orElse(first);
    var effects =
        new ArrayList<>(answer(tally.isEnough() ? new Store.Unknown(key, silent) : notEnough));
    tally.missing().forEach(suspects::silent);
    effects.addAll(late());
    return effects;
  }

  private List<Effect> answer(Store.Reply reply) {
    if (answered) {
      return List.of();
    }
    answered = true;
    return List.of(new Answer(id, reply));
  }
}
