package dev.troupe.journal;

import com.typesafe.config.Config;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import org.apiguardian.api.API;
import org.slf4j.LoggerFactory;

/**
 * Keeps the default folders below {@code troupe.data-directory}, also if that is set on top of
 * settings that were already resolved, as in {@code own.withFallback(ConfigFactory.load())}.
 */
@API(status = API.Status.INTERNAL)
public final class DataFolders {
  private static final String DIRECTORY = "troupe.data-directory";
  private static final String RESOLVED = "troupe.persistence.resolved-data-directory";
  private static final List<String> NAMES =
      List.of("journal", "snapshots", "states", "cluster-journal", "gossip");

  private DataFolders() {}

  /** Returns the folder to use for a setting. */
  public static Path at(Config all, String key) {
    return Path.of(of(all, all.getString(key)));
  }

  /** Returns the folder to use for the value of a {@code folder} setting. Blocks on file I/O. */
  public static String of(Config all, String configured) {
    if (!all.hasPath(RESOLVED) || all.getString(RESOLVED).equals(all.getString(DIRECTORY))) {
      return configured;
    }
    return NAMES.stream()
        .filter(name -> configured.equals(all.getString(RESOLVED) + "/" + name))
        .map(name -> unlessHidden(all.getString(DIRECTORY) + "/" + name, configured))
        .findAny()
        .orElse(configured);
  }

  /** Earlier releases ignored the setting in this case, so the node's data may be elsewhere. */
  private static String unlessHidden(String wanted, String former) {
    if (hasFiles(wanted) || !hasFiles(former)) {
      return wanted;
    }
    LoggerFactory.getLogger(DataFolders.class)
        .warn(
            "{} is used in place of {}, because an earlier release may have stored this node's data there. Move that folder, or delete it if it is from another run",
            former,
            wanted);
    return former;
  }

  private static boolean hasFiles(String folder) {
    String[] names = new File(folder).list();
    return names != null && names.length > 0;
  }
}
