package dev.troupe.cli.project;

import dev.troupe.cli.support.Installation;
import dev.troupe.core.TroupeVersion;
import dev.troupe.core.settings.SettingsException;
import dev.troupe.harness.script.ScriptParser;
import dev.troupe.scenarios.Scripts;
import dev.troupe.scenarios.application.ApplicationJob;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;

/** The Maven project that has a script's workload. */
public final class Project {
  private static final String CLASS_PATH =
      "org.apache.maven.plugins:maven-dependency-plugin:3.8.1:build-classpath";
  private static final String MAIN = "dev.troupe.cli.Troupe";

  /** The command needs these beside the project's own {@code troupe-launcher}. */
  private static final String OWN_JARS =
      ".*/(troupe-cli-|troupe-mutants-|picocli-)[^/]*|.*/(cli|mutants)/target/classes";

  /** The launcher's class-data archive fits only the launcher's class path. */
  private static final String CLASS_DATA =
      "-XX:((SharedArchiveFile|DumpLoadedClassList)=.*/simulation/class-data-.*|\\+VerifySharedSpaces)";

  private static final int MAX_ERROR_LINES = 20;

  private final Path folder;

  private Project(Path folder) {
    this.folder = folder;
  }

  /**
   * Runs the current command in another JVM, if the script's workload is a class that this JVM
   * lacks. The project is the nearest one around the script, or else around the working directory.
   *
   * @return the exit code of that JVM; empty if the command can go on here
   * @throws SettingsException if there is no project, or it does not build
   */
  public static OptionalInt runThereIfNeeded(CommandSpec command, String script) {
    Path file = Scripts.file(script, Installation.scenarios());
    Optional<String> missing =
        ScriptParser.workloadClass(file).filter(it -> ApplicationJob.load(it).isEmpty());
    if (Installation.project().isPresent()) {
      SimulatedLogs.silence();
    } else if (missing.isPresent()) {
      var root = command.root().commandLine();
      Project project = around(file, missing.get());
      root.getErr().println("Compiling " + project.folder);
      return OptionalInt.of(project.run(root.getParseResult().originalArgs()));
    }
    return OptionalInt.empty();
  }

  private static Project around(Path script, String workload) {
    return Stream.of(script, Path.of(""))
        .flatMap(it -> Stream.iterate(it.toAbsolutePath(), Objects::nonNull, Path::getParent))
        .filter(it -> Files.isRegularFile(it.resolve("pom.xml")))
        .findFirst()
        .map(it -> new Project(it.normalize()))
        .orElseThrow(
            () ->
                new SettingsException(
                    "%s names the class %s, but is in no Maven project: run the command in the folder of your pom.xml"
                        .formatted(script, workload)));
  }

  private int run(List<String> arguments) {
    try {
      var classPath = new ArrayList<>(build());
      Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
          .filter(it -> it.matches(OWN_JARS))
          .forEach(classPath::add);
      var command = new ArrayList<String>();
      command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
      ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
          .filter(it -> !it.matches(CLASS_DATA))
          .forEach(command::add);
      command.add("-D%s=%s".formatted(Installation.PROJECT, folder));
      command.addAll(List.of("-cp", String.join(File.pathSeparator, classPath), MAIN));
      command.addAll(arguments);
      return await(new ProcessBuilder(command).inheritIO().start());
    } catch (IOException e) {
      throw new UncheckedIOException("cannot run the command in %s: %s".formatted(folder, e), e);
    }
  }

  /** Compiles the project with its tests, and returns their class path. */
  private List<String> build() throws IOException {
    Path target = folder.resolve("target");
    Path own = Files.createDirectories(target.resolve("scenarios"));
    Path list = own.resolve("class-path.txt");
    Path log = own.resolve("build.log");
    Path wrapper = folder.resolve("mvnw");
    String maven = Files.isExecutable(wrapper) ? wrapper.toString() : "mvn";
    var build =
        new ProcessBuilder(maven, "-B", "test-compile", CLASS_PATH, "-Dmdep.outputFile=" + list)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    if (await(build.start()) != 0) {
      throw new SettingsException(
          "the project does not build; all of Maven's output is in %s%n%s"
              .formatted(log, errors(log)));
    }
    var entries = new ArrayList<String>();
    entries.add(target.resolve("test-classes").toString());
    entries.add(target.resolve("classes").toString());
    entries.addAll(List.of(Files.readString(list).strip().split(File.pathSeparator)));
    requireLauncher(entries);
    return entries;
  }

  private static String errors(Path log) throws IOException {
    return String.join(
        System.lineSeparator(),
        new String(Files.readAllBytes(log), StandardCharsets.UTF_8)
            .lines()
            .filter(it -> it.startsWith("[ERROR]"))
            .limit(MAX_ERROR_LINES)
            .toList());
  }

  /** This command calls the launcher's internal classes, so their versions must be the same. */
  private void requireLauncher(List<String> classPath) {
    String jar = "troupe-launcher-%s.jar".formatted(TroupeVersion.NUMBER);
    if (classPath.stream().noneMatch(it -> it.endsWith(jar))) {
      throw new SettingsException(
          "%s needs the dependency dev.troupe:troupe-launcher:%s, with the scope test"
              .formatted(folder.resolve("pom.xml"), TroupeVersion.NUMBER));
    }
  }

  /** If this process is asked to end, so is the other, and it gets the time to stop its nodes. */
  private static int await(Process process) {
    Runnable stop =
        () -> {
          process.toHandle().destroy();
          process.onExit().join();
        };
    Runtime.getRuntime().addShutdownHook(new Thread(stop, "troupe-end-of-project"));
    return process.onExit().join().exitValue();
  }
}
