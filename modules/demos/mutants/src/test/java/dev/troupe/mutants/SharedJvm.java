package dev.troupe.mutants;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.Stream;

/**
 * Runs the tests tagged {@code sweep} of several built modules in one JVM, for {@code scripts/test
 * --all}. Surefire starts a JVM for each module, and the optimizing compiler pays for itself only
 * after five minutes.
 */
final class SharedJvm {

  /** These override the modules' flags, which are for JVMs that live for a minute or two. */
  private static final List<String> FLAGS =
      List.of(
          "-XX:TieredStopAtLevel=4",
          "-XX:CompileThresholdScaling=2",
          "-XX:InlineSmallCode=1000",
          "-XX:MaxInlineLevel=9",
          "-XX:FreqInlineSize=150",
          "-XX:ReservedCodeCacheSize=400m",
          "-Xmx1500m",
          "-Xmn900m");

  private static final int FIRST_JDK_WITH_COMPACT_HEADERS = 25;

  private static final Duration LIMIT = Duration.ofHours(4);

  private SharedJvm() {}

  /**
   * Runs in the project's root directory.
   *
   * @param args JVM flags, and modules in the order in which they run. The last module supplies the
   *     working directory.
   */
  public static void main(String[] args) {
    Path root = Path.of("").toAbsolutePath();
    List<BuiltModule> modules =
        Stream.of(args)
            .filter(arg -> !arg.startsWith("-"))
            .map(name -> new BuiltModule(root, name))
            .toList();
    var classPath = new LinkedHashSet<Path>();
    modules.reversed().forEach(module -> classPath.addAll(module.classPath()));
    classPath.add(new BuiltModule(root, "mutants").folder().resolve("target/test-classes"));
    classPath.addAll(TestKiller.launcher(root));

    var main = new ArrayList<>(FLAGS);
    if (Runtime.version().feature() >= FIRST_JDK_WITH_COMPACT_HEADERS) {
      main.add("-XX:+UseCompactObjectHeaders");
    }
    Stream.of(args).filter(arg -> arg.startsWith("-")).forEach(main::add);
    main.add(SharedJvmMain.class.getName());
    modules.forEach(module -> main.add(module.folder().resolve("target").toString()));
    var java = ChildJvm.java(modules.getLast(), List.copyOf(classPath), main).inheritIO();
    int code;
    try (var child = ChildJvm.start(java, LIMIT)) {
      code = child.process().onExit().join().exitValue();
    }
    if (code != SharedJvmMain.PASSED && code != SharedJvmMain.FAILED) {
      System.out.printf("[ERROR] The JVM for %s exited early, with %d%n", List.of(args), code);
    }
    System.exit(code == SharedJvmMain.PASSED ? 0 : 1);
  }
}
