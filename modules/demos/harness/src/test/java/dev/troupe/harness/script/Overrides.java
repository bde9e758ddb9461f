package dev.troupe.harness.script;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigRenderOptions;

/** Changes the text of a script. Appending a key that it already has would be rejected. */
public final class Overrides {

  private Overrides() {}

  /** Returns the script with these values in place of its own. Objects are merged. */
  public static String apply(String script, String overrides) {
    return ConfigFactory.parseString(overrides)
        .withFallback(ConfigFactory.parseString(script))
        .root()
        .render(ConfigRenderOptions.concise().setFormatted(true));
  }
}
