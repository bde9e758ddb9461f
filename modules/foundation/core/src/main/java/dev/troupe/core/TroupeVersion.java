package dev.troupe.core;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import org.apiguardian.api.API;

/** The version that Maven has built. It is in a resource, which survives merging jars into one. */
@API(status = API.Status.INTERNAL)
public final class TroupeVersion {

  public static final String NUMBER = read();

  private TroupeVersion() {}

  private static String read() {
    try (InputStream in = TroupeVersion.class.getResourceAsStream("version.txt")) {
      return in == null ? "unknown" : new String(in.readAllBytes(), StandardCharsets.UTF_8).strip();
    } catch (IOException e) {
      return "unknown";
    }
  }
}
