package dev.troupe.simulation.pekko;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.sql.SQLException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.persistence.typed.internal.JournalFailureException;
import org.apache.pekko.serialization.SerializationExtension;
import org.junit.jupiter.api.Test;

class StorageFailuresTest {

  @Test
  void errorThatTheDiskThrowsIsAnOutage() {
    var disk = thrownBy("sun.nio.ch.FileChannelImpl", "dev.troupe.log.storage.FileStorage");

    assertThat(StorageFailures.isOutage(new JournalFailureException("failed", disk))).isTrue();
  }

  @Test
  void timeoutIsAnOutage() {
    var failure = new JournalFailureException("recovery failed", new TimeoutException());

    assertThat(StorageFailures.isOutage(failure)).isTrue();
  }

  @Test
  void lostConnectionToADatabaseIsAnOutage() {
    var lost = new SQLException("connection lost", "08006", thrownBy("org.postgresql.PGStream"));

    assertThat(StorageFailures.isOutage(new JournalFailureException("failed", lost))).isTrue();
  }

  /** An actor handles its stashed commands in the call that ends its recovery. */
  @Test
  void rejectedWriteJustAfterARecoveryIsAnOutage() {
    var rejected =
        thrownBy(
            "dev.troupe.journal.StateLog",
            "org.apache.pekko.persistence.typed.state.internal.DurableStateStoreInteractions",
            "org.apache.pekko.persistence.typed.state.internal.Recovering");

    assertThat(StorageFailures.isOutage(new JournalFailureException("failed", rejected))).isTrue();
  }

  @Test
  void writeThatIsTooLargeIsNoOutage() {
    var tooLarge = new IllegalArgumentException("too large");
    tooLarge.setStackTrace(
        thrownBy("dev.troupe.clusterjournal.ClusterJournalSettings").getStackTrace());

    assertThat(StorageFailures.isOutage(new JournalFailureException("failed", tooLarge))).isFalse();
  }

  @Test
  void errorOfCodeThatTheJournalCallsIsNoOutage() {
    var adapter = thrownBy("com.example.Upcaster", "dev.troupe.journal.Replay");

    assertThat(StorageFailures.isOutage(new JournalFailureException("failed", adapter))).isFalse();
  }

  @Test
  void errorWithoutAStackTraceIsNoOutage() {
    var failure = new JournalFailureException("failed", thrownBy());

    assertThat(StorageFailures.isOutage(failure)).isFalse();
  }

  private static Throwable thrownBy(String... classes) {
    var error = new IOException("failed");
    error.setStackTrace(
        Stream.of(classes)
            .map(it -> new StackTraceElement(it, "method", null, 0))
            .toArray(StackTraceElement[]::new));
    return error;
  }

  @Test
  void eventThatCannotBeReadIsNoOutage() {
    var system =
        ActorSystem.create(
            "test",
            ConfigFactory.parseString("pekko.fail-mixed-versions = off")
                .withFallback(ConfigFactory.defaultReference()));
    try {
      Throwable unreadable =
          SerializationExtension.get(system).deserialize(new byte[0], -1, "Removed").failed().get();
      var failure = new JournalFailureException("recovery failed", unreadable);

      assertThat(StorageFailures.isOutage(failure)).isFalse();
    } finally {
      system.terminate();
    }
  }
}
