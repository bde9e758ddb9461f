package com.example.shop;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The command of a node on a developer's machine, where a quick start matters most. */
final class NodeJvm {

  static final String JAVA = Path.of(System.getProperty("java.home"), "bin", "java").toString();

  private NodeJvm() {}

  static List<String> command(ClassDataArchive archive, List<String> options) {
    // This JVM's arguments include JAVA_TOOL_OPTIONS, which the node inherits.
    var given = new ArrayList<>(ManagementFactory.getRuntimeMXBean().getInputArguments());
    given.addAll(options);

    var command =
        new ArrayList<>(
            List.of(JAVA, "-Xmx256m", "-XX:TieredStopAtLevel=1", "-XX:MetaspaceSize=256m"));
    // The JVM rejects two collectors, two caches, and an archive of another object layout.
    if (given.stream().noneMatch(it -> it.matches("-XX:\\+Use(Parallel|G1|Z|Shenandoah)GC"))) {
      command.add("-XX:+UseSerialGC");
    }
    if (given.stream().noneMatch(it -> it.matches("-Xshare.*|-XX:.*(AOT|Archive|ZGC|Headers).*"))) {
      command.addAll(archive.options());
    }
    if (hasHugePagesOnRequest()) {
      command.add("-XX:+UseTransparentHugePages");
    }
    if (Runtime.version().feature() >= 24) {
      command.add("--sun-misc-unsafe-memory-access=allow"); // Pekko uses it
    }
    command.addAll(options);
    command.addAll(List.of("-cp", archive.classPath(), Main.class.getName()));
    return command;
  }

  private static boolean hasHugePagesOnRequest() {
    try {
      return Files.readString(Path.of("/sys/kernel/mm/transparent_hugepage/enabled"))
          .contains("[madvise]");
    } catch (IOException notLinux) {
      return false;
    }
  }
}
