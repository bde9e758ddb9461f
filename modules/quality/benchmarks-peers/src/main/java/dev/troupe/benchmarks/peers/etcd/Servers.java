package dev.troupe.benchmarks.peers.etcd;

import dev.troupe.benchmarks.peers.contest.Build;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** The processes of one service. They are killed when this JVM exits, at the latest. */
final class Servers implements AutoCloseable {

  static final int COUNT = 3;

  private final Path folder;
  private final List<Process> processes = new CopyOnWriteArrayList<>();

  Servers(Path folder) throws IOException {
    this.folder = Files.createDirectories(folder);
    Runtime.getRuntime().addShutdownHook(new Thread(this::close));
  }

  /** Starts a process, whose output goes to {@code NAME.log} in the folder. */
  void start(String name, String... command) throws IOException {
    processes.add(
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve(name + ".log").toFile())
            .start());
  }

  /** Starts a JVM in the same way. */
  void startJava(String name, Build build, String... mainAndArguments) throws IOException {
    var command = new ArrayList<String>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.add("-Dlogback.configurationFile=log-benchmark-logback.xml");
    command.add("-Djava.util.concurrent.ForkJoinPool.common.parallelism=2"); // as in scripts/troupe
    command.addAll(build.flags());
    command.addAll(List.of(mainAndArguments));
    start(name, command.toArray(String[]::new));
  }

  List<ProcessHandle> handles() {
    return processes.stream().map(Process::toHandle).toList();
  }

  @Override
  public void close() {
    processes.forEach(process -> process.destroyForcibly().onExit().join());
  }
}
