package com.example.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.coordination.extension.CoordinationService;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Cluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The simulation has its own threads, so this runs a real node. */
@Tag("slow")
class CallThreadsTest {
  private static final String SETTINGS =
      """
      include required(classpath("troupe.conf"))
      pekko.remote.artery.canonical.port = 0
      pekko.coordinated-shutdown { exit-jvm = off, run-by-jvm-shutdown-hook = off }
      troupe.persistence.exit-on-failure = off
      troupe.cluster { formation = off, watchdog = off }
      """;

  /** Troupe 0.6.0 accepted any value. */
  @ParameterizedTest
  @CsvSource({"virtual, true", "auto, false", "platform, false", "other, false"})
  void jobRunsOnAVirtualThreadOnlyIfTheSettingSaysSo(
      String threads, boolean isVirtual, @TempDir Path folder) {
    var config =
        ConfigFactory.parseMap(
                Map.of("troupe.calls.threads", threads, "troupe.data-directory", folder.toString()))
            .withFallback(ConfigFactory.parseString(SETTINGS));
    var system = ActorSystem.create(Behaviors.empty(), "threads", ConfigFactory.load(config));
    try {
      Cluster.get(system).join(system.address());
      var ranOnVirtualThread = new CompletableFuture<Boolean>();
      var jobs = CoordinationService.get(system).jobQueue("jobs", String.class);
      jobs.process(
          job -> {
            ranOnVirtualThread.complete(Thread.currentThread().isVirtual());
            return CompletableFuture.completedStage(Done.done());
          });

      assertThat(jobs.enqueue("job")).succeedsWithin(Nodes.TIMEOUT);
      assertThat(ranOnVirtualThread).succeedsWithin(Nodes.TIMEOUT).isEqualTo(isVirtual);
    } finally {
      system.terminate();
      assertThat(system.getWhenTerminated()).succeedsWithin(Nodes.TIMEOUT);
    }
  }
}
