package dev.troupe.replication.store;

import dev.troupe.core.node.NodeId;
import dev.troupe.replication.merkle.MerkleTree;
import dev.troupe.replication.store.Replica.FetchPage;
import dev.troupe.replication.store.Replica.Page;
import dev.troupe.replication.store.Replica.Stored;
import dev.troupe.time.version.Siblings;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The keys of one replica, with their Merkle tree and their size. Not thread-safe. */
final class ReplicaKeys {

  /** Hashing more keys than this at once would delay requests. */
  private static final int MAX_UNHASHED = 1_000;

  /** Sorted, so that copying can resume after any key. */
  private final SortedMap<String, Siblings<Content>> keys = new TreeMap<>();

  /** Updated lazily from {@code changed}, because hashing is expensive. */
  private final MerkleTree tree = new MerkleTree();

  private final SortedSet<String> changed = new TreeSet<>();

  /** The approximate size of all keys. */
  private long liveBytes;

  /** The size of the states that were replaced or removed since this object was created. */
  private long discardedBytes;

  Siblings<Content> get(String key) {
    return keys.getOrDefault(key, Siblings.none());
  }

  /** Returns all keys in order. */
  Stream<Stored> all() {
    return keys.entrySet().stream().map(it -> new Stored(it.getKey(), it.getValue()));
  }

  /** Returns the keys after the requested one, up to this size but at least one. */
  Page page(FetchPage c, NodeId self, int maxBytes) {
    var page = new ArrayList<Stored>();
    int size = 0;
    for (var entry : keys.tailMap(c.key() + '\0').entrySet()) {
      var next = new Stored(entry.getKey(), entry.getValue());
      size += next.size();
      if (size > maxBytes && !page.isEmpty()) {
        return new Page(c.request(), self, page, false);
      }
      page.add(next);
    }
    return new Page(c.request(), self, page, true);
  }

  void put(String key, Siblings<Content> state) {
    discard(key, keys.put(key, state));
    liveBytes += new Stored(key, state).size();
    changed.add(key);
    if (changed.size() > MAX_UNHASHED) {
      tree();
    }
  }

  void remove(List<String> gone) {
    changed.addAll(gone);
    gone.forEach(key -> discard(key, keys.remove(key)));
  }

  void clear() {
    changed.addAll(keys.keySet());
    keys.clear();
    liveBytes = 0;
  }

  /** Hashes this key again before the tree is next used. */
  void rehash(String key) {
    changed.add(key);
  }

  MerkleTree tree() {
    for (String key : changed) {
      if (keys.containsKey(key)) {
        tree.put(key, Content.name(get(key)));
      } else {
        tree.remove(key);
      }
    }
    changed.clear();
    return tree;
  }

  private void discard(String key, Siblings<Content> former) {
    int size = former == null ? 0 : new Stored(key, former).size();
    liveBytes -= size;
    discardedBytes += size;
  }

  long liveBytes() {
    return liveBytes;
  }

  long discardedBytes() {
    return discardedBytes;
  }
}
