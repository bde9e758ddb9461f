package dev.troupe.membership.gossip;

import dev.troupe.core.node.NodeId;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import javax.crypto.SecretKey;

/**
 * The keys that authenticate gossip. To rotate a key without downtime, complete each of three steps
 * on all members before the next: accept the new key, use it, and remove the old key. {@code
 * toString} never shows secrets.
 */
public sealed interface KeyRing {

  KeyRing NONE = new Unsigned();

  /** The maximum length of a key's name, which is sent with every signature. */
  int LONGEST_NAME = 16;

  /** Returns whether messages are authenticated. */
  default boolean seals() {
    return !(this instanceof Unsigned);
  }

  /** Returns whether each entry and accusation is signed by its author. */
  default boolean signs() {
    return this instanceof PerNode;
  }

  /** No authentication: all gossip is trusted. */
  record Unsigned() implements KeyRing {}

  /**
   * All members share the same keys. Outsiders are rejected, and all members are trusted.
   *
   * @param use the name of the key for outgoing messages
   * @param accepted the valid HMAC-SHA256 keys by name, each of at least 32 bytes
   */
  record Shared(String use, SortedMap<String, SecretKey> accepted) implements KeyRing {
    public Shared {
      accepted = named(accepted);
      if (!accepted.containsKey(use)) {
        throw new IllegalArgumentException(
            "the key in use, '%s', is not among the accepted keys %s: add it"
                .formatted(use, accepted.keySet()));
      }
    }

    @Override
    public String toString() {
      return "shared keys " + accepted.keySet() + ", in use " + use;
    }
  }

  /**
   * Each member has its own Ed25519 key (RFC 8032), so no member can impersonate another.
   *
   * @param use the name under which the others know this node's key
   * @param own this node's private key
   * @param accepted the public keys of all members, including this one, by member and name
   */
  record PerNode(
      String use, PrivateKey own, SortedMap<NodeId, SortedMap<String, PublicKey>> accepted)
      implements KeyRing {
    public PerNode {
      var copy = new TreeMap<NodeId, SortedMap<String, PublicKey>>();
      accepted.forEach((node, keys) -> copy.put(node, named(keys)));
      accepted = Collections.unmodifiableSortedMap(copy);
    }

    @Override
    public String toString() {
      return "keys of " + accepted.keySet() + ", in use " + use;
    }
  }

  private static <K> SortedMap<String, K> named(SortedMap<String, K> keys) {
    for (String name : keys.keySet()) {
      if (!name.matches("[A-Za-z0-9._-]{1," + LONGEST_NAME + "}")) {
        throw new IllegalArgumentException(
            "'%s' is not a valid key name: use 1 to %d letters, digits, '-', '_' or '.'"
                .formatted(name, LONGEST_NAME));
      }
    }
    return Collections.unmodifiableSortedMap(new TreeMap<>(keys));
  }
}
