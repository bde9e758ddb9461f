package dev.troupe.mutants;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs tests on mutated or unmodified classes. */
final class TestKiller {

  private static final Pattern SEED = Pattern.compile("\\bseed (\\d{1,18})\\b");
  private static final Pattern LAUNCHER = Pattern.compile("junit-platform-launcher-.*\\.jar");

  private TestKiller() {}

  /**
   * @param mutated classes that come first on the class path; none for the unmodified code
   * @param folder the directory for the log and the result
   */
  static KillerRun run(
      Path root, Killer.OfTests killer, List<Path> mutated, Duration limit, Path folder)
      throws IOException {
    var module = new BuiltModule(root, killer.module());
    Path result = folder.resolve("result.properties");
    var main = new ArrayList<String>();
    killer.seed().ifPresent(seed -> main.add("-Dtroupe.seed=" + seed));
    main.add(KillerMain.class.getName());
    main.add(result.toString());
    main.add(module.testClass(killer.testClass()));
    killer.method().ifPresent(main::add);
    var first = new ArrayList<>(mutated);
    first.addAll(launcher(root));
    Path log = folder.resolve("log");
    var java =
        ChildJvm.java(module, first, main, log)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
    try (var child = ChildJvm.start(java, limit)) {
      child.process().onExit().join();
      return child.wasLate()
          ? new KillerRun.Hung("%s did not finish within %d s".formatted(killer, limit.toSeconds()))
          : told(killer, result);
    }
  }

  /**
   * Returns the locations of {@link KillerMain} and of JUnit's launcher, which a module's test
   * class path lacks.
   */
  private static List<Path> launcher(Path root) {
    var own = new BuiltModule(root, "mutants");
    var path = new ArrayList<Path>();
    path.add(own.classes());
    own.classPath().stream()
        .filter(entry -> LAUNCHER.matcher(entry.getFileName().toString()).matches())
        .forEach(path::add);
    return path;
  }

  private static KillerRun told(Killer killer, Path file) throws IOException {
    if (!Files.exists(file)) {
      return new KillerRun.NotRun(
          killer + ": its JVM exited before the tests finished; see the log");
    }
    var result = new Properties();
    try (Reader in = Files.newBufferedReader(file)) {
      result.load(in);
    }
    String detail = result.getProperty(KillerMain.DETAIL, "");
    if (result.containsKey(KillerMain.UNLINKED)) {
      return new KillerRun.NotRun(result.getProperty(KillerMain.UNLINKED) + ": " + detail);
    }
    if (result.containsKey(KillerMain.FAILED)) {
      return new KillerRun.Failed(result.getProperty(KillerMain.FAILED), seed(detail), detail);
    }
    return result.getProperty(KillerMain.FOUND).equals("0")
        ? new KillerRun.NotRun(killer + ": there is no such test")
        : new KillerRun.Passed();
  }

  /** Extracts the seed that a failed simulation test names. */
  private static OptionalLong seed(String detail) {
    Matcher named = SEED.matcher(detail);
    return named.find() ? OptionalLong.of(Long.parseLong(named.group(1))) : OptionalLong.empty();
  }
}
