package dev.troupe.core.live.transport;

import com.typesafe.config.Config;
import java.util.List;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/**
 * Gives Raft's messages a connection of their own: Artery's stream for large messages. More lanes
 * would not do, because Artery picks a lane by hash, so Raft would share one with some of the
 * application's actors.
 *
 * <p>A sender picks the stream by the recipient's path, and a node without that stream drops what
 * arrives on it. So an actor gets a matching name only if its own node has the stream. Nodes with
 * other settings or an older release are reached as before.
 */
@API(status = API.Status.INTERNAL)
public final class RaftStream {
  private static final String MARK = "raft-";
  private static final String DESTINATIONS = "pekko.remote.artery.large-message-destinations";
  private static final String FRAME = "pekko.remote.artery.advanced.maximum-frame-size";
  private static final String LARGE_FRAME = "pekko.remote.artery.advanced.maximum-large-frame-size";

  /** As in {@code troupe-journal-threads.conf}. */
  private static final List<String> PATHS =
      List.of(
          "/system/troupe-raft-*",
          "/system/troupe-group-*/raft-member",
          "/system/cluster-journal-*/raft-member",
          "/system/*/raft-forwarder/**");

  private RaftStream() {}

  /** Returns the name for a Raft member, or for the forwarder that gets a member's replies. */
  public static String actorName(ActorSystem<?> system, String name) {
    return isUsed(system.settings().config()) ? MARK + name : name;
  }

  /** Returns the destinations that the application has chosen for large messages. */
  public static List<String> otherDestinations(Config config) {
    return destinations(config).stream().filter(path -> !PATHS.contains(path)).toList();
  }

  /** An application that has large messages keeps the stream, and the paths that it has listed. */
  static boolean isUsed(Config config) {
    return destinations(config).equals(PATHS)
        && config.getBytes(LARGE_FRAME) >= config.getBytes(FRAME);
  }

  private static List<String> destinations(Config config) {
    return config.hasPath(DESTINATIONS) ? config.getStringList(DESTINATIONS) : List.of();
  }
}
