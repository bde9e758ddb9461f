package dev.troupe.clusterjournal.state;

import dev.troupe.clusterjournal.protocol.Journal.Done;
import dev.troupe.clusterjournal.protocol.Journal.Kind;
import dev.troupe.clusterjournal.protocol.Journal.PlacedState;
import dev.troupe.clusterjournal.protocol.Journal.Refused;
import dev.troupe.clusterjournal.protocol.Journal.SaveState;
import dev.troupe.clusterjournal.protocol.Journal.State;
import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.log.lsm.LsmTree;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Stores the latest durable state of each actor in its group's tree. */
record EntityStates(LsmTree tree, PositionIndex order) {

  /**
   * @param position in the {@link PositionIndex} of the group
   */
  private record Stored(long position, long revision, long write, byte[] bytes) {

    private static final int HEAD = 3 * Long.BYTES;

    byte[] stored() {
      return ByteBuffer.allocate(HEAD + bytes.length)
          .putLong(position)
          .putLong(revision)
          .putLong(write)
          .put(bytes)
          .array();
    }

    static Stored of(byte[] stored) {
      var from = ByteBuffer.wrap(stored);
      return new Stored(
          from.getLong(),
          from.getLong(),
          from.getLong(),
          Arrays.copyOfRange(stored, HEAD, stored.length));
    }
  }

  private Optional<Stored> find(String id) throws IOException {
    return tree.get(new EntityKeys(id).state()).map(Stored::of);
  }

  State read(String id) throws IOException {
    return tree.get(new EntityKeys(id).state()).map(EntityStates::decode).orElse(State.NONE);
  }

  /** Decodes the value of a state's key. */
  static State decode(byte[] value) {
    Stored stored = Stored.of(value);
    return new State(stored.revision(), stored.bytes());
  }

  /** Replaces the state. From feature level 1, a deletion keeps the tags of what it deletes. */
  Object save(SaveState change, int featureLevel) throws IOException {
    String id = change.id();
    Optional<Stored> last = find(id);
    long revision = last.map(Stored::revision).orElse(0L);
    if (last.isPresent()
        && change.revision() == revision
        && change.write() == last.get().write()) { // a retry after a lost reply
      return new Done();
    }
    if (change.revision() != revision + 1) {
      return conflict(id, change.revision(), revision);
    }
    List<String> tags = change.tags();
    if (last.isPresent()) {
      if (featureLevel >= FeatureLevel.LEVEL_1 && change.deletes()) {
        tags = order.tags(Kind.STATES, last.get().position());
      }
      order.remove(Kind.STATES, last.get().position());
    } else {
      order.list(Kind.STATE_IDS, id);
    }
    long position = order.next(id);
    var next = new Stored(position, change.revision(), change.write(), change.bytes());
    tree.put(new EntityKeys(id).state(), next.stored());
    order.put(Kind.STATES, position, id, change.revision(), tags);
    return new Done();
  }

  static Refused conflict(String id, long revision, long stored) {
    return new Refused(
        "revision %d of %s cannot follow %d: another writer uses this id"
            .formatted(revision, id, stored));
  }

  /** Reads a state for a backup. */
  Optional<PlacedState> copy(String id) throws IOException {
    Optional<Stored> found = find(id);
    if (found.isEmpty()) {
      return Optional.empty();
    }
    Stored state = found.get();
    var tags = order.tags(Kind.STATES, state.position());
    return Optional.of(new PlacedState(state.position(), state.revision(), tags, state.bytes()));
  }

  /** Restores a state from a backup. Idempotent. */
  void put(String id, PlacedState state) throws IOException {
    if (find(id).isEmpty()) {
      order.list(Kind.STATE_IDS, id);
    }
    var same = new Stored(state.position(), state.revision(), 0, state.bytes());
    tree.put(new EntityKeys(id).state(), same.stored());
    order.put(Kind.STATES, state.position(), id, state.revision(), state.tags());
  }

  /** Removes the state's entry from the order, if there is a state. */
  void unlist(String id) throws IOException {
    find(id).ifPresent(state -> order.remove(Kind.STATES, state.position()));
  }
}
