package dev.troupe.scenarios;

import dev.troupe.text.SpellingSuggestion;
import java.nio.file.Path;
import java.util.List;

/** Thrown for an unknown scenario name. The message lists the known names and the nearest one. */
public final class UnknownScenarioException extends RuntimeException {

  UnknownScenarioException(String name, Path folder, List<String> known) {
    super(
        "there is no scenario '%s' in %s%s; there are: %s"
            .formatted(
                name,
                folder,
                SpellingSuggestion.hint(name, known),
                known.isEmpty() ? "none" : String.join(", ", known)));
  }
}
