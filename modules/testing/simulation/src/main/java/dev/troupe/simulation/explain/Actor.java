package dev.troupe.simulation.explain;

import org.apiguardian.api.API;

/**
 * An actor of the application.
 *
 * @param name a short name, such as {@code cart/c7}
 * @param isMobile whether it is a sharded entity or a singleton
 */
@API(status = API.Status.INTERNAL)
public record Actor(String name, String node, boolean isMobile) {

  /** Returns a key that stays the same when the actor restarts or moves. */
  String identity() {
    return isMobile ? name : toString();
  }

  @Override
  public String toString() {
    return name + "@" + node;
  }
}
