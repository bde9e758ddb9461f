package dev.troupe.races;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.consensus.extension.Consensus;
import dev.troupe.consensus.extension.RecordMachine;
import dev.troupe.coordination.Coordination;
import dev.troupe.transactions.placement.Placement;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses ordinary threads, because a real actor system cannot run under the model checker. */
@Tag("slow")
class ExtensionStartupRaceTest {

  private static final int THREADS = 8;

  @TempDir Path folder;
  private ActorSystem<Void> system;

  private record Count(int value) {}

  private record Get() implements RecordMachine.Query<Count, Integer> {
    @Override
    public Integer answer(Count state) {
      return state.value();
    }
  }

  @BeforeEach
  void start() {
    var config =
        Map.of(
            "troupe.journal.folder",
            folder.resolve("journal").toString(),
            "troupe.snapshot-store.folder",
            folder.resolve("snapshots").toString());
    system = ActorSystem.create(Behaviors.empty(), "app", ConfigFactory.parseMap(config));
  }

  @AfterEach
  void stop() throws Exception {
    system.terminate();
    system.getWhenTerminated().toCompletableFuture().get(1, TimeUnit.MINUTES);
  }

  @Test
  void stateMachineStartsOnce() throws Exception {
    var consensus = Consensus.get(system);
    assertSharedResult(() -> consensus.stateMachine("count", new Count(0), Get.class));
  }

  @Test
  void coordinationStartsOnce() throws Exception {
    assertSharedResult(() -> Coordination.shared(system));
  }

  @Test
  void namedActorStartsOnce() throws Exception {
    var placement = new Placement(system);
    for (int i = 0; i < 200; i++) {
      String name = "saga-" + i;
      assertSharedResult(() -> placement.oncePerJournal(name, Behaviors.empty()));
    }
  }

  private static void assertSharedResult(Callable<Object> call) throws Exception {
    var barrier = new CyclicBarrier(THREADS);
    Callable<Object> task =
        () -> {
          barrier.await();
          return call.call();
        };
    try (var threads = Executors.newFixedThreadPool(THREADS)) {
      var results = threads.invokeAll(Collections.nCopies(THREADS, task), 1, TimeUnit.MINUTES);
      for (var result : results) {
        assertThat(result.get()).isSameAs(results.getFirst().get());
      }
    }
  }
}
