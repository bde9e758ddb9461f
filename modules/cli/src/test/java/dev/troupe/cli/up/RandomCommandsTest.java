package dev.troupe.cli.up;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.cli.up.RandomCommands.Typed;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class RandomCommandsTest {

  private static final List<String> NODES = List.of("node-1", "node-2", "node-3");

  @Test
  void commandsMatchTheNodeStateAndLeaveAMajorityRunning() {
    for (long seed = 0; seed < 100; seed++) {
      var commands = new RandomCommands(NODES, seed);
      var last = new TreeMap<String, String>();
      NODES.forEach(node -> last.put(node, "restart"));
      for (int sequence = 0; sequence < 20; sequence++) {
        for (Typed typed : commands.next()) {
          String before = last.put(typed.node(), typed.command());
          switch (typed.command()) {
            case "resume" -> assertThat(before).isEqualTo("pause");
            case "restart" -> assertThat(before).isEqualTo("crash");
            case "pause" -> assertThat(before).isIn("restart", "resume");
            default -> assertThat(before).isNotEqualTo("crash");
          }
        }
        assertThat(commands.running())
            .hasSizeGreaterThan(1)
            .allMatch(node -> List.of("restart", "resume").contains(last.get(node)));
      }
    }
  }

  @Test
  void sameSeedGivesTheSameCommands() {
    assertThat(drawn(7)).isEqualTo(drawn(7)).isNotEqualTo(drawn(8));
  }

  private static List<Typed> drawn(long seed) {
    var commands = new RandomCommands(NODES, seed);
    var all = new ArrayList<Typed>();
    for (int i = 0; i < 10; i++) {
      all.addAll(commands.next());
    }
    return all;
  }
}
