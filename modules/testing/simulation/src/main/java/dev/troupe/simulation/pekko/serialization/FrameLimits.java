package dev.troupe.simulation.pekko.serialization;

import com.typesafe.config.Config;
import java.util.List;
import org.apache.pekko.actor.ActorPath;
import org.apache.pekko.util.WildcardIndex;
import org.apache.pekko.util.WildcardTree;
import org.apiguardian.api.API;

/**
 * Artery's limits on the size of a message. The settings are missing if Pekko's remoting is not on
 * the class path; their defaults then apply.
 */
@API(status = API.Status.INTERNAL)
public final class FrameLimits {

  private static final String FRAME = "pekko.remote.artery.advanced.maximum-frame-size";
  private static final String LARGE_FRAME = "pekko.remote.artery.advanced.maximum-large-frame-size";
  private static final String DESTINATIONS = "pekko.remote.artery.large-message-destinations";

  private final Config config;
  private final long frameBytes;

  public FrameLimits(Config config) {
    this.config = config;
    this.frameBytes = bytes(FRAME, 256 << 10);
  }

  /** Returns the setting that a message of this length exceeds, or {@code null}. */
  public String exceededBy(int length, ActorPath recipient) {
    if (length <= frameBytes) {
      return null;
    }
    boolean isLarge = isLargeDestination(recipient);
    long limit = isLarge ? bytes(LARGE_FRAME, 2 << 20) : frameBytes;
    return length <= limit ? null : (isLarge ? LARGE_FRAME : FRAME) + " = " + limit;
  }

  private boolean isLargeDestination(ActorPath recipient) {
    var index = new WildcardIndex<String>(WildcardTree.apply(), WildcardTree.apply());
    for (String pattern :
        config.hasPath(DESTINATIONS) ? config.getStringList(DESTINATIONS) : List.<String>of()) {
      index = index.insert(pattern.substring(pattern.indexOf('/') + 1).split("/"), pattern);
    }
    return index.find(recipient.elements()).isDefined();
  }

  private long bytes(String setting, long otherwise) {
    return config.hasPath(setting) ? config.getBytes(setting) : otherwise;
  }
}
