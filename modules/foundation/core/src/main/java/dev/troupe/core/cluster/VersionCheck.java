package dev.troupe.core.cluster;

import com.typesafe.config.Config;
import java.util.List;
import org.apache.pekko.cluster.ConfigValidation;
import org.apache.pekko.cluster.Invalid;
import org.apache.pekko.cluster.JoinConfigCompatChecker;
import org.apache.pekko.cluster.Valid$;
import org.apiguardian.api.API;
import scala.collection.immutable.Seq;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Keeps this node out of a cluster whose version of Troupe is too old for a rolling upgrade. Those
 * versions do not report their number, so they are recognized by the settings that they have.
 */
@API(status = API.Status.INTERNAL)
public final class VersionCheck extends JoinConfigCompatChecker {

  /** Not the key that version 0.5 uses: a joining node sends only the keys that it requires. */
  private static final String IN_EVERY_VERSION = "troupe.snapshot-store.class";

  private static final String SINCE_OLDEST_SUPPORTED = "troupe.file-dispatcher.type";

  @Override
  public Seq<String> requiredKeys() {
    return seq(IN_EVERY_VERSION, SINCE_OLDEST_SUPPORTED);
  }

  @Override
  public ConfigValidation check(Config theirs, Config own) {
    return theirs.hasPath(IN_EVERY_VERSION) && !theirs.hasPath(SINCE_OLDEST_SUPPORTED)
        ? new Invalid(
            seq(
                "the cluster runs Troupe 0.4 or older. Upgrade it to 0.5 first, or stop all its nodes before you start this version"))
        : Valid$.MODULE$;
  }

  private static Seq<String> seq(String... texts) {
    return CollectionConverters.asScala(List.of(texts)).toList();
  }
}
