package dev.troupe.benchmarks.log;

import dev.troupe.benchmarks.results.Usage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
    return new ResourceUsage(
        Usage.cpu(all.stream()).toNanos(), all.stream().mapToLong(ResourceUsage::voluntary).sum());
  }

  ResourceUsage since(ResourceUsage earlier) {
    return new ResourceUsage(cpuNanos - earlier.cpuNanos, switches - earlier.switches);
  }

  private static long voluntary(ProcessHandle process) {
    Path threads = Path.of("/proc", Long.toString(process.pid()), "task");
    try (Stream<Path> all = Files.list(threads)) {
      return all.mapToLong(it -> Usage.procNumber(it.resolve("status"), VOLUNTARY).orElse(0L))
          .sum();
    } catch (IOException ended) {
      return 0;
    }
  }
}
