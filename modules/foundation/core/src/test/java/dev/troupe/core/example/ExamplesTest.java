package dev.troupe.core.example;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.core.ask.Asks;
import dev.troupe.core.idempotent.RequestKey;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.persistence.testkit.PersistenceTestKitPlugin;
import org.junit.jupiter.api.Test;

/** Runs the examples of this module's manual page. */
class ExamplesTest {

  @Test
  void aRepeatedRequestIsChargedOnce() {
    var till = new Till();
    var now = Instant.EPOCH;
    var key = new RequestKey("ada", 1);
    String first = till.charge(key, 1200, now);
    assertThat(till.charge(key, 1200, now.plusSeconds(2))).isEqualTo(first);
    assertThat(till.total).isEqualTo(1200);
  }

  @Test
  void anAccountIsChargedOnceForEachUuid() {
    var kit =
        ActorTestKit.create(
            PersistenceTestKitPlugin.getInstance().config().withFallback(ConfigFactory.load()));
    try {
      var account = kit.spawn(Account.create("ada"));
      var client = kit.<String>createTestProbe();
      var first = RequestKey.of("8e03978e-40d5-43e8-bc93-6894a57f9324");
      var second = RequestKey.of("9a1c5e3b-6f1d-4c2a-9d9b-0d3f1b7a2c44");
      for (RequestKey key : new RequestKey[] {first, first, second}) {
        account.tell(new Account.Charge(key, 1200, client.getRef()));
      }
      assertThat(client.receiveSeveralMessages(3))
          .containsExactly("charged, 1200 in all", "charged, 1200 in all", "charged, 2400 in all");
      assertThat(charge(kit.system(), account, second).toCompletableFuture().join())
          .isEqualTo("charged, 2400 in all");
    } finally {
      kit.shutdownTestKit();
    }
  }

  static CompletionStage<String> charge(
      ActorSystem<?> system, ActorRef<Account.Charge> account, RequestKey key) {
    return Asks.get(system)
        .ask(account, replyTo -> new Account.Charge(key, 1200, replyTo), Duration.ofSeconds(10));
  }
}
