package dev.troupe.node.accounts;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.settings.SettingsException;
import java.time.Duration;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.testkit.javadsl.EventSourcedBehaviorTestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class AccountPlacementTest {

  private final ActorTestKit kit =
      ActorTestKit.create(
          EventSourcedBehaviorTestKit.config()
              .withFallback(ConfigFactory.parseString("pekko.actor.provider = local"))
              .withFallback(ConfigFactory.load()));

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  /** Returns "verified", or the failure. */
  private Object start(String homes, int opening) {
    var accounts =
        Accounts.from(
            ConfigFactory.parseString(
                "troupe.accounts { owners { %s }, opening-balance = %d }"
                    .formatted(homes, opening)));
    var result = kit.createTestProbe(Object.class);
    var placement =
        AccountPlacement.create(new NodeId("n1"), accounts, () -> result.getRef().tell("verified"));
    var parent =
        kit.spawn(
            Behaviors.setup(
                context -> {
                  context.watch(context.spawn(placement, "placement"));
                  return Behaviors.receive(Object.class)
                      .onSignal(
                          ChildFailed.class,
                          failed -> {
                            result.getRef().tell(failed.cause());
                            return Behaviors.same();
                          })
                      .build();
                }));
    Object outcome = result.receiveMessage(Duration.ofSeconds(30));
    kit.stop(parent);
    return outcome;
  }

  @Test
  void accountsCanBeAddedAndRemovedButNeitherMovedNorRefilled() {
    assertThat(start("ada = n1, bob = n2", 100)).isEqualTo("verified");
    assertThat(start("ada = n1, eve = n3", 100)).isEqualTo("verified");
    assertThat(start("ada = n2", 100))
        .isInstanceOf(SettingsException.class)
        .asString()
        .contains("puts 'ada' on n2", "opened on n1");
    assertThat(start("bob = n1", 100)).isInstanceOf(SettingsException.class);
    assertThat(start("ada = n1", 200)).isInstanceOf(SettingsException.class);
    assertThat(start("ada = n1, bob = n2, eve = n3", 100)).isEqualTo("verified");
  }
}
