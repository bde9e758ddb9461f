package dev.troupe.core.extension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import dev.troupe.core.settings.SettingsException;
import java.time.Duration;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.LoggingTestKit;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TroupeTest {

  private ActorTestKit kit;

  private ActorSystem<?> start(String settings) {
    kit = ActorTestKit.create(ConfigFactory.parseString(settings + "\napp { a = [], b = [x] }"));
    return kit.system();
  }

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  @Test
  void withoutSettingsTheNodeIsTheOnlyVoterAndSaysSo() {
    var system = start("");

    var troupe =
        LoggingTestKit.warn("runs as the single node 'local'")
            .expect(system, () -> Troupe.get(system));

    assertThat(troupe.configWithVoters("app.a").getStringList("app.a")).containsExactly("local");
  }

  @Test
  void votersFillOnlyEmptyLists() {
    var troupe = Troupe.get(start("troupe { node-name = n4, voters = [n1, n2, n3] }"));

    var config = troupe.configWithVoters("app.a", "app.b");

    assertThat(troupe.node().id().name()).isEqualTo("n4");
    assertThat(config.getStringList("app.a")).containsExactly("n1", "n2", "n3");
    assertThat(config.getStringList("app.b")).containsExactly("x");
  }

  @Test
  void invalidVoterIsRejectedWithItsKey() {
    var system = start("troupe.voters = [\"host:2551\"]");

    assertThatThrownBy(() -> Troupe.get(system))
        .isInstanceOf(SettingsException.class)
        .hasMessageContainingAll("troupe.voters", "'host:2551' is not a valid node id");
  }

  @Test
  void systemShutsDownWhenAnEssentialActorStops() {
    var system = start("");
    var actor =
        Troupe.get(system)
            .<String>spawnEssential(Behaviors.receiveMessage(any -> Behaviors.stopped()), "a");

    actor.tell("stop");

    assertThat(system.getWhenTerminated()).succeedsWithin(Duration.ofSeconds(20));
  }
}
