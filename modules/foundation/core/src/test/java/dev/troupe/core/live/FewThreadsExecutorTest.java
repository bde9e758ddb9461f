package dev.troupe.core.live;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.junit.jupiter.api.Test;

class FewThreadsExecutorTest {
  private static final String SETTINGS =
      """
      few {
        executor = "dev.troupe.core.live.FewThreadsExecutor"
        fork-join-executor { parallelism-min = 1, parallelism-max = 1 }
        shutdown-timeout = 1h
      }
      """;

  @Test
  void blockedThreadsAreReplacedUntilTheyReturn() throws Exception {
    var kit = ActorTestKit.create("stalls", ConfigFactory.parseString(SETTINGS));
    var gate = new Semaphore(0);
    try {
      var executor = kit.system().dispatchers().lookup(DispatcherSelector.fromConfig("few"));
      for (int i = 0; i < 3; i++) {
        executor.execute(gate::acquireUninterruptibly);
      }
      var meanwhile = CompletableFuture.supplyAsync(FewThreadsExecutorTest::threads, executor);
      assertThat(meanwhile.get(30, TimeUnit.SECONDS)).isGreaterThan(3);

      gate.release(3);
      kit.createTestProbe()
          .awaitAssert(Duration.ofSeconds(30), () -> assertThat(threads()).isOne());
    } finally {
      gate.release(3);
      kit.shutdownTestKit();
    }
  }

  private static long threads() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(it -> it.getName().startsWith("stalls-few-"))
        .count();
  }
}
