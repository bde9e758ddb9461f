package com.example.shop;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * An archive of the libraries' classes, which a JVM maps instead of loading and verifying them.
 * Editing the shop leaves it valid. Another library or JDK gets a new one.
 */
final class ClassDataArchive {

  private static final int RECORDING_SECONDS = 30;

  private final List<String> entries;
  private final List<String> jars;
  private final Path file;

  ClassDataArchive(Path folder, String classPath) {
    entries = List.of(classPath.split(File.pathSeparator));
    jars = entries.stream().filter(it -> it.endsWith(".jar")).toList();
    var identity = new StringBuilder(NodeJvm.JAVA).append(Runtime.version());
    jars.stream()
        .map(File::new)
        .forEach(jar -> identity.append(List.of(jar, jar.length(), jar.lastModified())));
    file = folder.resolve(UUID.nameUUIDFromBytes(identity.toString().getBytes(UTF_8)) + ".jsa");
  }

  /**
   * Returns the nodes' class path, which must begin with the archived jars. So a resource in a jar
   * hides one of the same name in the shop.
   */
  String classPath() {
    return String.join(
        File.pathSeparator, Stream.concat(jars.stream(), entries.stream()).distinct().toList());
  }

  /** Returns the JVM options that use the archive, or else list the classes for it. */
  List<String> options() {
    return Files.exists(file)
        ? List.of("-XX:SharedArchiveFile=" + file, "-XX:+VerifySharedSpaces")
        : List.of("-XX:DumpLoadedClassList=" + file + ".%p");
  }

  /** Writes a missing archive once the node has run for a while. A failed start writes none. */
  void learnFrom(Process node) throws InterruptedException {
    Path classList = Path.of(file + ".pid" + node.pid());
    if (!node.waitFor(RECORDING_SECONDS, TimeUnit.SECONDS) && Files.exists(classList)) {
      try {
        write(Files.readString(classList));
        System.out.println("Wrote a class-data archive, so nodes start faster from now on");
      } catch (IOException e) {
        System.out.println("Cannot write a class-data archive, so nodes start slower: " + e);
      }
    }
  }

  private void write(String classes) throws IOException, InterruptedException {
    Path list = Path.of(file + ".classes");
    Path draft = Path.of(file + ".draft");
    Path log = Path.of(file + ".log");
    // The node may be writing the last line.
    Files.writeString(list, classes.substring(0, classes.lastIndexOf('\n') + 1));
    var dump =
        new ProcessBuilder(
            NodeJvm.JAVA,
            "-Xshare:dump",
            "-Xmx256m",
            "-XX:SharedClassListFile=" + list,
            "-XX:SharedArchiveFile=" + draft,
            "-cp",
            String.join(File.pathSeparator, jars));
    Process process = dump.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
    if (process.waitFor() != 0) {
      throw new IOException("see " + log);
    }
    Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
  }
}
