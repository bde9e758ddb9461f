package dev.troupe.replication.merkle;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.List;

/**
 * A hash tree over a replica's keys and their states. A path has one hexadecimal digit per level;
 * the empty path is the root. Not thread-safe.
 */
public final class MerkleTree {

  private static final int DIGITS = 32;
  private static final int FAN_OUT = 16;

  private sealed interface Node permits Branch, Leaf {
    long hash();
  }

  /** A key, placed at the shortest prefix of its hash that no other key shares. */
  private record Leaf(String key, long high, long low, long hash) implements Node {
    int digit(int depth) {
      long half = depth < FAN_OUT ? high : low;
      return (int) (half >>> 60 - 4 * (depth % FAN_OUT)) & 15;
    }
  }

  private static final class Branch implements Node {

    /** An odd constant with well-mixed bits. */
    private static final long FACTOR = 0x9E3779B97F4A7C15L;

    private final Node[] below = new Node[FAN_OUT];

    /** 0 if it has to be recomputed. */
    private long hash;

    /** The children are hashes already, so mixing them is enough. */
    @Override
    public long hash() {
      if (hash == 0) {
        long mixed = 1;
        for (Node node : below) {
          mixed = (mixed ^ hashOf(node)) * FACTOR;
          mixed ^= mixed >>> 32;
        }
        hash = Math.max(2, mixed & Long.MAX_VALUE - 1);
      }
      return hash;
    }
  }

  private Node root;

  /**
   * Returns whether a node with this hash holds more than one key. An empty node has the hash 0.
   */
  public static boolean isBranch(long hash) {
    return hash != 0 && (hash & 1) == 0;
  }

  /**
   * Adds or updates a key.
   *
   * @param state identifies the stored value, and must be the same on every replica that has it
   */
  public void put(String key, String state) {
    ByteBuffer place = sha256(key);
    long hash = sha256(key + '\0' + state).getLong() & Long.MAX_VALUE | 1;
    root = put(root, 0, new Leaf(key, place.getLong(), place.getLong(), hash));
  }

  private static Node put(Node node, int depth, Leaf leaf) {
    if (node == null
        || node instanceof Leaf old && (old.key().equals(leaf.key()) || depth == DIGITS)) {
      return leaf;
    }
    var branch = node instanceof Branch there ? there : new Branch();
    if (node instanceof Leaf other) {
      branch.below[other.digit(depth)] = other;
    }
    int digit = leaf.digit(depth);
    branch.below[digit] = put(branch.below[digit], depth + 1, leaf);
    branch.hash = 0;
    return branch;
  }

  /** Removes a key. */
  public void remove(String key) {
    ByteBuffer place = sha256(key);
    root = remove(root, 0, new Leaf(key, place.getLong(), place.getLong(), 0));
  }

  private static Node remove(Node node, int depth, Leaf leaf) {
    if (!(node instanceof Branch branch)) {
      return node instanceof Leaf old && old.key().equals(leaf.key()) ? null : node;
    }
    int digit = leaf.digit(depth);
    branch.below[digit] = remove(branch.below[digit], depth + 1, leaf);
    branch.hash = 0;
    Node only = null;
    for (Node child : branch.below) {
      if (child != null && (only != null || child instanceof Branch)) {
        return branch;
      }
      only = child == null ? only : child;
    }
    return only; // A single key takes the place of its branch.
  }

  /**
   * Returns the hashes of this node's sixteen children, 0 for an empty one. A single key is
   * reported as the child that it would be in a deeper tree, so that trees of different depths can
   * be compared.
   */
  public List<Long> below(String path) {
    var hashes = new ArrayList<Long>(FAN_OUT);
    Node node = at(path);
    for (int digit = 0; digit < FAN_OUT; digit++) {
      hashes.add(hashOf(child(node, path.length(), digit)));
    }
    return hashes;
  }

  /** Returns the keys below this node. */
  public List<String> keys(String path) {
    var keys = new ArrayList<String>();
    collect(at(path), keys);
    return keys;
  }

  private static void collect(Node node, List<String> keys) {
    switch (node) {
      case null -> {}
      case Leaf leaf -> keys.add(leaf.key());
      case Branch branch -> {
        for (Node child : branch.below) {
          collect(child, keys);
        }
      }
    }
  }

  private Node at(String path) {
    Node node = root;
    for (int depth = 0; depth < path.length(); depth++) {
      int digit = Character.digit(path.charAt(depth), FAN_OUT);
      node = child(node, depth, digit);
    }
    return node;
  }

  private static Node child(Node node, int depth, int digit) {
    return switch (node) {
      case null -> null;
      case Leaf leaf -> leaf.digit(depth) == digit ? leaf : null;
      case Branch branch -> branch.below[digit];
    };
  }

  private static long hashOf(Node node) {
    return node == null ? 0 : node.hash();
  }

  /** Returns a non-negative hash of a string that is the same on every node. */
  public static long hash(String text) {
    return sha256(text).getLong() & Long.MAX_VALUE;
  }

  private static ByteBuffer sha256(String text) {
    try {
      return ByteBuffer.wrap(
          MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-256", e);
    }
  }
}
