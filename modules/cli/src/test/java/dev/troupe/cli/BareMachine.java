package dev.troupe.cli;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.troupe.mutants.ProjectCopy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.stream.Stream;

/** What a command finds on a machine with a few tools: no Maven, no home, no locale. */
final class BareMachine {

  private static final List<String> TOOLS =
      List.of(
          "awk",
          "bash",
          "cksum",
          "dirname",
          "env",
          "find",
          "grep",
          "head",
          "locale",
          "ls",
          "mkdir",
          "mktemp",
          "mv",
          "nice",
          "readlink",
          "rm",
          "sed",
          "sleep",
          "tee",
          "touch");

  /** A command that has ended. */
  record Ended(int code, String out, String err) {}

  /** To be changed; empty but for the tools' path. */
  final Map<String, String> environment = new HashMap<>();

  private final Path folder;

  /**
   * @param folder for the tools, and for what commands say
   */
  BareMachine(Path folder) throws IOException {
    this.folder = folder;
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
    for (String tool : TOOLS) {
      Path found = Files.exists(Path.of("/bin", tool)) ? Path.of("/bin") : Path.of("/usr/bin");
      install(tool, "#!/bin/sh\nexec " + found.resolve(tool) + " \"$@\"\n");
    }
    environment.put("PATH", tool("").toString());
  }

  void install(String tool, String script) throws IOException {
    program(tool(tool), script);
  }

  /** Returns a script of the project that looks for installed JDKs only below this folder. */
  String script(String name) throws IOException {
    String text = Files.readString(ProjectCopy.HOME.resolve("scripts").resolve(name));
    String root = Matcher.quoteReplacement(" '" + folder + "'");
    return text.replaceAll(" (?=/(usr|opt|Library)/)", root).replaceAll(" ~/", root + "/home/");
  }

  private Path tool(String name) {
    return folder.resolve("tools").resolve(name);
  }

  static void program(Path file, String text) throws IOException {
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  Process start(Path where, List<String> command) throws IOException {
    var builder = new ProcessBuilder(command).directory(where.toFile());
    builder.environment().clear();
    builder.environment().putAll(environment);
    return builder.redirectOutput(out().toFile()).redirectError(err().toFile()).start();
  }

  Ended run(Path where, List<String> command) throws Exception {
    int code = start(where, command).waitFor();
    return new Ended(code, Files.readString(out()), Files.readString(err()));
  }

  /** What the last command has said so far. */
  Path out() {
    return folder.resolve("out");
  }

  private Path err() {
    return folder.resolve("err");
  }

  /** Nobody can forbid root to write, so root is another user for this command. */
  static List<String> asAUser(String... command) {
    var whole = new ArrayList<String>();
    if (System.getProperty("user.name").equals("root")) {
      String setpriv = "/usr/bin/setpriv";
      assumeTrue(Files.exists(Path.of(setpriv)), "as root, this test needs Linux's " + setpriv);
      whole.addAll(List.of(setpriv, "--reuid=65534", "--regid=65534", "--clear-groups", "--"));
    }
    whole.addAll(List.of(command));
    return whole;
  }

  /** Lets everybody read all below a folder, and its owner write it, or nobody. */
  static void setWritable(Path folder, boolean writable) throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      for (Path file : all.toList()) {
        boolean runs = Files.isDirectory(file) || Files.isExecutable(file);
        String rights = "r" + (writable ? "w" : "-") + (runs ? "xr-xr-x" : "-r--r--");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(rights));
      }
    }
  }
}
