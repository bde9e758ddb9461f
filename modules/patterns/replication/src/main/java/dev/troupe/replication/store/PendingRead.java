package dev.troupe.replication.store;

import dev.troupe.core.node.NodeId;
import dev.troupe.replication.partition.Homes;
import dev.troupe.replication.repair.ReadRepair;
import dev.troupe.replication.store.Effect.Answer;
import dev.troupe.replication.store.Effect.SendFetch;
import dev.troupe.replication.store.Effect.SendMerge;
import dev.troupe.replication.store.Store.Found;
import dev.troupe.replication.store.Store.NotEnough;
import dev.troupe.time.version.Siblings;
import dev.troupe.time.version.VersionVector;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A read in flight. It merges the replies of enough replicas, and repairs stale ones, which may go
 * on after the client has its reply.
 */
final class PendingRead implements CoordinatorState.Pending {

  private final long id;
  private final String key;
  private final VersionVector seen;
  private final Tally tally;
  private final long deadline;
  private final ReadRepair repair;
  private final List<NodeId> copying = new ArrayList<>();

  /** The replicas that have the merged result. */
  private final Set<NodeId> whole = new TreeSet<>();

  /**
   * The number of repairs in flight to each replica. Only the last one carries the whole result.
   */
  private final Map<NodeId, Integer> repairsInFlight = new TreeMap<>();

  /** The full states that replicas have returned. */
  private final List<Siblings<Content>> told = new ArrayList<>();

  /** The replicas that were sent a request. */
  private final Set<NodeId> questioned = new TreeSet<>();

  /** The replicas that have returned only a digest. */
  private final SortedMap<NodeId, String> named = new TreeMap<>();

  /** Those among them that were asked for the full state. */
  private final Set<NodeId> asked = new TreeSet<>();

  private Siblings<Content> known = Siblings.none();
  private boolean answered;

  PendingRead(
      long id, String key, VersionVector seen, Tally tally, long deadline, ReadRepair repair) {
    this.id = id;
    this.key = key;
    this.seen = seen;
    this.tally = tally;
    this.deadline = deadline;
    this.repair = repair;
  }

  @Override
  public long deadline() {
    return deadline;
  }

  @Override
  public boolean isOver() {
    return isHopeless()
        || answered
            && (repair == ReadRepair.OFF
                || repairsInFlight.isEmpty()
                    && tally.answered().size() + copying.size() >= questioned.size());
  }

  /** Returns whether the client has its reply, so that only read repair remains. */
  boolean isAnswered() {
    return answered;
  }

  /** Returns whether the level cannot be met because too many replicas are still copying. */
  private boolean isHopeless() {
    return !copying.isEmpty()
        && !tally.isEnough(
            tally.replicas().stream().filter(replica -> !copying.contains(replica)).toList());
  }

  /**
   * Asks as many replicas as the level needs, or all: the first for the state, the others for a
   * digest.
   *
   * @param order the replicas, preferred ones first
   */
  List<Effect> ask(List<NodeId> order, boolean all) {
    var effects = new ArrayList<Effect>();
    for (NodeId replica : order) {
      if (all || !tally.isEnough(questioned)) {
        boolean brief = tally.level() != Level.ONE && !questioned.isEmpty();
        questioned.add(replica);
        effects.add(new SendFetch(replica, id, key, brief));
      }
    }
    return effects;
  }

  /** Asks the replicas that were not asked yet. */
  private List<Effect> askOthers() {
    var effects = new ArrayList<Effect>();
    for (NodeId replica : tally.replicas()) {
      if (questioned.add(replica)) {
        effects.add(new SendFetch(replica, id, key, false));
      }
    }
    return effects;
  }

  /** Widens the read, because the replicas that were asked are slow. */
  List<Effect> late(SuspectedNodes suspects) {
    if (answered) {
      return List.of();
    }
    silent().forEach(suspects::silent);
    return askOthers();
  }

  private List<NodeId> silent() {
    return tally.missing().stream()
        .filter(questioned::contains)
        .filter(replica -> !copying.contains(replica) && !named.containsKey(replica))
        .toList();
  }

  @Override
  public String key() {
    return key;
  }

  @Override
  public long epoch() {
    return tally.epoch();
  }

  /** Abandons this read, and returns a new one among the given replicas. */
  PendingRead among(Homes replicas) {
    answered = true;
    return new PendingRead(id, key, seen, tally.among(replicas), deadline, repair);
  }

  List<Effect> receive(Replica.Reply reply) {
    return switch (reply) {
      case Replica.Fetched it -> fetched(it.by(), it.state());
      case Replica.Digest it -> named(it.by(), it.name());
      case Replica.Merged it -> merged(it.by());
      case Replica.Copying it -> copying(it.by());
      default -> List.of();
    };
  }

  private List<Effect> fetched(NodeId by, Siblings<Content> state) {
    told.add(state);
    named.remove(by);
    var effects = new ArrayList<>(know(by, state));
    new TreeMap<>(named).forEach((replica, name) -> effects.addAll(named(replica, name)));
    return effects;
  }

  /**
   * Counts a digest if it matches a state that some replica returned. Otherwise it asks for the
   * full state: at once if another state is known, or else when the level's number of digests is
   * reached.
   */
  private List<Effect> named(NodeId by, String name) {
    for (var state : told) {
      if (Content.name(state).equals(name)) {
        named.remove(by);
        return know(by, state);
      }
    }
    named.put(by, name);
    return (!told.isEmpty() || named.size() == tally.needed()) && asked.add(by)
        ? List.of(new SendFetch(by, id, key, false))
        : List.of();
  }

  private List<Effect> know(NodeId by, Siblings<Content> state) {
    if (!tally.count(by)) {
      return List.of();
    }
    var before = known;
    known = Content.fenced(known.sync(state));
    if (!known.equals(before)) {
      whole.clear();
    }
    if (known.equals(state)) {
      whole.add(by);
    }
    return tally.isEnough() ? goOn(!known.equals(before)) : List.of();
  }

  private List<Effect> merged(NodeId by) {
    if (repairsInFlight.containsKey(by) && repairsInFlight.merge(by, -1, Integer::sum) == 0) {
      repairsInFlight.remove(by);
      whole.add(by);
    }
    return goOn(false);
  }

  /**
   * @param hasNews whether the result has grown since the repairs in flight were sent
   */
  private List<Effect> goOn(boolean hasNews) {
    var effects = new ArrayList<Effect>();
    boolean shows = isKnown(seen);
    if (!answered && !shows) {
      effects.addAll(askOthers());
    }
    boolean isSafe = repair != ReadRepair.BLOCKING || tally.isEnough(whole);
    if (!answered && isSafe && (tally.missing().isEmpty() || shows)) {
      answered = true;
      effects.add(new Answer(id, new Found(key, known, tally.answered())));
    }
    if (repair != ReadRepair.OFF) {
      for (NodeId replica : tally.answered()) {
        if (!whole.contains(replica) && (hasNews || !repairsInFlight.containsKey(replica))) {
          repairsInFlight.merge(replica, 1, Integer::sum);
          effects.add(new SendMerge(replica, id, key, known));
        }
      }
    }
    return effects;
  }

  private boolean isKnown(VersionVector context) {
    return known.context().join(context).equals(known.context());
  }

  /**
   * A replica that is still copying does not count: its empty reply could hide an acknowledged
   * write.
   */
  private List<Effect> copying(NodeId by) {
    if (tally.missing().contains(by) && !copying.contains(by)) {
      copying.add(by);
      tally.copying(by);
    }
    if (isHopeless()) {
      return answered ? List.of() : List.of(notEnough());
    }
    return tally.isEnough() ? goOn(false) : askOthers();
  }

  @Override
  public List<Effect> expired(SuspectedNodes suspects) {
    silent().forEach(suspects::silent);
    return List.of(notEnough());
  }

  private Answer notEnough() {
    answered = true;
    var has = tally.isEnough() ? List.copyOf(whole) : tally.answered();
    int needed = isKnown(seen) ? tally.needed() : tally.replicas().size();
    return new Answer(id, new NotEnough(key, has, needed, copying));
  }
}
