package dev.troupe.benchmarks.coordination;

import dev.troupe.benchmarks.load.ClosedLoop;
import dev.troupe.benchmarks.load.Measured;
import dev.troupe.benchmarks.load.Nodes;
import dev.troupe.benchmarks.results.Usage;
import dev.troupe.consensus.state.Ask;
import dev.troupe.consensus.state.Outcome.Answered;
import dev.troupe.coordination.Coordination;
import dev.troupe.coordination.config.Key.Watch;
import dev.troupe.coordination.lease.Lease;
import dev.troupe.coordination.lock.Lock;
import dev.troupe.coordination.lock.Lock.Acquired;
import dev.troupe.coordination.lock.Lock.Queued;
import dev.troupe.node.Roles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Three nodes in this JVM, with real sockets and disks, and their clients. */
final class CoordinationRun implements AutoCloseable {

  private static final Duration DAY = Duration.ofDays(1);

  private final Nodes nodes;
  private final List<Coordination> coordinations = new ArrayList<>();

  CoordinationRun(Path folder) throws Exception {
    Map<String, Object> voters = Map.of("troupe.replicated-log.voters", List.of("n0", "n1", "n2"));
    nodes = new Nodes(folder, 3, "coordination", Roles.standard(), voters);
    for (var system : nodes.systems()) {
      coordinations.add(Coordination.of(system).toCompletableFuture().get(1, TimeUnit.MINUTES));
    }
  }

  private static <R> R ask(Coordination coordination, Ask<R> ask) throws Exception {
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
  double bytesOfAWatch(int watches) throws InterruptedException {
    long before = Usage.heapBytes();
    var waiting =
        IntStream.range(0, watches)
            .mapToObj(i -> any(i).ask(new Watch("watched/" + i, Long.MAX_VALUE / 2, 10), DAY))
            .toList();
    TimeUnit.SECONDS.sleep(10); // until all watches are registered
    long after = Usage.heapBytes();
    if (waiting.stream().anyMatch(one -> one.toCompletableFuture().isDone())) {
      throw new IllegalStateException("a watch completed before it was measured");
    }
    return (after - before) / (double) watches;
  }

  @Override
  public void close() {
    nodes.close();
  }
}
