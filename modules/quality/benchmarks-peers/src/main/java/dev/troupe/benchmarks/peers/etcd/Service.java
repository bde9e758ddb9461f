package dev.troupe.benchmarks.peers.etcd;

import dev.troupe.benchmarks.load.ClosedLoop.Client;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/** A running coordination service, with a client library that is connected to its leader. */
abstract class Service implements AutoCloseable {

  static final Duration TIMEOUT = Duration.ofSeconds(20);

  /** The TTL of a lock client's lease. It outlasts the benchmark, so nothing is renewed. */
  static final Duration LEASE_TTL = Duration.ofHours(12);

  /** A service whose keys are measured too. */
  interface WithKeys {

    void put(String key, String value) throws Exception;

    /** Reads linearizably. */
    String get(String key) throws Exception;
  }

  final String name;
  final Servers servers;

  Service(String name, Path folder) throws IOException {
    this.name = name;
    this.servers = new Servers(folder);
  }

  /** Waits for a leader, and directs all further requests to it. */
  abstract void findLeader() throws Exception;

  /** Returns a client with its own lease or session, which acquires one lock and releases it. */
  abstract Client contender() throws Exception;

  @Override
  public abstract void close();
}
