package dev.troupe.simulation.pekko.substitutes;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigUtil;
import java.util.List;
import org.apache.pekko.cluster.ClusterSettings;
import org.apache.pekko.cluster.JoinConfigCompatChecker$;
import org.apiguardian.api.API;
import scala.collection.immutable.Seq;

/**
 * For every request to join, Pekko Cluster lists all settings and then drops the sensitive ones,
 * which in the simulation are nearly all. That takes up to a tenth of a cluster check's time, so
 * {@code CallSites} redirects it here.
 */
@API(status = API.Status.INTERNAL)
public final class JoinKeys {

  private JoinKeys() {}

  /** Returns the same keys as the checker, without listing the sensitive sections. */
  public static Seq<String> removeSensitiveKeys(
      JoinConfigCompatChecker$ checker, Config config, ClusterSettings settings) {
    ConfigObject rest = withoutSensitive("", config.root(), settings);
    for (String top : List.of("pekko", "troupe")) {
      if (rest.get(top) instanceof ConfigObject section) {
        rest = rest.withValue(top, withoutSensitive(top + ".", section, settings));
      }
    }
    return checker.removeSensitiveKeys(rest.toConfig(), settings);
  }

  private static ConfigObject withoutSensitive(
      String prefix, ConfigObject section, ClusterSettings settings) {
    ConfigObject rest = section;
    for (String key : section.keySet()) {
      if (settings.SensitiveConfigPaths().contains(prefix + ConfigUtil.joinPath(key))) {
        rest = rest.withoutKey(key);
      }
    }
    return rest;
  }
}
