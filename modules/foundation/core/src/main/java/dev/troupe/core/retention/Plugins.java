package dev.troupe.core.retention;

import org.apiguardian.api.API;

/** The ids of the persistence plugins that store an actor's events and snapshots. */
@API(status = API.Status.INTERNAL)
public record Plugins(String journal, String snapshots) {

  /** The application's default plugins. */
  public static final Plugins DEFAULT = new Plugins("", "");

  /** The plugins on this node's own disk, which need no other node. */
  public static final Plugins EMBEDDED = new Plugins("troupe.journal", "troupe.snapshot-store");
}
