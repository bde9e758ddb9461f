package dev.troupe.simulation.pekko;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.persistence.typed.internal.JournalFailureException;
import org.apache.pekko.serialization.SerializationExtension;
import org.junit.jupiter.api.Test;

class StorageFailuresTest {

  @Test
  void errorOfTheJournalIsOfStorage() {
    var failure = new JournalFailureException("recovery failed", new IOException("disk"));

    assertThat(StorageFailures.isOfStorage(failure)).isTrue();
  }

  /** An actor handles its stashed commands in the call that ends its recovery. */
  @Test
  void rejectedWriteJustAfterARecoveryIsOfStorage() {
    var rejected = new IllegalStateException("the disks are nearly full");
    rejected.setStackTrace(
        Stream.of("DurableStateStoreInteractions", "Running$HandlingCommands", "Recovering")
            .map(it -> "org.apache.pekko.persistence.typed.state.internal." + it)
            .map(it -> new StackTraceElement(it, "method", null, 0))
            .toArray(StackTraceElement[]::new));

    assertThat(StorageFailures.isOfStorage(new JournalFailureException("failed", rejected)))
        .isTrue();
  }

  @Test
  void eventThatCannotBeReadIsNotOfStorage() {
    var system =
        ActorSystem.create(
            "test",
            ConfigFactory.parseString("pekko.fail-mixed-versions = off")
                .withFallback(ConfigFactory.defaultReference()));
    try {
      Throwable unreadable =
          SerializationExtension.get(system).deserialize(new byte[0], -1, "Removed").failed().get();
      var failure = new JournalFailureException("recovery failed", unreadable);

      assertThat(StorageFailures.isOfStorage(failure)).isFalse();
    } finally {
      system.terminate();
    }
  }
}
