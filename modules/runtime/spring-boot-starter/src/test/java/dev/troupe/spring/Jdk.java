package dev.troupe.spring;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Starts programs of the test's JDK. Each runs in the folder of its log. */
final class Jdk {
  private Jdk() {}

  /** Returns the test's class path, as absolute paths. */
  static List<Path> classPath() {
    String all =
        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
    return Stream.of(all.split(File.pathSeparator, -1))
        .filter(it -> !it.isEmpty())
        .map(it -> Path.of(it).toAbsolutePath())
        .toList();
  }

  static Process startJvm(Path log, List<String> arguments) throws IOException {
    var all = new ArrayList<>(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx512m"));
    all.addAll(arguments);
    return start("java", log, all);
  }

  static Process start(String program, Path log, List<String> arguments) throws IOException {
    var command = new ArrayList<>(arguments);
    command.addFirst(Path.of(System.getProperty("java.home"), "bin", program).toString());
    return new ProcessBuilder(command)
        .directory(log.toFile().getParentFile())
        .redirectErrorStream(true)
        .redirectOutput(log.toFile())
        .start();
  }
}
