package dev.troupe.benchmarks.detection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.troupe.benchmarks.detection.History.Incarnation;
import dev.troupe.benchmarks.detection.Input.Heard;
import dev.troupe.benchmarks.detection.NetworkConditions.Burst;
import dev.troupe.benchmarks.detection.NetworkConditions.Reach;
import dev.troupe.benchmarks.detection.Replay.Observer;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.trace.TraceEvent;
import dev.troupe.membership.health.Level;
import dev.troupe.membership.heartbeat.Heartbeat.Metadata;
import dev.troupe.membership.heartbeat.HeartbeatKeeper;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.junit.SimulationTest;
import dev.troupe.simulation.kernel.Loop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.Behavior;

/**
 * Checks that the replay and the real actors reach the same verdicts, in the same order, on one
 * schedule. Each generates its own heartbeats and latencies, so a verdict may differ by a jittered
 * interval plus a check interval. No pause in the schedule is that close to a threshold.
 */
class AgreementTest {

  private static final long SECOND = 1_000_000_000;

  /** Longer than the maximum heartbeat interval plus a check interval. */
  private static final long MILLIS_APART = 700;

  private static final Metadata METADATA = new Metadata(0, "worker", "1");

  private record Said(String what, long millis) {}

  private record Act(long at, Consumer<Simulation> what) {}

  private static Span span(double from, double until) {
    return new Span((long) (from * SECOND), (long) (until * SECOND));
  }

  private static final int MUTE = 3;

  private static final Span MUTED = span(135, 143.5);

  /**
   * Covers short and long pauses of one and two nodes, both watched and watching; a crash; a node
   * that receives but cannot send, and so lengthens its timeouts, with a pause in that time; and
   * three nodes that vanish, of which two may be marked as failed.
   */
  private static final FaultSchedule STORY =
      new FaultSchedule(
          215 * SECOND,
          List.of(
              List.of(span(15, 17.5), span(55, 55.4), span(140, 142.5), span(170, 200)),
              List.of(span(23, 29), span(55.1, 58.1), span(171.5, 200.5)),
              List.of(span(75, 77.7), span(178, 195)),
              List.of(span(56, 58.9)),
              List.of()),
          List.of(List.of(), List.of(), List.of(), List.of(), List.of(span(95, 115))),
          new NetworkConditions(
              0,
              List.of(),
              IntStream.of(0, 1, 2, 4)
                  .mapToObj(to -> new Burst(MUTED, new Reach.Link(MUTE, to), 1))
                  .toList()));

  private static SortedMap<String, List<Said>> light(long seed) {
    var said = new TreeMap<String, List<Said>>();
    List<NodeId> ids = Profile.DEFAULT.ids();
    var ours =
        Contestants.of(Profile.DEFAULT).stream()
            .filter(Contestant::shipped)
            .findFirst()
            .orElseThrow()
            .maker();
    for (Incarnation incarnation : HistoryLoop.play(STORY, Profile.DEFAULT, seed).incarnations()) {
      Observer observer =
          new Observer() {
            @Override
            public void reached(long now) {}

            @Override
            public void heard(Heard beat) {}

            @Override
            public void changed(int peer, Level to, long at) {
              say(
                  said,
                  ids.get(incarnation.node()).name(),
                  ids.get(peer).name(),
                  to.name(),
                  at / 1_000);
            }
          };
      Replay.run(STORY, incarnation, ours, observer);
    }
    return said;
  }

  private static SortedMap<String, List<Said>> real(long seed) {
    var builder = Simulation.seeded(seed);
    SortedMap<NodeId, Long> incarnations = new TreeMap<>();
    for (NodeId id : Profile.DEFAULT.ids()) {
      builder.node(id.name(), node -> keeper(node, incarnations.merge(id, 1L, Long::sum)));
    }
    var said = new TreeMap<String, List<Said>>();
    try (var simulation = builder.start()) {
      for (Act act : acts()) {
        simulation.runFor(Duration.ofNanos(act.at()).minus(simulation.time()));
        act.what().accept(simulation);
      }
      simulation.runFor(Duration.ofNanos(STORY.end()).minus(simulation.time()));
      for (TraceEvent event : simulation.events()) {
        if (event.what().equals("level-changed")) {
          long micros = event.atMicros() - Loop.EPOCH_MILLIS * 1_000;
          say(said, event.node(), event.text("peer"), event.text("to"), micros);
        }
      }
    }
    return said;
  }

  private static Behavior<?> keeper(NodeContext node, long incarnation) {
    return HeartbeatKeeper.create(node, Profile.DEFAULT.heartbeat(), incarnation, METADATA);
  }

  private static void say(
      SortedMap<String, List<Said>> said, String watcher, String peer, String to, long micros) {
    said.computeIfAbsent(watcher + " of " + peer, pair -> new ArrayList<>())
        .add(new Said(to, micros / 1_000));
  }

  /** Returns the schedule as simulation faults. */
  private static List<Act> acts() {
    var acts = new ArrayList<Act>();
    for (int i = 0; i < STORY.nodes(); i++) {
      String name = Profile.DEFAULT.ids().get(i).name();
      for (Span pause : STORY.pauses().get(i)) {
        acts.add(new Act(pause.from(), world -> world.node(name).pause()));
        acts.add(new Act(pause.until(), world -> world.node(name).resume()));
      }
      for (Span crash : STORY.crashes().get(i)) {
        acts.add(new Act(crash.from(), world -> world.node(name).kill()));
        acts.add(new Act(crash.until(), world -> world.node(name).restart()));
      }
    }
    NodeId mute = Profile.DEFAULT.ids().get(MUTE);
    for (NodeId other : Profile.DEFAULT.ids()) {
      if (!other.equals(mute)) {
        acts.add(new Act(MUTED.from(), world -> world.network().cut(mute, other)));
      }
    }
    acts.add(new Act(MUTED.until(), world -> world.network().healAll()));
    acts.sort(Comparator.comparingLong(Act::at));
    return acts;
  }

  @SimulationTest(
      seeds = 4,
      mustReach = {"own-pause", "cascade-halted", "peer-reborn"})
  void replayGivesTheSameVerdictsAsTheRealActors(long seed) {
    var real = real(seed);
    var light = light(seed);
    assertThat(light.keySet()).isEqualTo(real.keySet()).hasSize(20);
    real.forEach(
        (pair, said) -> {
          List<Said> here = light.get(pair);
          assertThat(here).as(pair).extracting(Said::what).isEqualTo(whats(said));
          for (int i = 0; i < said.size(); i++) {
            assertThat(here.get(i).millis())
                .as("%s, %s", pair, said.get(i))
                .isCloseTo(said.get(i).millis(), within(MILLIS_APART));
          }
        });
  }

  private static List<String> whats(List<Said> said) {
    return said.stream().map(Said::what).toList();
  }
}
