package dev.troupe.benchmarks.log;

import java.nio.file.Path;
import java.time.Duration;

/** A running three-member replicated log with a leader, in this JVM or in child JVMs. */
public interface Contestant extends AutoCloseable {

  Duration WARM_UP = Duration.ofSeconds(20);

  /** Creates a contestant. Loaded by {@link java.util.ServiceLoader}. */
  interface Factory {

    /** Returns the name and version. */
    String name();

    /** Describes the transport and storage configuration for the results page. */
    String setting();

    /**
     * Starts three members with their data under the folder, and returns when one is the leader.
     */
    Contestant start(Path folder) throws Exception;
  }

  /** A callback that is called once, on any thread. */
  @FunctionalInterface
  interface Answer {
    void committed(boolean success);
  }

  /** Submits a command to the leader. It completes when it is durable on a majority and applied. */
  void propose(byte[] command, Answer answer);

  /** Returns the fsyncs since the start that were not calls of {@code FileChannel.force} here. */
  default long forcesUnseen() {
    return 0;
  }

  /** Returns the JIT warm-up time for each concurrency level. */
  default Duration warmUp() {
    return WARM_UP;
  }

  @Override
  void close() throws Exception;
}
