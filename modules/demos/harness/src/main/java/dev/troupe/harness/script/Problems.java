package dev.troupe.harness.script;

import com.typesafe.config.ConfigOrigin;
import dev.troupe.text.SpellingSuggestion;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/** Collects all problems of one file, so that they can be reported together. */
final class Problems {
  private record Problem(int line, String text) {}

  private static final int SHORT_LIST = 12;

  private final Path file;
  private final List<Problem> found = new ArrayList<>();

  Problems(Path file) {
    this.file = file;
  }

  void add(ConfigOrigin origin, String format, Object... values) {
    add(origin.lineNumber(), format.formatted(values));
  }

  void add(int line, String text) {
    found.add(new Problem(line, text));
  }

  /**
   * Reports an unknown name, with the nearest known one. A long list would hide that suggestion.
   */
  void unknown(ConfigOrigin origin, String what, String name, Collection<String> known) {
    String guess = SpellingSuggestion.hint(name, known);
    String all = known.isEmpty() ? "; none is known" : "; known: " + String.join(", ", known);
    add(
        origin,
        "%s '%s' is not known%s%s",
        what,
        name,
        guess,
        guess.isEmpty() || known.size() <= SHORT_LIST ? all : "");
  }

  boolean none() {
    return found.isEmpty();
  }

  ScriptException exception() {
    return new ScriptException(
        found.stream()
            .sorted(Comparator.comparingInt(Problem::line))
            .map(p -> "%s%s: %s".formatted(file, p.line() > 0 ? ":" + p.line() : "", p.text()))
            .toList());
  }

  /** Reports a problem after which parsing cannot continue. The line is 0 if there is none. */
  ScriptException fatal(int line, String text) {
    found.add(new Problem(line, text));
    return exception();
  }
}
