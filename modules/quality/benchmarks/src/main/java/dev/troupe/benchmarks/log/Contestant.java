package dev.troupe.benchmarks.log;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;

/** A running three-member replicated log with a leader, in this JVM or in child JVMs. */
public interface Contestant extends AutoCloseable {

  Duration WARM_UP = Duration.ofSeconds(20);

  /**
   * Creates a contestant.
   *
   * @param name the name and version
   * @param setting the transport and storage configuration, for the results page
   */
  record Factory(String name, String setting, Starter starter) {
    /** Returns all factories, Troupe's first. */
    static List<Factory> all() {
      var all = new ArrayList<>(List.of(Troupe.FACTORY, TroupeByHttp.FACTORY));
      ServiceLoader.load(Libraries.class).forEach(it -> all.addAll(1, it.factories()));
      return all;
    }
  }

  /** The contestants of another module. Loaded by {@link ServiceLoader}. */
  interface Libraries {
    List<Factory> factories();
  }

  /** Starts three members with their data under the folder, and returns when one is the leader. */
  interface Starter {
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
  default long uncountedFsyncs() {
    return 0;
  }

  /** Returns the JIT warm-up time for each concurrency level. */
  default Duration warmUp() {
    return WARM_UP;
  }

  @Override
  void close() throws Exception;
}
