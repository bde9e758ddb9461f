package dev.troupe.membership.gossip;

/** The reason why a received message or entry was rejected. */
public enum Refusal {
  /** A required signature is missing. */
  UNSIGNED,
  /** The signing key is not, or no longer, an accepted key of the author. */
  UNKNOWN_KEY,
  /** The signature does not match the content. */
  BAD_SIGNATURE,
  /** The message is a replay, or the entry is so old that its tombstone may have expired. */
  STALE,
  /** The content violates the protocol. */
  IMPOSSIBLE,
  /** A DOWN entry does not contain enough valid accusations. */
  TOO_FEW_ACCUSERS
}
