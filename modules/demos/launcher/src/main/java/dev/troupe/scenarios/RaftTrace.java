package dev.troupe.scenarios;

import dev.troupe.core.trace.TraceEvent;
import dev.troupe.harness.recording.Recording;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * Exports the steps of a replicated log as lines of JSON, in the vocabulary of etcd-io/raft's state
 * trace, for validation against a TLA+ specification. Lines are ordered by time, which is exact in
 * the simulation and as accurate as the machine's clock on real JVMs.
 *
 * <p>etcd's {@code validate.sh} cannot read it without a mapping, because of four differences: the
 * script sorts by a timestamp that these lines lack, a membership change takes effect when its
 * entry is appended, heartbeats carry a log position, and a snapshot is sent in chunks with one
 * line per chunk.
 *
 * @param file the output file, which is replaced
 */
public record RaftTrace(Path file) {

  /** The settings that make nodes report their steps. */
  static final Map<String, Object> SETTINGS = Map.of("troupe.replicated-log.protocol-trace", "on");

  /** The trace event that carries one line. */
  private static final String STEP = "protocol-step";

  /**
   * Writes the steps of this group.
   *
   * @throws UncheckedIOException naming the file that cannot be written
   */
  void write(Recording recording, String group) {
    List<String> steps =
        recording.events().stream()
            .filter(event -> event.what().equals(STEP) && event.text("group").equals(group))
            .sorted(Comparator.comparingLong(TraceEvent::atMicros))
            .map(step -> step.text("line"))
            .toList();
    try {
      Files.write(file, steps);
    } catch (IOException e) {
      throw new UncheckedIOException("%s cannot be written: %s".formatted(file, e), e);
    }
  }
}
