package dev.troupe.cli.up;

import dev.troupe.harness.world.World;
import dev.troupe.harness.world.WorldException;
import java.io.BufferedReader;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * Injects faults into a running cluster from typed commands, one per line.
 *
 * @param traffic absent if the demo has no clients
 * @param quit stops the cluster
 */
record Console(World world, PrintWriter out, Optional<TrafficSwitch> traffic, Runnable quit) {

  static final String HELP = "Type: kill NODE, restart NODE, pause NODE, resume NODE, help, quit";

  String help() {
    return HELP + (traffic.isPresent() ? ", traffic off, traffic on" : "");
  }

  /**
   * Reads commands on its own thread, and executes them on the world's event loop. End of input
   * stops only the reader, because a cluster may run without a terminal.
   */
  void readFrom(InputStream input) {
    var lines = new BufferedReader(new InputStreamReader(input, StandardCharsets.UTF_8)).lines();
    Runnable reader = () -> lines.forEach(line -> world.post(() -> obey(line)));
    Thread.ofPlatform().name("commands").daemon().start(reader);
  }

  void obey(String line) {
    List<String> words = List.of(line.strip().split("\\s+"));
    try {
      switch (words.getFirst()) {
        case "" -> {}
        case "help" -> out.println(help());
        case "traffic" -> switchTraffic(String.join(" ", words));
        case "quit" -> quit.run();
        case "kill", "crash" -> world.crash(node(words));
        case "restart" -> world.restart(node(words));
        case "pause" -> world.pause(node(words));
        case "resume" -> world.resume(node(words));
        default -> out.println("There is no command '%s'. %s".formatted(words.getFirst(), help()));
      }
    } catch (WorldException e) {
      out.println(e.getMessage());
    }
    out.flush();
  }

  private void switchTraffic(String command) {
    TrafficSwitch clients =
        traffic.orElseThrow(
            () -> new WorldException("Only 'up SCRIPT' and 'up --black-friday' have traffic"));
    switch (command) {
      case "traffic on" -> clients.set(true);
      case "traffic off" -> clients.set(false);
      default -> out.println("Type 'traffic on' or 'traffic off'");
    }
  }

  private String node(List<String> words) {
    if (words.size() == 2 && world.nodes().contains(words.get(1))) {
      return words.get(1);
    }
    throw new WorldException(
        "Name one node after '%s': %s"
            .formatted(words.getFirst(), String.join(", ", world.nodes())));
  }
}
