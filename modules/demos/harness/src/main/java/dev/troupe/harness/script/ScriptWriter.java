package dev.troupe.harness.script;

import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigUtil;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Writes a script in the format that {@link ScriptParser} reads, including any random faults. */
public final class ScriptWriter {

  private static final ConfigRenderOptions PLAIN = ConfigRenderOptions.concise();

  private ScriptWriter() {}

  /**
   * Writes the script to a file, replacing it.
   *
   * @return the same script, from that file
   * @throws UncheckedIOException naming the file when it cannot be written
   */
  public static Script write(Script script, Path file) {
    try {
      Files.writeString(file, text(script));
    } catch (IOException e) {
      throw new UncheckedIOException(
          "the script cannot be written to %s: %s".formatted(file, e.getMessage()), e);
    }
    return script.from(file);
  }

  /** Returns the script as HOCON. */
  public static String text(Script script) {
    var text = new StringBuilder();
    line(text, "name", script.name());
    if (!script.patterns().isEmpty()) {
      line(text, "pattern", names(script.patterns()));
    }
    if (!script.story().isEmpty()) {
      line(text, "description", ConfigUtil.quoteString(script.story()));
    }
    line(text, "nodes", Integer.toString(script.nodes()));
    line(text, "workload", workload(script.workload()));
    if (!script.settings().isEmpty()) {
      line(text, "settings", Values.shown(script.settings()));
    }
    var faults = script.faults().stream().map(fault -> "  " + fault(fault) + "\n");
    line(text, "faults", faults.collect(Collectors.joining("", "[\n", "]")));
    if (!script.duration().isZero()) {
      line(text, "duration", time(script.duration()));
    }
    line(text, "settle", time(script.settle()));
    line(text, "expect", names(script.expect()));
    line(text, "reached", names(script.reached()));
    script
        .twin()
        .map(twin -> "{ of = %s, must-break = %s }".formatted(twin.of(), twin.mustBreak()))
        .ifPresent(twin -> line(text, "twin", twin));
    return text.toString();
  }

  private static void line(StringBuilder text, String key, String value) {
    text.append("%-8s = %s%n".formatted(key, value));
  }

  private static String names(List<String> names) {
    return names.stream().map(ScriptWriter::name).collect(Collectors.joining(", ", "[", "]"));
  }

  /** Quotes the name if necessary, because a pattern can have any name. */
  private static String name(String name) {
    return ScriptParser.KEBAB.matcher(name).matches() ? name : ConfigUtil.quoteString(name);
  }

  private static String workload(Workload workload) {
    return workload.settings().root().entrySet().stream()
        .sorted(Map.Entry.comparingByKey())
        .map(setting -> ", %s = %s".formatted(setting.getKey(), setting.getValue().render(PLAIN)))
        .collect(Collectors.joining("", "{ kind = " + kind(workload), " }"));
  }

  private static String fault(Fault fault) {
    return "{ %s, %s%s }"
        .formatted(
            trigger(fault.trigger()),
            FaultKeyword.write(fault.action(), ScriptWriter::time),
            fault.lasts().map(time -> ", for = " + time(time)).orElse(""));
  }

  private static String trigger(Fault.Trigger trigger) {
    return switch (trigger) {
      case Fault.At(var delay) -> "at = " + time(delay);
      case Fault.When(var point, var nth) -> "when = " + point + (nth == 1 ? "" : ", nth = " + nth);
    };
  }

  /** Formats a duration without loss of precision. */
  private static String time(Duration time) {
    long nanos = time.toNanos();
    if (nanos % 1_000_000 == 0) {
      return Values.shown(time);
    }
    return nanos % 1_000 == 0 ? nanos / 1_000 + "us" : nanos + "ns";
  }

  /** The name of a nested class has a character that HOCON reserves. */
  private static String kind(Workload workload) {
    return workload.kind().contains("$")
        ? ConfigUtil.quoteString(workload.kind())
        : workload.kind();
  }
}
