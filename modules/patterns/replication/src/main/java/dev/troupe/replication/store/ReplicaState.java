package dev.troupe.replication.store;

import dev.troupe.core.node.NodeId;
import dev.troupe.replication.store.Replica.Aged;
import dev.troupe.replication.store.Replica.Began;
import dev.troupe.replication.store.Replica.Begin;
import dev.troupe.replication.store.Replica.Copied;
import dev.troupe.replication.store.Replica.Copying;
import dev.troupe.replication.store.Replica.Digest;
import dev.troupe.replication.store.Replica.Event;
import dev.troupe.replication.store.Replica.Fetch;
import dev.troupe.replication.store.Replica.FetchGiven;
import dev.troupe.replication.store.Replica.FetchHashes;
import dev.troupe.replication.store.Replica.FetchPage;
import dev.troupe.replication.store.Replica.FetchTombstones;
import dev.troupe.replication.store.Replica.Fetched;
import dev.troupe.replication.store.Replica.Forget;
import dev.troupe.replication.store.Replica.Forgotten;
import dev.troupe.replication.store.Replica.Hashes;
import dev.troupe.replication.store.Replica.Left;
import dev.troupe.replication.store.Replica.Merge;
import dev.troupe.replication.store.Replica.Merged;
import dev.troupe.replication.store.Replica.Named;
import dev.troupe.replication.store.Replica.Page;
import dev.troupe.replication.store.Replica.Rejected;
import dev.troupe.replication.store.Replica.Reply;
import dev.troupe.replication.store.Replica.Settle;
import dev.troupe.replication.store.Replica.Settled;
import dev.troupe.replication.store.Replica.Stored;
import dev.troupe.replication.store.Replica.TakePage;
import dev.troupe.replication.store.Replica.Unaware;
import dev.troupe.replication.store.Replica.Update;
import dev.troupe.replication.store.Replica.Updated;
import dev.troupe.time.version.Dot;
import dev.troupe.time.version.Siblings;
import dev.troupe.time.version.VersionVector;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The state of one replica of one partition. Deciding changes no stored data; applying an event
 * does. Not thread-safe.
 */
final class ReplicaState {

  /** For a smaller state, a digest would save nothing. */
  private static final int BRIEF_FROM_BYTES = 1024;

  /** The events to persist, if any, and the reply to send afterwards. */
  record Decision<R>(List<Event> events, R reply) {}

  private final NodeId self;
  private final int maxSiblingBytes;
  private final Supplier<String> newNames;
  private final ReplicaKeys keys = new ReplicaKeys();
  private final TombstoneGrace grace = new TombstoneGrace();

  /** The last key copied from each node that remains to be copied from. */
  private final SortedMap<NodeId, String> copying = new TreeMap<>();

  /**
   * The name in this replica's dots. It is unique to the disk, or dots could repeat. Empty while
   * nothing is stored.
   */
  private Optional<String> name = Optional.empty();

  /** The epoch of the partition in which this replica started to copy it. */
  private long beganAt;

  /**
   * The counter of the last dot. It is shared by the whole partition, so that a key whose tombstone
   * was collected does not reuse dots. Only events raise it.
   */
  private long counter;

  /** Whether a crash may have lost one more dot, which other replicas may know. */
  private boolean mayHaveLostDot;

  /**
   * Creates an empty replica. It cannot know whether it is new or has lost its disk.
   *
   * @param others the partition's other replicas, to copy from
   * @param newNames supplies names that no disk has used
   */
  ReplicaState(NodeId self, List<NodeId> others, int maxSiblingBytes, Supplier<String> newNames) {
    this.self = self;
    this.maxSiblingBytes = maxSiblingBytes;
    this.newNames = newNames;
    others.forEach(replica -> copying.put(replica, ""));
  }

  Siblings<Content> stored(String key) {
    return keys.get(key);
  }

  /** Returns the last key copied from each remaining source; empty if the replica is complete. */
  SortedMap<NodeId, String> copying() {
    return new TreeMap<>(copying);
  }

  /**
   * Returns a new name if there is none, or if somebody has seen dots of the current name that are
   * unknown here. Those were lost or made up by a client. Either way, assigning them again would
   * make new writes look already overwritten.
   */
  private Optional<Named> renamed(long heard) {
    return name.isPresent() && heard < next()
        ? Optional.empty()
        : Optional.of(new Named(newNames.get()));
  }

  /** Returns the counter of the next dot; negative after an overflow. */
  private long next() {
    return mayHaveLostDot ? counter + 2 : counter + 1;
  }

  /** Called after recovery. At most one dot was announced without being persisted. */
  void recovered() {
    mayHaveLostDot = name.isPresent();
    grace.recovered();
  }

  long beganAt() {
    return beganAt;
  }

  /** Returns the events that make these the nodes to copy from. */
  List<Event> begin(Begin c, long epoch) {
    if (c.anew() || isBlank()) {
      var began = new Began(c.from(), epoch);
      return isBlank() ? List.of(began) : List.of(new Left(), began);
    }
    var events = new ArrayList<Event>(List.of(new Began(c.from(), beganAt)));
    c.from().stream()
        .filter(it -> !copying.containsKey(it))
        .forEach(it -> events.add(new Copied(it, "", false)));
    return events;
  }

  /** Returns the dot that a crash may have lost. */
  Optional<Dot> forgotten() {
    return mayHaveLostDot
        ? Optional.of(new Dot(name.orElseThrow(), counter + 1))
        : Optional.empty();
  }

  /**
   * Returns whether a dot may be announced before it is persisted. The first after a restart may
   * not: if it were lost too, it would be assigned again.
   */
  boolean mayAnnounce(Dot given) {
    return !mayHaveLostDot && name.filter(given.replica()::equals).isPresent();
  }

  /** Returns the highest counter of this replica's name in the context. */
  private long heard(VersionVector seen) {
    return name.map(seen::counter).orElse(0L);
  }

  /**
   * Decides a write: {@code update} of Almeida et al. 2014.
   *
   * @param isRecalled whether all other replicas have replied about the dot that may be lost. If
   *     not, this replica takes a new name, so that it cannot hide that write
   */
  Decision<Reply> update(Update c, boolean isRecalled) {
    long highest = Content.highestToken(stored(c.key()));
    if (c.content().token() < highest) {
      return rejected(
          c,
          "The key was written with a fencing token of %d. Write with that token or a higher one."
              .formatted(highest));
    }
    if (c.written()
        .filter(dot -> !stored(c.key()).context().covers(dot) && !c.seen().covers(dot))
        .isPresent()) {
      return new Decision<>(List.of(), new Unaware(c.request(), self));
    }
    var renamed = renamed(mayHaveLostDot && !isRecalled ? Long.MAX_VALUE : heard(c.seen()));
    var dot =
        renamed
            .map(fresh -> new Dot(fresh.name(), 1))
            .orElseGet(() -> new Dot(name.orElseThrow(), next()));
    var before = c.written().map(stored(c.key())::without).orElse(stored(c.key()));
    var seen = Contexts.admitted(c.seen(), before.context());
    var next = Content.fenced(before.update(seen, c.content(), dot));
    int size = next.values().stream().mapToInt(Content::size).sum();
    if (size > maxSiblingBytes) {
      return rejected(
          c,
          "%d siblings would take %d bytes, where %d are allowed (troupe.store.max-sibling-bytes): read the key, and put one value with that read's context"
              .formatted(next.versions().size(), size, maxSiblingBytes));
    }
    var events = new ArrayList<Event>();
    renamed.ifPresent(events::add);
    events.add(new Stored(c.key(), next));
    return new Decision<>(events, new Updated(c.request(), self, dot, next));
  }

  private Decision<Reply> rejected(Update c, String reason) {
    return new Decision<>(List.of(), new Rejected(c.request(), self, reason));
  }

  /** A merge that changes nothing needs no event. */
  Decision<Reply> merge(Merge c) {
    return new Decision<>(
        learnt(List.of(new Stored(c.key(), c.state()))), new Merged(c.request(), self));
  }

  /** Returns whether nothing was ever stored here, or the partition was deleted. */
  boolean isBlank() {
    return name.isEmpty();
  }

  /** Merges a copied page, and records the progress in the same write. */
  Decision<Copied> take(TakePage c) {
    var copied = new Copied(c.page().by(), c.key(), c.page().last());
    var events = new ArrayList<>(learnt(c.page().keys()));
    if (events.isEmpty() && name.isEmpty()) {
      events.add(new Named(newNames.get()));
    }
    events.add(copied);
    return new Decision<>(events, copied);
  }

  /** Returns the events for whatever is new in these states. */
  List<Event> learnt(List<Stored> told) {
    var events = new ArrayList<Event>();
    long heard = 0;
    for (Stored stored : told) {
      var before = stored(stored.key());
      var next = Content.fenced(before.sync(stored.state()));
      if (!next.equals(before)) {
        events.add(new Stored(stored.key(), next));
        heard = Math.max(heard, heard(next.context()));
      }
    }
    if (!events.isEmpty()) {
      renamed(heard).ifPresent(events::addFirst);
    }
    return events;
  }

  Reply fetch(Fetch c) {
    if (!copying.isEmpty()) {
      return new Copying(c.request(), self);
    }
    var stored = stored(c.key());
    return c.brief() && new Stored(c.key(), stored).size() > BRIEF_FROM_BYTES
        ? new Digest(c.request(), self, Content.name(stored))
        : new Fetched(c.request(), self, stored);
  }

  /** Returns a page even while this replica is copying, so that empty replicas cannot deadlock. */
  Page page(FetchPage c) {
    return keys.page(c, self, maxSiblingBytes);
  }

  /**
   * Returns the key that has this dot, or the one with the highest later dot of the same name. A
   * later dot makes the replica that asks take a new name, so one key is enough.
   */
  Page given(FetchGiven c) {
    var highest =
        keys.all()
            .filter(it -> it.state().context().covers(c.dot()))
            .max(Comparator.comparingLong(it -> it.state().context().counter(c.dot().replica())));
    return new Page(c.request(), self, highest.stream().toList(), true);
  }

  Hashes hashes(FetchHashes c) {
    return new Hashes(c.request(), self, c.paths().stream().map(keys.tree()::below).toList());
  }

  /** Each compared key is hashed again, in case its leaf was wrong. */
  Decision<Reply> settle(Settle c) {
    var received = new TreeMap<String, Siblings<Content>>();
    c.told().forEach(it -> received.put(it.key(), it.state()));
    var beyond = new ArrayList<Stored>();
    int size = 0;
    int paths = 0;
    for (String path : c.paths()) {
      int fitting = beyond.size();
      for (String key : keys.tree().keys(path)) {
        keys.rehash(key);
        var known = received.getOrDefault(key, Siblings.none());
        var all = new Stored(key, Content.fenced(stored(key).sync(known)));
        if (!all.state().equals(known)) {
          size += all.size();
          beyond.add(all);
        }
      }
      if (size > maxSiblingBytes && paths > 0) {
        beyond.subList(fitting, beyond.size()).clear();
        break;
      }
      paths++;
    }
    var events = learnt(c.told());
    int learnt = (int) events.stream().filter(Stored.class::isInstance).count();
    return new Decision<>(events, new Settled(c.request(), self, beyond, paths, learnt));
  }

  /** Returns a page of the tombstones whose grace period is over. */
  Decision<Reply> tombstones(FetchTombstones c) {
    return grace.expired(c, keys, self, maxSiblingBytes);
  }

  /** Keeps a key that was written after its tombstone was listed. */
  Decision<Reply> forget(Forget c) {
    var gone =
        c.tombstones().stream()
            .filter(it -> stored(it.key()).equals(it.state()))
            .map(Stored::key)
            .toList();
    return new Decision<>(
        gone.isEmpty() ? List.of() : List.of(new Forgotten(gone)),
        new Settled(c.request(), self, List.of(), 0, gone.size()));
  }

  ReplicaState apply(Event event) {
    switch (event) {
      case Named(var fresh) -> {
        name = Optional.of(fresh);
        counter = 0;
        mayHaveLostDot = false;
      }
      case Stored(var key, var state) -> {
        if (name.isEmpty()) {
          continueAs(self.name());
        }
        keys.put(key, state);
        long known = state.context().counter(name.orElseThrow());
        if (known > counter) {
          counter = known;
          mayHaveLostDot = false;
        }
      }
      case Began(var from, var epoch) -> {
        beganAt = epoch;
        copying.keySet().retainAll(from);
        if (isBlank()) {
          from.forEach(replica -> copying.putIfAbsent(replica, ""));
        }
      }
      case Left gone -> {
        keys.clear();
        copying.clear();
        name = Optional.empty();
        grace.set(Optional.empty());
        counter = 0;
        mayHaveLostDot = false;
      }
      case Forgotten(var gone) -> keys.remove(gone);
      case Aged now -> grace.set(Optional.of(now));
      case Copied(var from, var key, var all) -> {
        if (all) {
          copying.remove(from);
        } else {
          copying.put(from, key);
        }
      }
    }
    return this;
  }

  long liveBytes() {
    return keys.liveBytes();
  }

  long discardedBytes() {
    return keys.discardedBytes();
  }

  /** Continues with data that a complete replica stored under this name. */
  private void continueAs(String former) {
    name = Optional.of(former);
    copying.clear();
  }

  ReplicaSnapshot snapshot() {
    return new ReplicaSnapshot(
        counter,
        keys.all().toList(),
        name,
        copying.entrySet().stream().map(e -> new Copied(e.getKey(), e.getValue(), false)).toList(),
        grace.period(),
        beganAt);
  }

  /** Fills this empty state from a snapshot. */
  ReplicaState restore(ReplicaSnapshot snapshot) {
    continueAs(snapshot.name().orElse(self.name()));
    if (snapshot.name().isEmpty() && snapshot.keys().isEmpty() && snapshot.counter() == 0) {
      name = Optional.empty(); // It was taken when the partition was handed over.
    }
    snapshot.keys().forEach(this::apply);
    snapshot.copying().forEach(this::apply);
    counter = snapshot.counter();
    grace.set(snapshot.aged());
    beganAt = snapshot.beganAt();
    return this;
  }
}
