package dev.troupe.benchmarks.coordination;

import com.typesafe.config.ConfigFactory;
import dev.troupe.benchmarks.load.ClosedLoop;
import dev.troupe.benchmarks.load.Measured;
import dev.troupe.benchmarks.log.Loopback;
import dev.troupe.benchmarks.simulation.Heap;
import dev.troupe.consensus.state.Ask;
import dev.troupe.consensus.state.Outcome.Answered;
import dev.troupe.coordination.Coordination;
import dev.troupe.coordination.config.Key.Watch;
import dev.troupe.coordination.lease.Lease;
import dev.troupe.coordination.lock.Lock;
import dev.troupe.coordination.lock.Lock.Acquired;
import dev.troupe.coordination.lock.Lock.Queued;
import dev.troupe.node.Node;
import dev.troupe.node.NodeConfig;
import dev.troupe.node.Roles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;

/** Three nodes in this JVM, with real sockets and disks, and their clients. */
final class CoordinationRun implements AutoCloseable {

  private static final Duration DAY = Duration.ofDays(1);

  private final List<Node> nodes = new ArrayList<>();
  private final List<Coordination> coordinations = new ArrayList<>();

  CoordinationRun(Path folder) throws Exception {
    List<Integer> ports = Loopback.freePorts(3);
    for (int i = 0; i < 3; i++) {
      var settings =
          Map.of(
              "troupe.node.id",
              "n" + i,
              "troupe.node.roles",
              List.of("coordination"),
              "troupe.node.data",
              folder.resolve("n" + i).toString(),
              "troupe.node.http.port",
              0,
              "troupe.replicated-log.voters",
              List.of("n0", "n1", "n2"),
              "pekko.remote.artery.canonical.port",
              ports.get(i),
              "pekko.cluster.seed-nodes",
              List.of("pekko://troupe@127.0.0.1:" + ports.getFirst()),
              "pekko.coordinated-shutdown.exit-jvm",
              "off",
              "pekko.loglevel",
              "WARNING");
      nodes.add(
          Node.start(
              NodeConfig.over(ConfigFactory.parseMap(settings)),
              Roles.standard(),
              (protocol, cause) -> {}));
    }
    for (Node node : nodes) {
      coordinations.add(
          Coordination.of(node.system()).toCompletableFuture().get(1, TimeUnit.MINUTES));
    }
  }

  private static <R> R ask(Coordination coordination, Ask<R> ask)
      throws InterruptedException, ExecutionException, TimeoutException {
    var outcome = coordination.ask(ask, DAY).toCompletableFuture().get(1, TimeUnit.MINUTES);
    if (outcome instanceof Answered<R>(R reply)) {
      return reply;
    }
    throw new IllegalStateException(ask + ": " + outcome);
  }

  private Coordination any(int number) {
    return coordinations.get(number % coordinations.size());
  }

  private static long lease(Coordination coordination, Duration length) throws Exception {
    return ask(coordination, new Lease.Grant("benchmark", length.toMillis())).lease();
  }

  private static void acquire(Coordination coordination, String lock, long lease) throws Exception {
    var reply = ask(coordination, new Lock.Acquire(lock, lease, ""));
    if (reply instanceof Queued(long ticket, int ahead)) {
      reply = ask(coordination, new Lock.AwaitTurn(lock, ticket));
    }
    if (!(reply instanceof Acquired)) {
      throw new IllegalStateException("the lock was not acquired: " + reply);
    }
  }

  /** Measures clients that compete for one lock and release it immediately. */
  Measured handOvers(int clients, Duration time) throws Exception {
    var all = new ArrayList<ClosedLoop.Client>();
    for (int i = 0; i < clients; i++) {
      Coordination coordination = any(i);
      long lease = lease(coordination, DAY);
      all.add(
          () -> {
            acquire(coordination, "door", lease);
            ask(coordination, new Lock.Release("door", lease));
            return true;
          });
    }
    return ClosedLoop.run(all, time);
  }

  /** Measures one node that repeatedly renews all its leases, as {@code LeaseHolder} does. */
  Measured renewals(int leases, Duration time) throws Exception {
    var numbers = new ArrayList<Long>();
    var asked =
        IntStream.range(0, leases)
            .mapToObj(i -> any(0).ask(new Lease.Grant("benchmark", DAY.toMillis()), DAY))
            .toList();
    for (var one : asked) {
      if (one.toCompletableFuture().get(1, TimeUnit.MINUTES)
          instanceof Answered<Lease.Granted>(Lease.Granted(long lease))) {
        numbers.add(lease);
      }
    }
    var renew = new Lease.Renew(numbers);
    return ClosedLoop.run(List.of(() -> ask(any(0), renew).ended().isEmpty()), time);
  }

  /** Returns the time from a holder's last activity until the next waiter has the lock. */
  Duration takeOver(Duration length) throws Exception {
    long next = lease(any(1), DAY);
    long begin = System.nanoTime();
    acquire(any(0), "throne", lease(any(0), length));
    acquire(any(1), "throne", next);
    var took = Duration.ofNanos(System.nanoTime() - begin);
    ask(any(1), new Lock.Release("throne", next));
    return took;
  }

  /** Returns the heap bytes per watch, with each client watching its own key. */
  double bytesOfAWatch(int watches) {
    long before = Heap.usedBytes();
    var waiting =
        IntStream.range(0, watches)
            .mapToObj(i -> any(i).ask(new Watch("watched/" + i, Long.MAX_VALUE / 2, 10), DAY))
            .toList();
    try {
      TimeUnit.SECONDS.sleep(10); // until all watches are registered
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    long after = Heap.usedBytes();
    if (waiting.stream().anyMatch(one -> one.toCompletableFuture().isDone())) {
      throw new IllegalStateException("a watch completed before it was measured");
    }
    return (after - before) / (double) watches;
  }

  @Override
  public void close() throws IOException {
    nodes.forEach(node -> node.system().terminate());
    nodes.forEach(node -> node.system().getWhenTerminated().toCompletableFuture().join());
  }
}
