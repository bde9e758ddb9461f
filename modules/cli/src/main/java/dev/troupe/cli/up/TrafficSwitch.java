package dev.troupe.cli.up;

import dev.troupe.harness.run.Clients;
import dev.troupe.harness.world.World;
import java.time.Duration;
import java.util.function.Consumer;

/** Switches the clients of a script on and off. Runs on the world's loop. */
final class TrafficSwitch {

  /** Each request may add data to the nodes' heaps, so a forgotten demo would exhaust them. */
  private static final Duration LIMIT = Duration.ofMinutes(30);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  private final World world;
  private final Consumer<String> status;
  private int switches;

  TrafficSwitch(World world, Consumer<String> status) {
    this.world = world;
    this.status = status;
  }

  /** Starts the clients as soon as the cluster is ready for them. */
  void start(Clients clients) {
    status.accept("The clients begin as soon as the nodes serve them.");
    beginWhenReady(clients);
  }

  private void beginWhenReady(Clients clients) {
    if (clients.ready()) {
      clients.begin();
      set(!world.isIdle());
    } else {
      world.after(POLL_INTERVAL, () -> beginWhenReady(clients));
    }
  }

  void set(boolean on) {
    int current = ++switches;
    world.idle(!on);
    if (on) {
      status.accept("Traffic is on. It pauses after %d minutes.".formatted(LIMIT.toMinutes()));
      world.after(LIMIT, () -> pauseUnlessSwitchedSince(current));
    } else {
      status.accept("Traffic is off.");
    }
  }

  private void pauseUnlessSwitchedSince(int earlier) {
    if (switches == earlier) {
      world.idle(true);
      status.accept(
          "Traffic has paused after %d minutes, because the clients' data would fill the nodes' small heaps."
              .formatted(LIMIT.toMinutes()));
    }
  }
}
