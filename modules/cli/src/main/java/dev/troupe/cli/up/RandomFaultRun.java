package dev.troupe.cli.up;

import dev.troupe.cli.remote.ClusterReadiness;
import dev.troupe.cli.up.RandomCommands.Typed;
import dev.troupe.harness.cluster.ClusterWorld;
import java.io.PrintWriter;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * Issues random commands, and checks after each sequence that the cluster recovers.
 *
 * @param within how long the cluster may take to recover after a sequence's last command
 */
record RandomFaultRun(
    ClusterWorld world, Console console, long seed, Duration within, PrintWriter out) {

  private static final Duration PERIOD = Duration.ofMillis(500);

  /**
   * @param time no sequence starts after this time
   * @return whether the cluster recovered after every sequence
   */
  boolean play(Duration time) {
    var commands = new RandomCommands(world.nodes(), seed);
    Duration end = world.now().plus(time);
    Duration longest = Duration.ZERO;
    int sequences = 0;
    while (world.now().compareTo(end) < 0) {
      sequences++;
      for (Typed typed : commands.next()) {
        pause(typed.pause());
        // A node that exited by itself is briefly down and cannot be paused.
        world.runUntil(
            () -> !typed.command().equals("pause") || world.pid(typed.node()).isPresent(), within);
        say("> " + typed.line());
        console.obey(typed.line());
      }
      Duration last = world.now();
      Optional<String> missing = missing(commands.running(), last.plus(within));
      Duration took = world.now().minus(last);
      if (missing.isPresent()) {
        say(
            "sequence %d: not recovered after %s: %s"
                .formatted(sequences, seconds(took), missing.get()));
        return false;
      }
      say(
          "sequence %d: %s recovered after %s"
              .formatted(sequences, commands.running(), seconds(took)));
      longest = took.compareTo(longest) > 0 ? took : longest;
    }
    say("%d sequences, recovered after each, within %s".formatted(sequences, seconds(longest)));
    return true;
  }

  private Optional<String> missing(List<String> running, Duration limit) {
    var nodes = new TreeMap<String, URI>();
    running.forEach(node -> nodes.put(node, world.http(node)));
    var wholeness = new ClusterReadiness(nodes);
    while (true) {
      var asked =
          CompletableFuture.supplyAsync(wholeness::missing); // the loop must keep restarting nodes
      world.runUntil(asked::isDone, Duration.ofDays(1));
      if (asked.join().isEmpty() || world.now().compareTo(limit) > 0) {
        return asked.join();
      }
      pause(PERIOD);
    }
  }

  private void pause(Duration time) {
    world.runUntil(() -> false, time);
  }

  private void say(String line) {
    out.println(line);
    out.flush();
  }

  private static String seconds(Duration duration) {
    return String.format(Locale.ROOT, "%.1f s", duration.toMillis() / 1e3);
  }
}
