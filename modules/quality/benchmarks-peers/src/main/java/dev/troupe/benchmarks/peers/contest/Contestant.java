package dev.troupe.benchmarks.peers.contest;

import dev.troupe.benchmarks.load.Measured;
import java.time.Duration;
import java.util.List;

/** A running system that is measured. */
public interface Contestant extends AutoCloseable {

  String name();

  String jvmOptions();

  List<ProcessHandle> processes();

  /**
   * Returns the processes whose compilers must settle: the servers, and the JVM of their clients.
   */
  default List<ProcessHandle> processesWithClients() {
    return processes();
  }

  /** Waits until the system answers requests. */
  void awaitReady() throws Exception;

  Measured run(Workload workload, Duration time) throws Exception;

  /** Kills the processes. It may be called again. */
  @Override
  void close();
}
