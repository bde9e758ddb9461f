package dev.troupe.benchmarks.peers.etcd;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Runs the services in short turns, so that changes in the machine's speed affect all alike. */
public final class EtcdMain {

  private static final int WARMING_ROUNDS = 4;

  private EtcdMain() {}

  /**
   * Arguments: the results file, a data folder, the {@code troupe} script, the etcd program, the
   * number of rounds, the seconds of each turn, and the seconds of warm-up.
   */
  public static void main(String[] arguments) throws Exception {
    Path folder = Path.of(arguments[1]).toAbsolutePath();
    int rounds = Integer.parseInt(arguments[4]);
    Duration turn = seconds(arguments[5]);
    try (var troupe = new TroupeService(Path.of(arguments[2]), folder.resolve("troupe"));
        var etcd = new EtcdService(Path.of(arguments[3]), folder.resolve("etcd"));
        var zooKeeper = new ZooKeeperService(folder.resolve("zookeeper"))) {
      var all = prepare(List.of(troupe, etcd, zooKeeper));
      warmUp(all, etcd, seconds(arguments[6]));
      for (int round = 1; round <= rounds; round++) {
        System.err.printf("round %d of %d%n", round, rounds);
        etcd.compact();
        // The order alternates, because a service's deferred work runs during the next turn.
        for (Series series : round % 2 == 0 ? all.reversed() : all) {
          series.turns.add(series.run(turn));
        }
      }
      new EtcdTable(all, etcd.version(), turn).write(Path.of(arguments[0]));
    }
    System.exit(0); // jetcd leaves threads running
  }

  private static Duration seconds(String number) {
    return Duration.ofMillis((long) (1000 * Double.parseDouble(number)));
  }

  private static List<Series> prepare(List<Service> services) throws Exception {
    for (Service service : services.reversed()) { // Troupe takes the longest to start
      service.findLeader();
      if (service instanceof Service.WithKeys keys) {
        Work.fill(keys);
      }
    }
    var all = new ArrayList<Series>();
    for (Work work : Work.values()) {
      for (Service service : services.stream().filter(work::appliesTo).toList()) {
        all.add(new Series(service, work));
      }
    }
    return all;
  }

  /** Servers on the JVM get three times as long as etcd, for which only the client must warm up. */
  private static void warmUp(List<Series> all, Service etcd, Duration total) throws Exception {
    int shares = all.stream().mapToInt(series -> series.service == etcd ? 1 : 3).sum();
    Duration share = total.dividedBy((long) WARMING_ROUNDS * shares);
    for (int round = 1; round <= WARMING_ROUNDS; round++) {
      System.err.printf("warm-up %d of %d%n", round, WARMING_ROUNDS);
      for (Series series : all) {
        series.run(share.multipliedBy(series.service == etcd ? 1 : 3));
      }
    }
  }
}
