package dev.troupe.replication.example;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.replication.balance.Balancer;
import dev.troupe.replication.balance.Balancer.Policy;
import dev.troupe.replication.store.Level;
import dev.troupe.replication.store.Store;
import dev.troupe.resilience.Guard.Call;
import dev.troupe.resilience.deadline.Deadline;
import dev.troupe.time.version.Dot;
import dev.troupe.time.version.VersionVector;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.Test;

/** The examples of this module's manual page, run. */
class ExamplesTest {

  @Test
  void cookieCarriesTheSession() {
    var kit = ActorTestKit.create();
    try {
      var store = kit.<Store.Command>createTestProbe();
      var visitor = kit.<Store.GetReply>createTestProbe();
      var dot = new Dot("n1", 3);
      String cookie = Profile.cookie("", new Store.Written("profile", dot, List.of()));
      Profile.load(cookie, store.getRef(), visitor.getRef());
      var seen = VersionVector.EMPTY.with(dot);
      store.expectMessage(new Store.GetAfter("profile", seen, Level.ONE, visitor.getRef()));
    } finally {
      kit.shutdownTestKit();
    }
  }

  @Test
  void lowestPriceReportsMissingShops() {
    var kit = ActorTestKit.create();
    try {
      Map<String, Call<Integer>> shops =
          Map.of(
              "corner", left -> CompletableFuture.completedFuture(300),
              "market", left -> CompletableFuture.completedFuture(250),
              "closed",
                  left -> CompletableFuture.failedFuture(new IllegalStateException("closed")));
      var deadline = Deadline.in(kit.system(), Duration.ofSeconds(5));
      assertThat(Shops.lowest(kit.system(), deadline, shops).toCompletableFuture().join())
          .isEqualTo("Optional[250]; 1 of 3 shops did not answer");
    } finally {
      kit.shutdownTestKit();
    }
  }

  @Test
  void orderGoesToTheLeastLoadedShop() {
    var shops = new Balancer<String>(Policy.LEAST_CONNECTIONS, new SplittableRandom(1));
    shops.among(Map.of("corner", 1, "market", 1));
    var busy = new AtomicReference<String>();
    Shops.buy(
        shops,
        shop -> {
          busy.set(shop);
          return new CompletableFuture<>();
        });
    var bought = Shops.buy(shops, CompletableFuture::completedFuture).toCompletableFuture();
    assertThat(bought.join()).isNotEqualTo(busy.get());
  }
}
