package dev.troupe.simulation.kernel;

import org.apiguardian.api.API;

/** Follows which step causes which. An observer must not change the run. */
@API(status = API.Status.INTERNAL)
public interface StepObserver {

  /**
   * Returns an equivalent task that remembers the current step as its cause. A task that has a
   * cause already is returned as it is.
   */
  Task withCause(Task task);

  /** Receives an effect of the current step; see {@link Loop#note}. */
  void noted(String kind, String what, CharSequence subject);
}
