package dev.troupe.consensus.state;

/**
 * How a change waits on its node while the node has its maximum of changes in flight. Up to 10,000
 * changes of each class wait, so a flood of one class never causes the rejection of another.
 */
public enum QueueClass {

  /** Is sent in order of arrival. */
  ORDINARY,

  /** Frees a resource. It keeps its place among the ordinary changes, which it may depend on. */
  DRAINING,

  /** Keeps something from expiring. It overtakes the waiting changes of the other classes. */
  RENEWAL
}
