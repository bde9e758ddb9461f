package dev.troupe.reports.html;

import dev.troupe.harness.recording.Recording;

/**
 * Everything that the page shows about the pattern or the twin.
 *
 * @param role {@code Twin} or {@code Pattern}
 */
record Side(String role, RunResult judged, Recording recording, Timeline timeline) {
  static Side of(String role, RunResult judged, Recording recording) {
    return new Side(role, judged, recording, Timeline.of(recording));
  }
}
