package dev.troupe.simulation.explain;

import org.apiguardian.api.API;

/**
 * An actor of the application.
 *
 * @param name a short name, such as {@code cart/c7}
 * @param isMobile whether it is a sharded entity or a singleton
 * @param isOfSystem whether it belongs to a library, as system actors and Troupe's singletons do
 */
@API(status = API.Status.INTERNAL)
public record Actor(String name, String node, boolean isMobile, boolean isOfSystem) {

  /** The name of the temporary receiver of a reply. */
  public static final String ASK = "an ask";

  /** Returns a key that stays the same when the actor restarts or moves. */
  String identity() {
    return isMobile ? name : toString();
  }

  @Override
  public String toString() {
    return name + "@" + node;
  }
}
