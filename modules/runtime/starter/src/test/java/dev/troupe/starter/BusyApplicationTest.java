package dev.troupe.starter;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.clusterjournal.JournalAdmin;
import dev.troupe.consensus.extension.Consensus;
import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.core.extension.Ownership;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.serialization.JSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Real nodes whose application blocks every queue that it has. */
@Tag("cluster")
class BusyApplicationTest {
  private static final Duration LEASE_TTL = Duration.ofSeconds(3);
  private static final Semaphore GATE = new Semaphore(0);
  private static final CountDownLatch DESERIALIZING = new CountDownLatch(2);

  record Slow() {}

  /** Like a serializer that first fetches a schema. */
  public static final class SlowSerializer extends JSerializer {
    @Override
    public int identifier() {
      return 7711;
    }

    @Override
    public boolean includeManifest() {
      return false;
    }

    @Override
    public byte[] toBinary(Object message) {
      return new byte[1];
    }

    @Override
    public Object fromBinaryJava(byte[] bytes, Class<?> type) {
      DESERIALIZING.countDown();
      GATE.acquireUninterruptibly();
      return new Slow();
    }
  }

  @TempDir Path folder;
  private final List<ActorSystem<Slow>> nodes = new ArrayList<>();
  private final BlockingQueue<Ownership> granted = new LinkedBlockingQueue<>();

  @Test
  @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void leadersLocksAndWorkersOutlastBlockedDispatchersAndSerializers() throws Exception {
    start("127.85.4.1");
    start("127.85.4.2");
    var held = new ArrayList<Ownership>();
    while (held.size() < 3) { // the leader, and a lock on each node
      held.add(granted.poll(60, SECONDS));
      assertThat(held).doesNotContainNull();
      held.removeIf(it -> !it.isValid());
    }
    long term = journalTerm();
    var mails = CoordinationService.get(nodes.getFirst()).jobQueue("mails", String.class);
    var sent = new Semaphore(0);
    mails.handle(job -> sent.release());
    mails.enqueue("before").toCompletableFuture().join();
    sent.acquire();
    mails.withDelay(Duration.ofSeconds(2)).enqueue("meanwhile").toCompletableFuture().join();

    block(nodes.getFirst(), nodes.getLast());
    block(nodes.getLast(), nodes.getFirst());
    assertThat(DESERIALIZING.await(60, SECONDS)).isTrue();

    // Only a renewal keeps a lease valid for longer than its TTL.
    long expiry = System.nanoTime() + LEASE_TTL.toNanos();
    while (System.nanoTime() < expiry && held.stream().allMatch(Ownership::isValid)) {
      LockSupport.parkNanos(10_000_000);
    }
    assertThat(held).allMatch(Ownership::isValid);
    assertThat(sent.tryAcquire(30, SECONDS)).isTrue();
    GATE.release(1_000);
    assertThat(journalTerm()).isEqualTo(term);
  }

  /** Returns the term of the journal's group, once it has a leader. */
  private long journalTerm() {
    return Stream.generate(
            () -> JournalAdmin.get(nodes.getFirst()).status().toCompletableFuture().join())
        .flatMap(status -> status.groups().stream())
        .filter(group -> group.name().equals("cluster-journal-0") && group.leader().isPresent())
        .findFirst()
        .orElseThrow()
        .term();
  }

  private void start(String host) {
    String settings =
        """
        include required(classpath("troupe.conf"))
        troupe { node-name = "%s", voters = ["127.85.4.1", "127.85.4.2"], data-directory = "%s" }
        troupe.coordination.lease-ttl = %d ms
        troupe.cluster-journal.replication-factor = 2
        # Long enough for a busy machine, and shorter than the TTL.
        troupe.replicated-log { min-election-timeout = 2s, max-election-timeout = 2500ms, lease = 1500ms }
        pekko.coordinated-shutdown.exit-jvm = off
        pekko.cluster.jmx.enabled = off
        pekko.actor { serializers.slow = "%s", serialization-bindings { "%s" = slow } }
        """
            .formatted(
                host,
                folder.resolve(host),
                LEASE_TTL.toMillis(),
                SlowSerializer.class.getName(),
                Slow.class.getName());
    ActorSystem<Slow> node =
        ActorSystem.create(
            Behaviors.ignore(), "busy", ConfigFactory.load(ConfigFactory.parseString(settings)));
    nodes.add(node);
    Consensus.get(node).runOnLeader("reports", this::hold);
    CoordinationService.get(node).runWhileLocked(host, this::hold);
  }

  private Behavior<Void> hold(Ownership ownership) {
    granted.add(ownership);
    return Behaviors.empty();
  }

  private static void block(ActorSystem<Slow> node, ActorSystem<Slow> peer) {
    ActorRefResolver.get(peer).resolveActorRef(node.address() + "/user").tell(new Slow());
    for (int task = 0; task < 100; task++) {
      node.executionContext().execute(GATE::acquireUninterruptibly);
      node.dispatchers()
          .lookup(DispatcherSelector.blocking())
          .execute(GATE::acquireUninterruptibly);
    }
  }

  @AfterEach
  void stop() {
    GATE.release(1_000);
    nodes.forEach(ActorSystem::terminate);
    nodes.forEach(node -> node.getWhenTerminated().toCompletableFuture().join());
  }
}
