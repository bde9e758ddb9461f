package dev.troupe.reports.html;

import dev.troupe.harness.recording.Recording;
import dev.troupe.reports.outcome.Outcome;
import java.util.List;
import java.util.Optional;

/**
 * Everything that a report shows.
 *
 * @param outcome the verdicts
 * @param story the script's description
 * @param patterns the patterns that the scenario demonstrates
 * @param replay the command that runs it again
 * @param pattern the pattern's recording
 * @param twin the twin's recording; present exactly if the outcome has a twin
 */
public record ReportInput(
    Outcome outcome,
    String story,
    List<String> patterns,
    String replay,
    Recording pattern,
    Optional<Recording> twin) {

  public ReportInput {
    patterns = List.copyOf(patterns);
    if (outcome.twin().isPresent() != twin.isPresent()) {
      throw new IllegalArgumentException(
          "the outcome %s a naive twin, but the twin's recording %s: pass both or neither"
              .formatted(
                  outcome.twin().isPresent() ? "has" : "lacks",
                  twin.isPresent() ? "is present" : "is missing"));
    }
  }
}
