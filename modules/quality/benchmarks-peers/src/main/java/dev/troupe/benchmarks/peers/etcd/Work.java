package dev.troupe.benchmarks.peers.etcd;

import dev.troupe.benchmarks.load.ClosedLoop.Client;
import dev.troupe.benchmarks.peers.journal.Load;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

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
    Load.each(KEYS, i -> service.put("k" + i, VALUE));
  }

  boolean appliesTo(Service service) {
    return this == LOCK || service instanceof Service.WithKeys;
  }

  List<Client> clientsOf(Service service) throws Exception {
    var all = new ArrayList<Client>();
    while (all.size() < clients) {
      all.add(
          switch (this) {
            case LOCK -> service.contender();
            case GET -> () -> ((Service.WithKeys) service).get(anyKey()).equals(VALUE);
            case PUT_MANY, PUT_ALONE -> () -> put((Service.WithKeys) service, anyKey());
          });
    }
    return all;
  }

  private static boolean put(Service.WithKeys service, String key) throws Exception {
    service.put(key, VALUE);
    return true;
  }

  private static String anyKey() {
    return "k" + ThreadLocalRandom.current().nextInt(KEYS);
  }
}
