package com.example.guides.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.example.shop.Order;
import com.typesafe.config.ConfigFactory;
import dev.troupe.testkit.TroupeTestKit;
import dev.troupe.transactions.cqrs.ReadModel;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.h2.jdbcx.JdbcConnectionPool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SalesTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final Order ANVILS = new Order("o1", "ada", "anvil", 3);

  private final DataSource database =
      JdbcConnectionPool.create("jdbc:h2:mem:" + UUID.randomUUID(), "", "");

  /** The test kit has no Cluster Sharding, so this test starts a cluster of one node. */
  @Test
  @Tag("cluster")
  void eachOrderIsMailedAndCountedOnce(@TempDir Path data) throws IOException {
    var settings =
        ConfigFactory.parseMap(
                Map.of(
                    "troupe.data-directory", data.toString(),
                    "pekko.remote.artery.canonical.port", freePort()))
            .withFallback(ConfigFactory.parseResources("troupe.conf"));
    var system = ActorSystem.create(Behaviors.empty(), "shop", ConfigFactory.load(settings));
    try {
      var mails = new ConcurrentHashMap<String, String>();
      var entities = Sales.startEntities(system);
      Sales.startReceipts(system, mails::put);
      ReadModel sales = Sales.startView(system, database);

      for (var order : new Order[] {ANVILS, ANVILS, new Order("o2", "ada", "rope", 2)}) {
        assertThat(Sales.buy(system, entities, order)).succeedsWithin(TIMEOUT);
      }

      await().atMost(TIMEOUT).until(() -> mails.size() == 2);
      assertThat(mails.values()).containsOnly("Receipt for o1", "Receipt for o2");
      assertThat(mails.keySet()).anyMatch(id -> id.startsWith("purchases|ada/1/"));
      assertThat(Sales.centsOf(sales, "ada")).succeedsWithin(TIMEOUT).isEqualTo(500L);
    } finally {
      system.terminate();
      system.getWhenTerminated().toCompletableFuture().join();
    }
  }

  @Test
  void secondVersionHasTheItemsOfEarlierSales() {
    try (var kit = TroupeTestKit.create()) {
      ReadModel first = Sales.startView(kit.system(), database);
      var reply = kit.actors().<Done>createTestProbe();
      kit.actors().spawn(new Purchases("ada")).tell(new Purchases.Buy(ANVILS, reply.ref()));
      reply.receiveMessage(TIMEOUT);
      assertThat(kit.await(Sales.centsOf(first, "ada"))).isEqualTo(300);

      kit.restart();
      ReadModel second = Sales.startSecondVersion(kit.system(), database);

      await().atMost(TIMEOUT).ignoreExceptions().until(() -> firstItem(second).equals("anvil"));
    }
  }

  private static String firstItem(ReadModel sales) {
    return sales
        .query(
            (connection, generation) -> {
              try (var select = connection.createStatement();
                  var row = select.executeQuery("SELECT item FROM sales")) {
                row.next();
                return row.getString(1);
              }
            })
        .toCompletableFuture()
        .join();
  }

  private static int freePort() throws IOException {
    try (var socket = new ServerSocket(0)) {
      return socket.getLocalPort();
    }
  }
}
