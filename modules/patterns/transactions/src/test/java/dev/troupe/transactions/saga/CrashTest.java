package dev.troupe.transactions.saga;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.trace.TraceEvent;
import dev.troupe.simulation.SimulatedNode;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs one order with a crash at every point: at each write to each disk, and after each event of
 * the orchestrator or a service is persisted but before anything is sent. The saga must always end
 * as its script expects.
 */
@Execution(ExecutionMode.CONCURRENT) // each story is a simulation of its own
@Tag("sweep")
class CrashTest {

  private static final Duration DOWN = Duration.ofMillis(300);
  private static final List<String> NODES = List.of("sagas", "stock", "payments", "shipping");

  /** The kind of crash point. */
  private enum At {
    EVENT,
    WRITE
  }

  /**
   * @param n counted from 1 after the previous crash
   */
  private record CrashPoint(String node, At at, int n) {}

  /** One order with these crashes in sequence. */
  private static final class Run implements AutoCloseable {
    final Script script;
    final Deque<CrashPoint> crashPoints;
    final List<String> crashed = new ArrayList<>();
    final Shop shop;
    int events;

    Run(Script script, List<CrashPoint> crashPoints) {
      this.script = script;
      this.crashPoints = new ArrayDeque<>(crashPoints);
      this.shop = new Shop(1, 1, script.faults(), this::reported);
      restartCrashedNodes();
      prepare();
    }

    private void reported(TraceEvent event) {
      CrashPoint next = crashPoints.peekFirst();
      if (next == null || next.at() != At.EVENT || !event.node().equals(next.node())) {
        return;
      }
      events++;
      if (events == next.n()) {
        shop.sim.node(next.node()).crash();
        crashedAt();
      }
    }

    private void crashedAt() {
      crashed.add(crashPoints.removeFirst().toString());
      events = 0;
      prepare();
    }

    private void prepare() {
      CrashPoint next = crashPoints.peekFirst();
      if (next != null && next.at() == At.WRITE) {
        shop.sim.node(next.node()).disk().crashAtWrite(next.n());
      }
    }

    /** Restarts each crashed node after a delay. */
    private void restartCrashedNodes() {
      for (SimulatedNode node : shop.sim.nodes()) {
        if (!node.isUp()) {
          shop.sim.after(DOWN, node::restart);
          CrashPoint next = crashPoints.peekFirst();
          if (next != null && next.at() == At.WRITE && next.node().equals(node.id().name())) {
            crashedAt();
          }
        }
      }
      shop.sim.after(DOWN.plusMillis(100), this::restartCrashedNodes);
    }

    /** Returns whether all crash points were reached. */
    boolean play() {
      shop.order(1);
      shop.settle(Duration.ofMinutes(5));
      boolean all = crashPoints.isEmpty();
      crashPoints.clear();
      shop.sim.nodes().forEach(node -> node.disk().crashAtNoWrite());
      shop.check(false);
      assertThat(shop.standing(1).status()).as("%s: %s", script, crashed).isEqualTo(script.end());
      return all;
    }

    @Override
    public void close() {
      shop.close();
    }
  }

  private static boolean reached(Script script, CrashPoint... crashPoints) {
    try (var run = new Run(script, List.of(crashPoints))) {
      return run.play();
    } catch (AssertionError | RuntimeException e) {
      throw new AssertionError("%s, %s: %s".formatted(script, List.of(crashPoints), e), e);
    }
  }

  /** Runs all crash points of one node that can be reached after the earlier ones. */
  private static List<CrashPoint> at(Script script, String node, At at, CrashPoint... before) {
    return IntStream.iterate(1, n -> n + 1)
        .mapToObj(n -> new CrashPoint(node, at, n))
        .takeWhile(
            crashPoint -> {
              var all = new ArrayList<>(List.of(before));
              all.add(crashPoint);
              return reached(script, all.toArray(CrashPoint[]::new));
            })
        .toList();
  }

  static List<Script> scripts() {
    return Script.all();
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource("scripts")
  void aCrashAfterAnyEventOfTheOrchestrator(Script script) {
    assertThat(at(script, "sagas", At.EVENT)).hasSizeGreaterThanOrEqualTo(5);
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource("scripts")
  void aCrashAtAnyWriteOfTheOrchestrator(Script script) {
    assertThat(at(script, "sagas", At.WRITE)).hasSizeGreaterThanOrEqualTo(8);
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource("scripts")
  void aCrashOfAnyServiceAfterAnyEventAndAtAnyWrite(Script script) {
    int crashPoints = 0;
    for (String service : Shop.SERVICES) {
      crashPoints += at(script, service, At.EVENT).size() + at(script, service, At.WRITE).size();
    }
    assertThat(crashPoints).isGreaterThanOrEqualTo(4);
  }

  @Tag("slow")
  @Test
  void twoCrashesAfterAnyTwoEventsWhenAllGoesWell() {
    assertThat(pairs(Script.HAPPY)).isGreaterThan(100);
  }

  @Tag("slow")
  @Test
  void twoCrashesAfterAnyTwoEventsDuringCompensation() {
    assertThat(pairs(Script.NO_PARCEL)).isGreaterThan(100);
  }

  /** Crashes the orchestrator twice, or it and a service in either order. */
  private static int pairs(Script script) {
    int pairs = 0;
    for (String first : NODES) {
      for (CrashPoint crashPoint : at(script, first, At.EVENT)) {
        for (String second : first.equals("sagas") ? NODES : List.of("sagas", first)) {
          pairs += at(script, second, At.EVENT, crashPoint).size();
        }
      }
    }
    return pairs;
  }
}
