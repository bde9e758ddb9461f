package dev.troupe.resilience.deadline;

/** A message that is useless after its deadline. */
public interface Timed {
  Deadline deadline();
}
