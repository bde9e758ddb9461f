package dev.troupe.clusterjournal;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real nodes with {@code troupe-journal-threads.conf}. */
@Tag("cluster")
class JournalThreadsTest {

  @Test
  void writesCompleteWhileTheDefaultDispatchersAreBlocked(@TempDir Path folder) throws Exception {
    try (var nodes = new Nodes(folder, 1)) {
      List<ActorSystem<Void>> systems = new ArrayList<>();
      for (String name : List.of("a", "b", "c")) {
        systems.add(nodes.start(name, "a", "b", "c"));
      }
      ActorSystem<Void> last = systems.getLast();
      var actor =
          last.systemActorOf(
              Behaviors.supervise(new Counting("counter", false))
                  .onFailure(SupervisorStrategy.restart()),
              "counter",
              DispatcherSelector.blocking());
      assertThat(next(last, actor)).isEqualTo(1);
      assertThat(Thread.getAllStackTraces().keySet())
          .as("the local journals keep their own threads for the disk")
          .anyMatch(it -> it.getName().startsWith("nodes-troupe.persistence.commit-dispatcher"));

      var gate = new Semaphore(0);
      try {
        for (ActorSystem<Void> system : systems) {
          blockDefaultDispatcher(system, gate);
        }
        assertThat(next(last, actor)).isEqualTo(2);
      } finally {
        gate.release(Integer.MAX_VALUE);
      }
    }
  }

  /** An ask would complete on the default dispatcher. */
  private static long next(ActorSystem<?> system, ActorRef<Counting.Command> actor) {
    var reply = new CompletableFuture<Long>();
    Behavior<Long> receiver =
        Behaviors.receiveMessage(
            number -> {
              reply.complete(number);
              return Behaviors.stopped();
            });
    String name = "receiver-" + UUID.randomUUID();
    actor.tell(
        new Counting.Next(system.systemActorOf(receiver, name, DispatcherSelector.blocking())));
    return reply.orTimeout(30, TimeUnit.SECONDS).join();
  }

  private static void blockDefaultDispatcher(ActorSystem<?> system, Semaphore gate)
      throws InterruptedException {
    var pool =
        system.settings().config().getConfig("pekko.actor.default-dispatcher.fork-join-executor");
    int threads =
        Math.clamp(
            Runtime.getRuntime().availableProcessors(),
            pool.getInt("parallelism-min"),
            pool.getInt("parallelism-max"));
    var blocked = new CountDownLatch(threads);
    for (int i = 0; i < threads; i++) {
      system
          .executionContext()
          .execute(
              () -> {
                blocked.countDown();
                gate.acquireUninterruptibly();
              });
    }
    blocked.await();
  }
}
