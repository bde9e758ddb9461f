package dev.troupe.benchmarks.peers.etcd;

import dev.troupe.benchmarks.load.ClosedLoop.Client;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/** What the clients do in one row of the table. */
enum Work {
  PUT_MANY("put, 64 clients", 64),
  PUT_ALONE("put, 1 client", 1),
  GET("linearizable get, 64 clients", 64),
  LOCK("handovers of one lock, 16 clients", 16);

  static final int MAX_CLIENTS = 64;
  static final int KEYS = 1000;
  static final String VALUE = "v".repeat(256);

  final String title;
  private final int clients;

  Work(String title, int clients) {
    this.title = title;
    this.clients = clients;
  }

  /** Writes every key, so that each read finds a value. */
  static void fill(Service.WithKeys service) throws Exception {
    try (var threads = Executors.newFixedThreadPool(MAX_CLIENTS)) {
      var puts =
          IntStream.range(0, KEYS)
              .mapToObj(i -> threads.submit(() -> put(service, "k" + i)))
              .toList();
      for (var put : puts) {
        put.get();
      }
    }
  }

  boolean appliesTo(Service service) {
    return this == LOCK || service instanceof Service.WithKeys;
  }

  List<Client> clientsOf(Service service) throws Exception {
    var all = new ArrayList<Client>();
    while (all.size() < clients) {
      all.add(this == LOCK ? service.contender() : client((Service.WithKeys) service));
    }
    return all;
  }

  private Client client(Service.WithKeys service) {
    if (this == GET) {
      return () -> service.get(anyKey()).equals(VALUE);
    }
    return () -> put(service, anyKey());
  }

  private static boolean put(Service.WithKeys service, String key) throws Exception {
    service.put(key, VALUE);
    return true;
  }

  private static String anyKey() {
    return "k" + ThreadLocalRandom.current().nextInt(KEYS);
  }
}
