package dev.troupe.simulation.pekko;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import java.io.IOException;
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
