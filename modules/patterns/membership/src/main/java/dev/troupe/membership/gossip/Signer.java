package dev.troupe.membership.gossip;

import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.WallClock;
import java.time.Instant;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * Signs and timestamps this member's statements, and verifies those of others. It keeps the keys
 * and the wall clock out of the protocol state.
 */
@API(status = API.Status.INTERNAL)
public interface Signer {

  /** Signs nothing and accepts everything. */
  Signer NONE = new KeySigner(KeyRing.NONE, () -> Instant.EPOCH);

  /**
   * Creates a signer for these keys.
   *
   * @param self the signing node
   * @param wall the clock for the timestamps of signatures
   * @throws IllegalArgumentException if other members would reject this node's signatures
   */
  static Signer of(KeyRing keys, NodeId self, WallClock wall) {
    return keys.seals() ? new KeySigner(keys, wall).checkedFor(self) : NONE;
  }

  /** Returns whether messages are authenticated. */
  boolean seals();

  /** Returns whether each entry and accusation is signed by its author. */
  boolean signs();

  Signature sign(byte[] statement);

  /** Verifies a signature, and returns the reason for rejecting it, or empty if it is valid. */
  Optional<Refusal> check(NodeId author, byte[] statement, Signature signature);

  /** Returns the wall-clock time in epoch milliseconds. */
  long today();
}
