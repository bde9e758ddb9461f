package dev.troupe.node.orders;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import dev.troupe.core.StoredForms;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.settings.SettingsException;
import java.util.List;
import java.util.TreeMap;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.testkit.javadsl.EventSourcedBehaviorTestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class HomesKeeperTest {

  private static final NodeId SELF = new NodeId("n1");
  private static final String STOCK = "stock = n1";

  private final ActorTestKit kit =
      ActorTestKit.create(
          EventSourcedBehaviorTestKit.config()
              .withFallback(ConfigFactory.parseString("pekko.actor.provider = local"))
              .withFallback(ConfigFactory.load()));

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  private static ShopSettings shop(String orders, String services) {
    return shop("", orders, services);
  }

  private static ShopSettings shop(String former, String orders, String services) {
    return ShopSettings.from(
        ConfigFactory.parseString(
                "troupe { orders { former-owners = [%s], owners = [%s] }, saga.owners { %s } }"
                    .formatted(former, orders, services))
            .withFallback(ConfigFactory.load())
            .resolve());
  }

  /** What the orders say when they start, or why they do not. */
  private Object start(ShopSettings shop) {
    var told = kit.createTestProbe(Object.class);
    var orders =
        Behaviors.setup(
            context -> {
              told.getRef().tell("orders go on");
              return Behaviors.empty();
            });
    var parent =
        kit.spawn(
            Behaviors.setup(
                context -> {
                  context.watch(context.spawn(HomesKeeper.before(orders, SELF, shop), "sagas"));
                  return Behaviors.receive(Object.class)
                      .onSignal(
                          ChildFailed.class,
                          failed -> {
                            told.getRef().tell(failed.cause().getCause());
                            return Behaviors.same();
                          })
                      .build();
                }));
    Object answer = told.receiveMessage();
    kit.stop(parent);
    return answer;
  }

  /** Changing the number or order of the owners would route a client's orders elsewhere. */
  @Test
  void ordersDoNotStartWithChangedOwners() {
    assertThat(start(shop("n1, n2", STOCK))).isEqualTo("orders go on");
    for (var moved :
        List.of(shop("n1, n2, n3", STOCK), shop("n2, n1", STOCK), shop("n1, n2", "stock = n2"))) {
      assertThat(start(moved))
          .isInstanceOfSatisfying(
              SettingsException.class,
              refused ->
                  assertThat(refused)
                      .hasMessageContainingAll(
                          "troupe.orders.owners = " + moved.orders().owners(),
                          "troupe.saga.owners = " + moved.services(),
                          "stored with troupe.orders.owners = [n1, n2]",
                          "{stock=n1}",
                          "set the owners back"));
    }
    assertThat(start(shop("n1, n2", STOCK))).isEqualTo("orders go on");
  }

  @Test
  void newServiceIsAccepted() {
    assertThat(start(shop("n1", STOCK))).isEqualTo("orders go on");
    assertThat(start(shop("n1", STOCK + ", mail = n2"))).isEqualTo("orders go on");
    assertThat(start(shop("n1", STOCK + ", mail = n3"))).isInstanceOf(SettingsException.class);
  }

  @Test
  void readsVersion1() {
    var services = new TreeMap<String, NodeId>();
    services.put("stock", new NodeId("n2"));
    List<Object> expected = List.of(new HomesKeeper.Settled(List.of(SELF), services, List.of()));
    assertThat(StoredForms.read(getClass(), "homes-version-1.txt", expected)).isEqualTo(expected);
  }

  @Test
  void readsFormerOwners() {
    List<Object> expected = List.of(HomesKeeper.Settled.of(shop("[n1]", "n1, n2", STOCK)));
    assertThat(StoredForms.read(getClass(), "homes-version-2.txt", expected)).isEqualTo(expected);
  }

  @Test
  void ownersMayChangeIfAllFormerListsAreNamed() {
    assertThat(start(shop("n1", STOCK))).isEqualTo("orders go on");
    assertThat(start(shop("[n1]", "n1, n2", STOCK))).isEqualTo("orders go on");
    for (var forgetful :
        List.of(shop("n1", STOCK), shop("n1, n2", STOCK), shop("[n1]", "n3", STOCK))) {
      assertThat(start(forgetful)).asString().endsWith("former-owners = [[n1], [n1, n2]]");
    }
    assertThat(start(shop("[n1], [n1, n2]", "n1", STOCK))).isEqualTo("orders go on");
  }

  @Test
  void malformedFormerOwnersAreRejected() {
    for (String former : List.of("n1", "[]", "[n1, n1]", "[[n1]]")) {
      assertThatThrownBy(() -> shop(former, "n1", STOCK))
          .isInstanceOf(SettingsException.class)
          .hasMessageContaining("troupe.orders.former-owners");
    }
  }
}
