package dev.troupe.benchmarks.peers.contest;

import java.util.List;
import java.util.stream.Stream;

/** A version of Troupe with the benchmarks' classes, and the options of its JVMs. */
public record Build(String name, String classPath, List<String> options) {

  public Build with(String variant, List<String> otherOptions) {
    return new Build(name + ", " + variant, classPath, otherOptions);
  }

  /** Returns the arguments of {@code java} that precede the main class. */
  public List<String> flags() {
    return Stream.concat(options.stream(), Stream.of("-cp", classPath)).toList();
  }

  public String optionsText() {
    return options.isEmpty() ? "none" : String.join(" ", options);
  }
}
