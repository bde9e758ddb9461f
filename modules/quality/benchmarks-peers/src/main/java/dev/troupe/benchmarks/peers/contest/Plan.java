package dev.troupe.benchmarks.peers.contest;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * What {@code scripts/benchmark} asks for.
 *
 * @param file for the results
 * @param folder for the contestants' data
 * @param warmUp the limit for each contestant
 * @param turn the length of one measurement. Longer phases are multiples of it
 * @param builds the last release, unless it is left out, and then this build
 * @param arguments those of the particular benchmark
 */
public record Plan(
    Path file,
    Path folder,
    Duration warmUp,
    int rounds,
    Duration turn,
    List<Build> builds,
    List<String> arguments) {

  /**
   * Reads the first five components, the JVM options, the release's name (or nothing), its class
   * path, this build's, and the rest.
   */
  public static Plan parse(String[] words) {
    var options = Stream.of(words[5].split("\\s+")).filter(it -> !it.isEmpty()).toList();
    var current = new Build("this build", words[8], options);
    return new Plan(
        Path.of(words[0]),
        Path.of(words[1]),
        Duration.ofSeconds(Long.parseLong(words[2])),
        Integer.parseInt(words[3]),
        Duration.ofSeconds(Long.parseLong(words[4])),
        words[6].isEmpty()
            ? List.of(current)
            : List.of(new Build(words[6], words[7], options), current),
        Stream.of(words).skip(9).toList());
  }

  public Build current() {
    return builds.getLast();
  }

  /** Returns a Java peer, which has the same JVM options as Troupe. */
  public Build peer(String name) {
    return new Build(name, System.getProperty("java.class.path"), current().options());
  }

  public Duration turns(int count) {
    return turn.multipliedBy(count);
  }

  public Path newFolder() throws IOException {
    return Files.createTempDirectory(Files.createDirectories(folder), "data");
  }
}
