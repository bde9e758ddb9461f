package com.example.contract;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** The contract on a real actor system. */
@Tag("cluster")
class RealThreadsWorkTest extends WorkContract {
  private static final String SETTINGS =
      """
      include required(classpath("troupe.conf"))
      pekko.remote.artery.canonical.port = 0
      pekko.coordinated-shutdown.exit-jvm = off
      """;

  private static final String SHORT_TIMEOUTS =
      """
      troupe.saga.call-timeout = 1s
      troupe.coordination.job-timeout = 1s
      troupe.outbox.timeout = 1s
      troupe.cqrs { apply-timeout = 1s, query-timeout = 1s }
      """;

  @TempDir Path data;
  private ActorSystem<?> system;

  @AfterEach
  void close() {
    stopNode(() -> gate.complete(""));
  }

  @Override
  void startNode(Reaches reaches) {
    String waits =
        switch (reaches) {
          case NO_TIMEOUT -> "";
          case TIMEOUTS -> SHORT_TIMEOUTS;
          case ABANDONMENT -> SHORT_TIMEOUTS + "troupe.calls.abandon-after = 1s";
        };
    var directory = ConfigFactory.parseMap(Map.of("troupe.data-directory", data.toString()));
    var config =
        ConfigFactory.load(directory.withFallback(ConfigFactory.parseString(SETTINGS + waits)));
    system = ActorSystem.create(Behaviors.empty(), "contract", config);
  }

  @Override
  void onNode(Consumer<ActorSystem<?>> action) {
    action.accept(system);
  }

  @Override
  void stopNode(Runnable meanwhile) {
    system.terminate();
    meanwhile.run();
    assertThat(system.getWhenTerminated()).succeedsWithin(Duration.ofMinutes(1));
  }

  @Override
  boolean await(BooleanSupplier condition) {
    Instant end = Instant.now().plusSeconds(60);
    while (!condition.getAsBoolean()) {
      if (Instant.now().isAfter(end)) {
        return false;
      }
      LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
    }
    return true;
  }

  @Override
  Duration delay() {
    return Duration.ofSeconds(2);
  }
}
