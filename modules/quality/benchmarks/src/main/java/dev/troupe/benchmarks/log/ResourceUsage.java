package dev.troupe.benchmarks.log;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * The resources that this JVM and its children have used so far. Unlike elapsed time, they are
 * nearly independent of other load on the machine.
 *
 * @param cpuNanos of all threads, including JIT compilers and garbage collectors
 * @param switches voluntary context switches; 0 except on Linux
 */
record ResourceUsage(long cpuNanos, long switches) {

  private static final String VOLUNTARY = "voluntary_ctxt_switches:";

  static ResourceUsage now() {
    var self = ProcessHandle.current();
    var all = Stream.concat(Stream.of(self), self.descendants()).toList();
    return new ResourceUsage(cpuNanos(all), all.stream().mapToLong(ResourceUsage::voluntary).sum());
  }

  private static long cpuNanos(List<ProcessHandle> processes) {
    return processes.stream()
        .flatMap(process -> process.info().totalCpuDuration().stream())
        .mapToLong(Duration::toNanos)
        .sum();
  }

  ResourceUsage since(ResourceUsage earlier) {
    return new ResourceUsage(cpuNanos - earlier.cpuNanos, switches - earlier.switches);
  }

  private static long voluntary(ProcessHandle process) {
    Path threads = Path.of("/proc", Long.toString(process.pid()), "task");
    try (Stream<Path> all = Files.list(threads)) {
      return all.mapToLong(ResourceUsage::voluntary).sum();
    } catch (IOException ended) {
      return 0;
    }
  }

  private static long voluntary(Path thread) {
    try (Stream<String> lines = Files.lines(thread.resolve("status"))) {
      return lines
          .filter(line -> line.startsWith(VOLUNTARY))
          .mapToLong(line -> Long.parseLong(line.substring(VOLUNTARY.length()).strip()))
          .sum();
    } catch (IOException ended) {
      return 0;
    }
  }
}
