package dev.troupe.time.version;

/** The causal relation between two version vectors (Lamport 1978; Parker et al. 1983). */
public enum Causality {
  /** Both cover the same writes. */
  EQUAL,
  /** The other vector covers all writes of this one, and more. */
  BEFORE,
  /** This vector covers all writes of the other, and more. */
  AFTER,
  /** Each vector covers a write that the other does not. */
  CONCURRENT
}
