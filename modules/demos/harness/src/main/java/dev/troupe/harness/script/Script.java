package dev.troupe.harness.script;

import com.typesafe.config.Config;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * A validated scenario script.
 *
 * @param name in kebab case
 * @param patterns the patterns that it demonstrates, if any
 * @param story a description in a few sentences, or empty
 * @param nodes the number of nodes {@code node-1} to {@code node-N}; a workload may add others
 * @param workload what the nodes and clients do
 * @param settings settings for all nodes, which override those of the workload
 * @param faults the faults, in file order
 * @param duration how long the clients run, or longer if a fault is healed later; may be zero
 * @param settle how long the system may take to recover after the last fault is healed
 * @param expect the checks that must hold, at least one
 * @param reached the conditions that must occur for the run to be conclusive
 * @param twin the naive twin, if there is one
 * @param source the file
 */
public record Script(
    String name,
    List<String> patterns,
    String story,
    int nodes,
    Workload workload,
    Config settings,
    List<Fault> faults,
    Duration duration,
    Duration settle,
    List<String> expect,
    List<String> reached,
    Optional<Twin> twin,
    Path source) {

  private static final Duration SHORTEST_CALM_RUN = Duration.ofSeconds(10);

  public Script {
    patterns = List.copyOf(patterns);
    faults = List.copyOf(faults);
    expect = List.copyOf(expect);
    reached = List.copyOf(reached);
  }

  /** Returns a copy with other faults. */
  public Script withFaults(List<Fault> others) {
    return new Script(
        name, patterns, story, nodes, workload, settings, others, duration, settle, expect, reached,
        twin, source);
  }

  /** Returns a copy without faults, which lasts at least as long as the timed ones would. */
  public Script withoutFaults() {
    Duration length = Collections.max(List.of(duration, SHORTEST_CALM_RUN));
    for (Fault fault : faults) {
      if (fault.trigger() instanceof Fault.At(var begin)) {
        length = Collections.max(List.of(length, begin.plus(fault.lasts().orElse(Duration.ZERO))));
      }
    }
    return withFaults(List.of()).withDuration(length);
  }

  /** Returns a copy with another number of nodes. */
  public Script withNodes(int others) {
    return new Script(
        name, patterns, story, others, workload, settings, faults, duration, settle, expect,
        reached, twin, source);
  }

  /** Returns a copy with another workload. */
  public Script withWorkload(Workload other) {
    return new Script(
        name, patterns, story, nodes, other, settings, faults, duration, settle, expect, reached,
        twin, source);
  }

  /** Returns a copy with other settings. */
  public Script withSettings(Config others) {
    return new Script(
        name, patterns, story, nodes, workload, others, faults, duration, settle, expect, reached,
        twin, source);
  }

  /** Returns a copy with another duration. */
  public Script withDuration(Duration other) {
    return new Script(
        name, patterns, story, nodes, workload, settings, faults, other, settle, expect, reached,
        twin, source);
  }

  /** Returns a copy with another description. */
  public Script told(String other) {
    return new Script(
        name, patterns, other, nodes, workload, settings, faults, duration, settle, expect, reached,
        twin, source);
  }

  /** Returns a script with these manual faults, the same workload and checks, and no conditions. */
  public Script byHand(int liveNodes, List<Fault> others) {
    return new Script(
        "by-hand",
        patterns,
        "Faults injected by hand, with the workload, the checks and the twin of %s."
            .formatted(name),
        liveNodes,
        workload,
        settings,
        others,
        duration,
        settle,
        expect,
        List.of(),
        twin,
        source);
  }

  /** Returns a copy with another source file. */
  Script from(Path file) {
    return new Script(
        name, patterns, story, nodes, workload, settings, faults, duration, settle, expect, reached,
        twin, file);
  }

  /**
   * The same workload without one pattern.
   *
   * @param of the pattern that is left out
   * @param mustBreak the check that the twin must break; one of {@code expect}
   */
  public record Twin(String of, String mustBreak) {}
}
