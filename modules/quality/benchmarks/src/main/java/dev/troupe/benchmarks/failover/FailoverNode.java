package dev.troupe.benchmarks.failover;

import com.typesafe.config.ConfigFactory;
import dev.troupe.benchmarks.load.ChildJvm;
import dev.troupe.benchmarks.load.CountingEntity;
import dev.troupe.core.Wire;
import dev.troupe.core.ask.Asks;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.sharding.typed.ShardingEnvelope;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;

/** A JVM with sharded counters. Its argument is a configuration file. */
public final class FailoverNode {

  static final int ENTITIES = 30;

  private static final int IN_FLIGHT = 64;
  private static final Duration RETRY = Duration.ofMillis(100);
  private static final Duration LATE_REPLIES = Duration.ofMinutes(2);
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  record Increment(ActorRef<Integer> replyTo) implements Wire {}

  private static final class Counter extends CountingEntity<Increment, Long> {
    Counter(String id) {
      super(PersistenceId.of("counter", id));
    }

    @Override
    public CommandHandler<Increment, Long, Integer> commandHandler() {
      return (count, it) -> Effect().persist(1L).thenReply(it.replyTo(), after -> after);
    }

    @Override
    public RetentionCriteria retentionCriteria() {
      return RetentionCriteria.snapshotEvery(500, 1).withDeleteEventsOnSnapshot();
    }
  }

  private final ActorSystem<Void> system;
  private final ActorRef<ShardingEnvelope<Increment>> counters;

  private FailoverNode(Path settings) {
    var config = ConfigFactory.load(ConfigFactory.parseFile(settings.toFile()));
    var key = EntityTypeKey.create(Increment.class, "counter");
    system = ActorSystem.create(Behaviors.empty(), "failover", config);
    counters =
        ClusterSharding.get(system).init(Entity.of(key, it -> new Counter(it.getEntityId())));
  }

  public static void main(String[] arguments) {
    var node = new FailoverNode(Path.of(arguments[0]));
    ChildJvm.serve(
        words ->
            switch (words[0]) {
              case "members" -> node.membersUp();
              case "write-all" -> node.writeAll();
              case "load" -> node.load(Duration.ofSeconds(Long.parseLong(words[1])));
              default -> throw new IllegalArgumentException("unknown command " + words[0]);
            });
  }

  private int membersUp() {
    return Cluster.get(system).state().members().count(it -> it.status() == MemberStatus.up());
  }

  private CompletionStage<Integer> increment(int id, Duration timeout) {
    return Asks.get(system)
        .ask(counters, to -> new ShardingEnvelope<>("c" + id, new Increment(to)), timeout);
  }

  /**
   * Returns the seconds until every entity has acknowledged a write. Retries back off, and late
   * replies count, so that a slow start does not end in overload.
   */
  private double writeAll() throws InterruptedException {
    long start = System.nanoTime();
    var waiting = new ConcurrentSkipListSet<>(IntStream.range(0, ENTITIES).boxed().toList());
    var all = new CountDownLatch(ENTITIES);
    long pause;
    do {
      for (Integer id : waiting) {
        increment(id, LATE_REPLIES)
            .thenRun(
                () -> {
                  if (waiting.remove(id)) {
                    all.countDown();
                  }
                });
      }
      pause = Math.max(RETRY.toNanos(), (System.nanoTime() - start) / 20);
    } while (!all.await(pause, TimeUnit.NANOSECONDS));
    return (System.nanoTime() - start) / 1e9;
  }

  /** Returns the acknowledged writes per second. */
  private double load(Duration time) throws InterruptedException {
    var permits = new Semaphore(IN_FLIGHT);
    var acknowledged = new AtomicLong();
    long end = System.nanoTime() + time.toNanos();
    for (int id = 0; System.nanoTime() < end; id = (id + 1) % ENTITIES) {
      permits.acquire();
      increment(id, TIMEOUT)
          .thenRun(acknowledged::incrementAndGet)
          .whenComplete((done, failure) -> permits.release());
    }
    permits.acquire(IN_FLIGHT);
    return (double) acknowledged.get() / time.toSeconds();
  }
}
