package dev.troupe.benchmarks.peers.etcd;

import dev.troupe.benchmarks.load.ClosedLoop.Client;
import java.time.Duration;

/** A running coordination service, with a client library that is connected to its leader. */
interface Service extends AutoCloseable {

  Duration TIMEOUT = Duration.ofSeconds(20);

  /** The TTL of a lock client's lease. It outlasts the benchmark, so nothing is renewed. */
  Duration LEASE_TTL = Duration.ofHours(12);

  /** A service whose keys are measured too. */
  interface WithKeys extends Service {

    void put(String key, String value) throws Exception;

    /** Reads linearizably. */
    String get(String key) throws Exception;
  }

  String name();

  Servers servers();

  /** Waits for a leader, and directs all further requests to it. */
  void findLeader() throws Exception;

  /** Returns a client with its own lease or session, which acquires one lock and releases it. */
  Client contender() throws Exception;

  @Override
  void close();
}
