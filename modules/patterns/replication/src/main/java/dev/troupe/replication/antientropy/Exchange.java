package dev.troupe.replication.antientropy;

import dev.troupe.core.node.NodeId;
import dev.troupe.replication.merkle.MerkleTree;
import dev.troupe.replication.store.Replica.FetchHashes;
import dev.troupe.replication.store.Replica.Hashes;
import dev.troupe.replication.store.Replica.Settled;
import dev.troupe.replication.store.Replica.Stored;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/** Compares the Merkle trees of two replicas, and exchanges the keys that differ. */
final class Exchange extends RequestSequence {

  /** Each path returns sixteen hashes, and the reply must fit a message. */
  private static final int MAX_PATHS = 128;

  private final NodeId here;
  final NodeId there;

  /** The differing nodes that hold several keys. The deepest come first, which keeps this small. */
  private final Deque<String> branches = new ArrayDeque<>(List.of(""));

  /** The differing nodes that hold at most one key. */
  private final Deque<String> leaves = new ArrayDeque<>();

  /** The number of keys that changed on the first replica. */
  long brought;

  /** The number of keys that changed on the second replica. */
  long sent;

  /** How many keys were transferred in either direction. */
  long moved;

  Exchange(int partition, NodeId here, NodeId there) {
    super(partition);
    this.here = here;
    this.there = there;
    goOn();
  }

  private void goOn() {
    if (leaves.size() >= MAX_PATHS || branches.isEmpty() && !leaves.isEmpty()) {
      settle(leaves.stream().limit(MAX_PATHS).toList());
    } else if (!branches.isEmpty()) {
      var next = branches.stream().limit(MAX_PATHS).toList();
      next.forEach(path -> branches.remove());
      compare(next);
    }
  }

  private void compare(List<String> paths) {
    hashes(there, paths, theirs -> hashes(here, paths, ours -> compare(paths, ours, theirs)));
  }

  private void compare(List<String> paths, Hashes ours, Hashes theirs) {
    for (int i = 0; i < paths.size(); i++) {
      compare(paths.get(i), ours.below().get(i), theirs.below().get(i));
    }
    goOn();
  }

  private void hashes(NodeId of, List<String> paths, Consumer<Hashes> next) {
    ask(of, (id, replyTo) -> new FetchHashes(id, partition, paths, replyTo), Hashes.class, next);
  }

  private void compare(String path, List<Long> ours, List<Long> theirs) {
    for (int digit = 0; digit < ours.size(); digit++) {
      long our = ours.get(digit);
      long their = theirs.get(digit);
      if (our != their) {
        boolean isBranch = MerkleTree.isBranch(our) || MerkleTree.isBranch(their);
        (isBranch ? branches : leaves).push(path + Integer.toHexString(digit));
      }
    }
  }

  /**
   * Fetches the second replica's keys, merges them into the first, and sends back what the second
   * lacks. Each reply says how many of the leaves fitted into it.
   */
  private void settle(List<String> paths) {
    settle(there, paths, List.of(), theirs -> pull(paths.subList(0, theirs.paths()), theirs));
  }

  private void pull(List<String> paths, Settled theirs) {
    moved += theirs.beyond().size();
    settle(here, paths, theirs.beyond(), this::pulled);
  }

  private void pulled(Settled ours) {
    brought += ours.learnt();
    for (int i = 0; i < ours.paths(); i++) {
      leaves.remove();
    }
    send(ours.beyond());
  }

  private void send(List<Stored> unknown) {
    if (unknown.isEmpty()) {
      goOn();
      return;
    }
    moved += unknown.size();
    settle(
        there,
        List.of(),
        unknown,
        theirs -> {
          sent += theirs.learnt();
          goOn();
        });
  }
}
