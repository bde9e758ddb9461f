package dev.troupe.harness.script;

import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import java.util.List;

/** The table of renamed keys of scripts. The parser reads only the current names. */
public final class RenamedKeys {

  /** The key {@code former} is now called {@code current}. */
  public record Rename(String former, String current) {}

  /** All renamed keys. */
  public static final List<Rename> TABLE =
      List.of(
          new Rename("cut", "partition"),
          new Rename("deaths", "crash-one-in"),
          new Rename("story", "description"));

  private RenamedKeys() {}

  /** Moves values to their current names, and reports a key that has different values. */
  static ConfigObject apply(ConfigObject values, Problems problems) {
    ConfigObject result = values;
    for (Rename rename : TABLE) {
      ConfigValue former = values.get(rename.former());
      ConfigValue current = values.get(rename.current());
      if (former == null) {
        continue;
      }
      if (current != null && !current.equals(former)) {
        problems.add(
            former.origin(),
            "'%s' is the former name of '%s', which has a different value: remove one of the two",
            rename.former(),
            rename.current());
      }
      result = result.withoutKey(rename.former()).withValue(rename.current(), former);
    }
    return result;
  }
}
