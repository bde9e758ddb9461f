package dev.troupe.benchmarks.peers.etcd;

import dev.troupe.benchmarks.load.ClosedLoop;
import dev.troupe.benchmarks.peers.contest.Contestant;
import dev.troupe.benchmarks.peers.contest.Workload;
import dev.troupe.benchmarks.peers.journal.Load;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/** The workloads, and what each needs from a service. */
final class Work {

  static final int MAX_CLIENTS = 64;
  static final int KEYS = 1000;
  static final String VALUE = "v".repeat(256);

  private static final Workload GET = new Workload("get", MAX_CLIENTS);
  private static final Workload LOCK = new Workload("lock", 16);
  static final List<Workload> ALL =
      List.of(new Workload("put", MAX_CLIENTS), new Workload("put", 1), GET, LOCK);

  interface Keys {
    void put(String key, String value) throws Exception;

    /** Reads linearizably. */
    String get(String key) throws Exception;
  }

  interface Locks {
    /** Returns a client with its own lease or session, which acquires one lock and releases it. */
    ClosedLoop.Client contender() throws Exception;
  }

  private Work() {}

  static List<Workload> of(Contestant service) {
    return ALL.stream()
        .filter(it -> it.equals(LOCK) ? service instanceof Locks : service instanceof Keys)
        .toList();
  }

  /** Writes every key, so that each read finds a value. */
  static void fill(Keys service) throws Exception {
    Load.each(KEYS, i -> service.put("k" + i, VALUE));
  }

  static ClosedLoop.Client client(Service service, Workload workload) throws Exception {
    if (workload.equals(LOCK)) {
      return ((Locks) service).contender();
    }
    var keys = (Keys) service;
    if (workload.equals(GET)) {
      return () -> keys.get(anyKey()).equals(VALUE);
    }
    return () -> {
      keys.put(anyKey(), VALUE);
      return true;
    };
  }

  private static String anyKey() {
    return "k" + ThreadLocalRandom.current().nextInt(KEYS);
  }
}
