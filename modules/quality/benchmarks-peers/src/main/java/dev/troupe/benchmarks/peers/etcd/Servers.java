package dev.troupe.benchmarks.peers.etcd;

import dev.troupe.benchmarks.results.Usage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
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

  /** Returns the CPU time that all processes have used so far. */
  Duration cpu() {
    return Usage.cpu(processes.stream().map(Process::toHandle));
  }

  /** Returns the resident memory of the largest process. It needs Linux. */
  double residentMebibytes() {
    long kibibytes = 0;
    for (Process process : processes) {
      var resident = Usage.procNumber(Path.of("/proc/" + process.pid(), "status"), "VmRSS:");
      if (resident.isEmpty()) {
        throw new IllegalStateException("process %d has exited".formatted(process.pid()));
      }
      kibibytes = Math.max(kibibytes, resident.get());
    }
    return kibibytes / 1024.0;
  }

  @Override
  public void close() {
    processes.forEach(process -> process.destroyForcibly().onExit().join());
  }
}
