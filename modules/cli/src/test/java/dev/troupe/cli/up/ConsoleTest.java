package dev.troupe.cli.up;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.harness.run.FakeWorld;
import java.io.ByteArrayInputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A typing error must not stop the cluster. */
class ConsoleTest {

  private final FakeWorld world = FakeWorld.virtualTime("node-1", "ledger");
  private final StringWriter out = new StringWriter();
  private int quits;
  private final Console console =
      new Console(world, new PrintWriter(out), Optional.empty(), () -> quits++);

  @Test
  void nodeIsPausedResumedCrashedAndRestarted() {
    console.obey("pause node-1");
    console.obey("  resume   node-1 ");
    console.obey("crash ledger");
    console.obey("restart ledger");
    console.obey("kill node-1");
    assertThat(world.deeds())
        .containsExactly(
            "0.0 pause node-1",
            "0.0 resume node-1",
            "0.0 crash ledger",
            "0.0 restart ledger",
            "0.0 crash node-1");
    assertThat(out.toString()).isEmpty();
  }

  @Test
  void rejectedCommandIsReportedAndTheClusterKeepsRunning() {
    world.refusePause("node-1", "node-1 cannot be paused: it is down");
    console.obey("pause node-1");
    assertThat(out.toString()).contains("node-1 cannot be paused: it is down");
  }

  @Test
  void unknownNodesAndCommandsListTheValidOnes() {
    console.obey("crash");
    console.obey("crash node-7");
    console.obey("crash node-1 ledger");
    console.obey("explode node-1");
    assertThat(world.deeds()).isEmpty();
    assertThat(out.toString().lines())
        .hasSize(4)
        .contains("Name one node after 'crash': node-1, ledger")
        .contains("There is no command 'explode'. " + Console.HELP);
  }

  @Test
  void trafficIsSwitchedOnlyInADemoThatHasIt() {
    var printer = new PrintWriter(out);
    var shop =
        new Console(
            world, printer, Optional.of(new TrafficSwitch(world, printer::println)), () -> {});
    console.obey("traffic off");
    shop.obey("traffic");
    assertThat(world.isIdle()).isFalse();
    shop.obey("traffic off");
    assertThat(world.isIdle()).isTrue();
    shop.obey("traffic on");
    assertThat(world.isIdle()).isFalse();
    assertThat(out.toString().lines())
        .containsExactly(
            "Only 'up SCRIPT' and 'up --black-friday' have traffic",
            "Type 'traffic on' or 'traffic off'",
            "Traffic is off.",
            "Traffic is on. It pauses after 30 minutes.");
  }

  @Test
  void emptyLineHelpAndQuitAreHandled() {
    console.obey("");
    assertThat(out.toString()).isEmpty();
    console.obey("help");
    assertThat(out.toString()).contains(Console.HELP);
    console.obey("quit");
    assertThat(quits).isEqualTo(1);
  }

  @Test
  void commandsRunOnTheWorldsLoop() {
    var world = FakeWorld.realTime("node-1");
    var console = new Console(world, new PrintWriter(out), Optional.empty(), () -> quits++);
    console.readFrom(
        new ByteArrayInputStream("pause node-1\nquit\n".getBytes(StandardCharsets.UTF_8)));
    assertThat(world.runUntil(() -> quits == 1, Duration.ofSeconds(30))).isTrue();
    assertThat(world.deeds()).hasSize(1);
  }
}
