package dev.troupe.core.codec;

import com.fasterxml.jackson.core.Version;
import com.fasterxml.jackson.databind.cfg.PackageVersion;
import dev.troupe.core.settings.SettingsException;
import org.apiguardian.api.API;

/**
 * Refuses a Jackson that lacks methods of the codec, which would otherwise fail only at the first
 * value of another release.
 */
@API(status = API.Status.INTERNAL)
public final class JacksonVersion {

  private static final int OLDEST_MINOR = 19;

  private JacksonVersion() {}

  /**
   * Checks the version on the class path.
   *
   * @throws SettingsException if it is too old
   */
  public static void check() {
    check(PackageVersion.VERSION);
  }

  static void check(Version databind) {
    if (databind.getMajorVersion() == 2 && databind.getMinorVersion() < OLDEST_MINOR) {
      throw new SettingsException(
          "The class path has Jackson %s, and Troupe needs 2.%d or later: import a newer jackson-bom before any framework's BOM"
              .formatted(databind, OLDEST_MINOR));
    }
  }
}
