package dev.troupe.cli.up;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.harness.run.Clients;
import dev.troupe.harness.run.FakeWorld;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class TrafficSwitchTest {

  private final FakeWorld world = FakeWorld.virtualTime("node-1");
  private final List<String> status = new ArrayList<>();
  private final TrafficSwitch traffic = new TrafficSwitch(world, status::add);

  @Test
  void trafficPausesHalfAnHourAfterItWasLastSwitchedOn() {
    traffic.start(() -> {});
    world.after(Duration.ofMinutes(10), () -> traffic.set(true));
    world.runUntil(world::isIdle, Duration.ofHours(1));
    assertThat(world.now()).hasMinutes(40);
    assertThat(status.getLast()).startsWith("Traffic has paused after 30 minutes");
    traffic.set(true);
    assertThat(world.isIdle()).isFalse();
  }

  @Test
  void trafficThatIsSwitchedOffBeforeTheClusterIsReadyStaysOff() {
    var begun = new ArrayList<Duration>();
    traffic.start(
        new Clients() {
          @Override
          public boolean ready() {
            return world.now().toSeconds() >= 5;
          }

          @Override
          public void begin() {
            begun.add(world.now());
          }
        });
    traffic.set(false);
    world.runUntil(() -> false, Duration.ofMinutes(1));
    assertThat(begun).containsExactly(Duration.ofSeconds(5));
    assertThat(world.isIdle()).isTrue();
  }
}
