package dev.troupe.harness.script;

import com.typesafe.config.ConfigIncludeContext;
import com.typesafe.config.ConfigIncluder;
import com.typesafe.config.ConfigIncluderClasspath;
import com.typesafe.config.ConfigIncluderFile;
import com.typesafe.config.ConfigIncluderURL;
import com.typesafe.config.ConfigObject;
import java.io.File;
import java.net.URL;
import java.util.List;
import java.util.stream.IntStream;

/** Rejects every form of HOCON's {@code include}, one of which would fetch from the network. */
record NoIncludes(List<String> lines, Problems problems)
    implements ConfigIncluder, ConfigIncluderFile, ConfigIncluderURL, ConfigIncluderClasspath {

  @Override
  public ConfigIncluder withFallback(ConfigIncluder fallback) {
    return this;
  }

  @Override
  public ConfigObject include(ConfigIncludeContext context, String what) {
    throw found(what);
  }

  @Override
  public ConfigObject includeFile(ConfigIncludeContext context, File what) {
    throw found(what.getPath());
  }

  @Override
  public ConfigObject includeURL(ConfigIncludeContext context, URL what) {
    throw found(what.toString());
  }

  @Override
  public ConfigObject includeResources(ConfigIncludeContext context, String what) {
    throw found(what);
  }

  /** The parser does not report an include's line, so this searches the text for its target. */
  private ScriptException found(String what) {
    int index =
        IntStream.range(0, lines.size())
            .filter(i -> lines.get(i).contains("include") && lines.get(i).contains(what))
            .findFirst()
            .orElse(-1);
    return problems.fatal(
        index + 1, "a script cannot use 'include': copy the included settings into it");
  }
}
