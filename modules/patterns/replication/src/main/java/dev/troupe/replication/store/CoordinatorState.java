package dev.troupe.replication.store;

import dev.troupe.core.Bytes;
import dev.troupe.core.node.NodeId;
import dev.troupe.replication.partition.Directory;
import dev.troupe.replication.partition.Homes;
import dev.troupe.replication.store.Replica.Outdated;
import dev.troupe.replication.store.Store.NotEnough;
import dev.troupe.replication.store.Store.Overloaded;
import dev.troupe.replication.store.Store.Refused;
import dev.troupe.time.version.Dot;
import dev.troupe.time.version.VersionVector;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.SequencedMap;
import java.util.function.Function;

/**
 * The state of a node's coordinator: the requests in flight. Nothing is persisted, so after a crash
 * their clients get no reply. Times are nanoseconds of a monotonic clock. Not thread-safe.
 */
final class CoordinatorState {

  private static final int MAX_REPAIRING = 256;

  private final NodeId self;
  private final StoreSettings settings;
  private final Directory directory;
  private final Zone zone;
  private final SuspectedNodes suspects = new SuspectedNodes();
  private final RoundTrips roundTrips;

  /** Oldest first. All have the same timeout, so the first one expires first. */
  private final SequencedMap<Long, Pending> pending = new LinkedHashMap<>();

  /**
   * A read that has asked only some replicas.
   *
   * @param at when it asks the others, unless it is complete by then
   */
  private record Further(PendingRead read, long at) {}

  private final Queue<Further> further = new PriorityQueue<>(Comparator.comparingLong(Further::at));

  /**
   * A session's write, which may have to search for the previous one.
   *
   * @param until when it stops waiting for unavailable replicas
   */
  private record Search(PendingWrite write, long until) {}

  /** Oldest first. */
  private final Deque<Search> searches = new ArrayDeque<>();

  /** The writes whose replicas are not late yet. */
  private final Queue<PendingWrite> unhinted =
      new PriorityQueue<>(Comparator.comparingLong(PendingWrite::hintAt));

  /**
   * Completed reads that are still repairing replicas, oldest first. Few are kept, because they
   * hold values.
   */
  private final SequencedMap<Long, PendingRead> repairing = new LinkedHashMap<>();

  private long requests;
  private int reads;

  /**
   * @param directory the placement of partitions
   */
  CoordinatorState(NodeId self, StoreSettings settings, Directory directory) {
    this.self = self;
    this.settings = settings;
    this.directory = directory;
    this.zone = settings.zoneOf(self);
    this.roundTrips = new RoundTrips(settings.timeout().toNanos() / 4);
  }

  /** Returns where to record each message to a replica, and each reply. */
  RoundTrips roundTrips() {
    return roundTrips;
  }

  /** Returns when {@link #wakeup} is due. */
  OptionalLong wakeAt() {
    while (!unhinted.isEmpty() && unhinted.element().isOver()) {
      unhinted.remove();
    }
    while (!further.isEmpty() && further.element().read().isAnswered()) {
      further.remove();
    }
    while (!searches.isEmpty() && searches.getFirst().write().isBegun()) {
      searches.removeFirst();
    }
    // This runs after every message, so it avoids streams.
    long end = pending.isEmpty() ? Long.MAX_VALUE : pending.firstEntry().getValue().deadline();
    long hint = unhinted.isEmpty() ? Long.MAX_VALUE : unhinted.element().hintAt();
    long far = further.isEmpty() ? Long.MAX_VALUE : further.element().at();
    long search = searches.isEmpty() ? Long.MAX_VALUE : searches.getFirst().until();
    long due = Math.min(Math.min(end, search), Math.min(hint, far));
    return due == Long.MAX_VALUE ? OptionalLong.empty() : OptionalLong.of(due);
  }

  /** Returns the reply if the request has to be rejected before it starts. */
  private Optional<Store.Reply> refusal(String key, VersionVector seen, int size) {
    var reason = RequestLimits.broken(settings, key, seen, size);
    if (reason.isPresent()) {
      return reason.map(Refused::new);
    }
    if (pending.size() >= settings.maxRequests()) {
      return Optional.of(new Overloaded(settings.maxRequests()));
    }
    return directory.isKnown()
        ? Optional.empty()
        : Optional.of(new NotEnough(key, List.of(), Level.QUORUM.needed(settings.ring().copies())));
  }

  List<Effect> write(
      long id, String key, Content content, VersionVector seen, Level level, long now) {
    return write(id, key, content, seen, Optional.empty(), level, now);
  }

  /**
   * Starts a write.
   *
   * @param id from {@link #nextRequest}
   * @param written the session's previous write, which this one replaces
   */
  List<Effect> write(
      long id,
      String key,
      Content content,
      VersionVector seen,
      Optional<Dot> written,
      Level level,
      long now) {
    int size = content.value().map(Bytes::length).orElse(0);
    var refusal = refusal(key, seen, size);
    if (refusal.isPresent()) {
      return List.of(new Effect.Answer(id, refusal.get()));
    }
    var replicas = replicas(key);
    NodeId first = suspects.first(replicas.now(), self);
    long hintAt = lateAt(now, writeAllowance(first, replicas));
    var update = new Effect.SendUpdate(first, id, key, content, seen, written);
    var standIns = level == Level.SLOPPY ? standIns(replicas) : List.<NodeId>of();
    var write =
        new PendingWrite(update, new Tally(replicas, level, zone), standIns, hintAt, deadline(now));
    pending.put(id, write);
    unhinted.add(write);
    if (written.isPresent()) {
      searches.add(new Search(write, now + settings.timeout().toNanos() / 2));
    }
    return List.of(update);
  }

  /**
   * Returns the available nodes, this one first. Replicas are left out, or a disk would count
   * twice.
   */
  private List<NodeId> standIns(Homes replicas) {
    var others = new ArrayList<>(directory.nodes());
    others.removeAll(replicas.all());
    others.removeIf(suspects::isAway);
    others.sort(Comparator.comparing(node -> !node.equals(self)));
    return others;
  }

  List<Effect> read(long id, String key, Level level, long now) {
    return read(id, key, VersionVector.EMPTY, level, now);
  }

  /**
   * Starts a read. It asks as many replicas as the level needs, and the others if those are slow or
   * behind. Every {@code ask-all-every}th read asks all, to find stale replicas.
   *
   * @param seen what the client has seen; the result must include it, or what replaced it
   */
  List<Effect> read(long id, String key, VersionVector seen, Level level, long now) {
    var refusal = refusal(key, seen, 0);
    if (refusal.isPresent()) {
      return List.of(new Effect.Answer(id, refusal.get()));
    }
    var tally = new Tally(replicas(key), level == Level.SLOPPY ? Level.ONE : level, zone);
    var read = new PendingRead(id, key, seen, tally, deadline(now), settings.readRepair());
    pending.put(id, read);
    var order = order(tally.replicas());
    boolean all = zone.equals(Zone.NONE) && reads % settings.askAllEvery() == 0;
    reads++;
    var effects = read.ask(order, all);
    if (effects.size() < tally.replicas().size()) {
      further.add(new Further(read, lateAt(now, readAllowance(effects))));
    }
    return effects;
  }

  /**
   * Orders replicas for a read: this node, then available ones in this zone, rotating among equals.
   */
  private List<NodeId> order(List<NodeId> replicas) {
    var order = new ArrayList<>(replicas);
    Collections.rotate(order, reads);
    order.sort(Comparator.comparingInt(this::distance));
    return order;
  }

  private int distance(NodeId replica) {
    int place = zone.isNear(replica) ? 1 : 2;
    return replica.equals(self) ? 0 : suspects.isAway(replica) ? 3 : place;
  }

  long nextRequest() {
    return ++requests;
  }

  private Homes replicas(String key) {
    return directory.homes(settings.ring().partition(key));
  }

  /**
   * Returns the partition's epoch as the request knows it, or {@code UNCOUNTED} if it is complete.
   */
  long epoch(long id) {
    Pending request = pending.get(id);
    return request == null ? Replica.UNCOUNTED : request.epoch();
  }

  /** Retries a request with the current ring, after a replica rejected it as outdated. */
  List<Effect> again(long id, NodeId refusedBy) {
    return switch (pending.get(id)) {
      case PendingWrite write when write.isBegun() || write.isRefusedBy(refusedBy) -> {
        var replicas = replicas(write.key());
        var effects = write.among(replicas, suspects.after(refusedBy, replicas.now(), self));
        tidy(id, write);
        yield effects;
      }
      case PendingRead read -> {
        var replicas = replicas(read.key());
        var again = read.among(replicas);
        pending.put(id, again);
        yield again.ask(order(replicas.all()), true);
      }
      case null, default -> List.of();
    };
  }

  /** A write goes to its first replica, and then to all others at once. */
  private long writeAllowance(NodeId first, Homes replicas) {
    long others = 0;
    for (NodeId replica : replicas.all()) {
      if (!replica.equals(first)) {
        others = Math.max(others, roundTrips.allowance(replica));
      }
    }
    return roundTrips.allowance(first) + others;
  }

  private long readAllowance(List<Effect> effects) {
    long longest = 0;
    for (Effect effect : effects) {
      if (effect instanceof Effect.SendFetch fetch) {
        longest = Math.max(longest, roundTrips.allowance(fetch.replica()));
      }
    }
    return longest;
  }

  /**
   * Returns when a request's silent replicas are late. Distance gets at most half of the time after
   * {@code hint-after}, which leaves the rest for storing hints or asking other replicas.
   */
  private long lateAt(long now, long allowance) {
    long earliest = now + settings.hintAfter().toNanos();
    return earliest + Math.min(allowance, (deadline(now) - earliest) / 2);
  }

  private long deadline(long now) {
    return now + settings.timeout().toNanos();
  }

  void unhealthy(NodeId node) {
    suspects.unhealthy(node);
  }

  void healthy(NodeId node) {
    suspects.healthy(node);
  }

  /**
   * Handles a replica's reply. After its request is complete, a reply only shows that the replica
   * is up.
   */
  List<Effect> heard(Replica.Reply reply) {
    suspects.heard(reply.by());
    long id = reply.request();
    Pending request = pending.containsKey(id) ? pending.get(id) : repairing.get(id);
    if (request == null) {
      return List.of();
    }
    List<Effect> effects =
        switch (request) {
          case Pending any when reply instanceof Outdated ->
              List.of(new Effect.Again(id, reply.by()));
          case PendingWrite write -> write.receive(reply, suspects);
          case PendingRead read -> read.receive(reply);
        };
    tidy(id, request);
    return effects;
  }

  private void tidy(long id, Pending request) {
    if (request.isOver()) {
      pending.remove(id);
      repairing.remove(id);
      if (request instanceof PendingWrite write) {
        write.silent().forEach(suspects::silent);
      }
    } else if (request instanceof PendingRead read && read.isAnswered()) {
      pending.remove(id);
      repairing.put(id, read);
      if (repairing.size() > MAX_REPAIRING) {
        repairing.pollFirstEntry();
      }
    }
  }

  /** The hint for this replica is persisted, which may complete the write. */
  List<Effect> hinted(long id, NodeId replica) {
    return advance(id, write -> write.hinted(replica));
  }

  /** A stand-in has persisted the write in a replica's place. */
  List<Effect> standsIn(long id, NodeId standIn) {
    return advance(id, write -> write.standsIn(standIn));
  }

  private List<Effect> advance(long id, Function<PendingWrite, List<Effect>> step) {
    if (pending.get(id) instanceof PendingWrite write) {
      var effects = step.apply(write);
      tidy(id, write);
      return effects;
    }
    return List.of();
  }

  /** Stores hints for slow replicas, widens slow reads, and ends requests that have timed out. */
  List<Effect> wakeup(long now) {
    var effects = new ArrayList<Effect>();
    while (!unhinted.isEmpty() && unhinted.element().hintAt() <= now) {
      effects.addAll(unhinted.remove().late());
    }
    while (!further.isEmpty() && further.element().at() <= now) {
      effects.addAll(further.remove().read().late(suspects));
    }
    while (!searches.isEmpty() && searches.getFirst().until() <= now) {
      effects.addAll(searches.removeFirst().write().searchOverdue());
    }
    var all = pending.values().iterator();
    while (all.hasNext()) {
      Pending request = all.next();
      if (request.deadline() > now) {
        break;
      }
      all.remove();
      effects.addAll(request.expired(suspects));
    }
    return effects;
  }

  /** A request that waits for replicas. */
  sealed interface Pending permits PendingWrite, PendingRead {
    String key();

    long deadline();

    boolean isOver();

    /** Returns the epoch of the replicas among which the quorum is counted. */
    long epoch();

    /** Ends the request after its timeout. */
    List<Effect> expired(SuspectedNodes suspects);
  }
}
