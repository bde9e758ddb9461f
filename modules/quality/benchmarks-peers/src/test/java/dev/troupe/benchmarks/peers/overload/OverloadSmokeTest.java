package dev.troupe.benchmarks.peers.overload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.benchmarks.peers.contest.Build;
import dev.troupe.benchmarks.peers.contest.Plan;
import dev.troupe.core.extension.UnavailableException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class OverloadSmokeTest {

  @Test
  void openRequestsCountInTheIntervalOfTheirOutcome() throws Exception {
    var reply = new CompletableFuture<String>();
    var loop = new OpenLoop(() -> reply.thenApply(it -> it));
    var first = loop.run(1_000, Duration.ofMillis(500));
    reply.completeExceptionally(new UnavailableException("overloaded"));
    var second = loop.run(0, Duration.ZERO);

    assertThat(first.sent()).isBetween(2L, 500L);
    assertThat(first.rejected()).isZero();
    assertThat(second.rejected()).isEqualTo(first.sent());
    assertThat(second.answers().count()).isZero();
  }

  @Test
  @Tag("cluster")
  @Timeout(240)
  void threeNodesAreMeasuredUntilTheirLeaderIsReplaced(@TempDir Path folder) throws Exception {
    var build =
        new Build(
            "this build",
            System.getProperty("java.class.path"),
            List.of(
                "-XX:TieredStopAtLevel=1",
                "-Dlogback.configurationFile=log-benchmark-logback.xml"));
    var plan =
        new Plan(
            folder.resolve("results.tsv"),
            folder,
            Duration.ZERO,
            1,
            Duration.ofMillis(100),
            List.of(build),
            List.of("keys"));

    assertThat(OverloadMain.run(plan)).isZero();
    assertThat(Files.readString(plan.file())).contains("not warm", "A killed leader is replaced");
  }
}
