package dev.troupe.reports.lanes;

import dev.troupe.harness.recording.Recording;
import dev.troupe.reports.outcome.RunResult;

/**
 * Everything that the page shows about the pattern or the twin.
 *
 * @param role {@code Twin} or {@code Pattern}
 */
public record Side(String role, RunResult judged, Recording recording, Timeline timeline) {
  public static Side of(String role, RunResult judged, Recording recording) {
    return new Side(role, judged, recording, Timeline.of(recording));
  }
}
