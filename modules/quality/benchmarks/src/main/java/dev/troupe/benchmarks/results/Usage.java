package dev.troupe.benchmarks.results;

import com.sun.management.GarbageCollectorMXBean;
import com.sun.management.GcInfo;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** Measures the use of CPU, memory and disk. */
public final class Usage {
  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  private Usage() {}

  /**
   * Returns the CPU seconds that the work took on this thread. Other programs affect them less than
   * elapsed time.
   */
  public static double cpuSeconds(Runnable work) {
    long before = THREADS.getCurrentThreadCpuTime();
    work.run();
    return (THREADS.getCurrentThreadCpuTime() - before) / 1e9;
  }

  /** Returns the CPU time of this JVM, including its JIT compilers and garbage collectors. */
  public static Duration cpu() {
    return cpu(Stream.of(ProcessHandle.current()));
  }

  /** Returns the total CPU time of those processes that are still running. */
  public static Duration cpu(Stream<ProcessHandle> processes) {
    return processes
        .flatMap(process -> process.info().totalCpuDuration().stream())
        .reduce(Duration.ZERO, Duration::plus);
  }

  /** Returns the heap use after a full collection. */
  public static long heapBytes() {
    System.gc();
    System.gc(); // collects what the first run's reference processing freed
    Runtime runtime = Runtime.getRuntime();
    return runtime.totalMemory() - runtime.freeMemory();
  }

  /** Returns the heap use after the latest collection of any kind, without causing a pause. */
  public static long heapAfterLastCollection() {
    var heap =
        ManagementFactory.getMemoryPoolMXBeans().stream()
            .filter(it -> it.getType() == MemoryType.HEAP)
            .map(MemoryPoolMXBean::getName)
            .toList();
    return ManagementFactory.getPlatformMXBeans(GarbageCollectorMXBean.class).stream()
        .flatMap(it -> Stream.ofNullable(it.getLastGcInfo()))
        .max(Comparator.comparingLong(GcInfo::getEndTime))
        .stream()
        .flatMap(it -> it.getMemoryUsageAfterGc().entrySet().stream())
        .filter(it -> heap.contains(it.getKey()))
        .mapToLong(it -> it.getValue().getUsed())
        .sum();
  }

  /** Returns the size of a file or folder. It tolerates files that are deleted meanwhile. */
  public static long diskBytes(File file) {
    File[] children = file.listFiles();
    return children == null ? file.length() : Stream.of(children).mapToLong(Usage::diskBytes).sum();
  }

  /**
   * Reads a number from a file in {@code /proc}; empty after a process's exit, and except on Linux.
   */
  public static Optional<Long> procNumber(Path file, String name) {
    return procField(file, name).map(value -> Long.parseLong(value.replaceAll("\\D", "")));
  }

  static Optional<String> procField(Path file, String name) {
    try {
      return Files.readAllLines(file).stream()
          .filter(line -> line.startsWith(name))
          .map(line -> line.substring(line.indexOf(':') + 1).strip())
          .findFirst();
    } catch (IOException absent) {
      return Optional.empty();
    }
  }
}
