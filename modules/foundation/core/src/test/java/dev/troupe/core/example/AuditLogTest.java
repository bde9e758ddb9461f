package dev.troupe.core.example;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.time.hybrid.HybridTime;
import java.time.Instant;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.persistence.testkit.PersistenceTestKitPlugin;
import org.apache.pekko.persistence.testkit.PersistenceTestKitSnapshotPlugin;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** Runs the manual's clock examples. */
class AuditLogTest {

  private static final ActorTestKit KIT =
      ActorTestKit.create(
          PersistenceTestKitPlugin.getInstance()
              .config()
              .withFallback(PersistenceTestKitSnapshotPlugin.config())
              .withFallback(ConfigFactory.load()));

  @AfterAll
  static void stop() {
    KIT.shutdownTestKit();
  }

  @Test
  void eventsOfAnHourAreFoundAsARange() {
    var log = new ConcurrentSkipListMap<HybridTime, String>();
    var probe = KIT.createTestProbe();
    var audit = KIT.spawn(AuditLog.create(KIT.system(), log));
    audit.tell("opened");
    audit.tell("sold");
    probe.awaitAssert(
        () -> {
          assertThat(log.values()).containsExactly("opened", "sold");
          return null;
        });
    Instant now = Instant.now();
    assertThat(AuditLog.between(now.minusSeconds(3600), now.plusSeconds(60), log)).hasSize(2);
    assertThat(AuditLog.between(now.plusSeconds(60), now.plusSeconds(3600), log)).isEmpty();
  }

  @Test
  void laterWriteHasALaterTimestamp() throws Exception {
    var prices = new TreeMap<Instant, Integer>();
    for (int cents : new int[] {300, 250}) {
      var written = AuditLog.setPrice(KIT.system(), prices, cents).toCompletableFuture();
      assertThat(written.get(10, TimeUnit.SECONDS)).isBefore(Instant.now());
    }
    assertThat(prices.values()).containsExactly(300, 250);
  }
}
