package dev.troupe.simulation.explain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.troupe.simulation.Fault;
import dev.troupe.simulation.Nemesis;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.SimulationFailure;
import dev.troupe.simulation.Sweep;
import dev.troupe.simulation.explain.Wallets.Bug;
import dev.troupe.simulation.explain.Wallets.Credited;
import dev.troupe.simulation.explain.Wallets.Pay;
import dev.troupe.simulation.network.Latency;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.pekko.persistence.typed.internal.JournalFailureException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** The failure's text alone shows the cause of each bug in a sharded application. */
@Tag("slow")
@Isolated("sets system properties")
class PlantedBugsTest {

  private static final int WALLETS = 4;
  private static final Duration FAULTS = Duration.ofSeconds(40);

  /** Returns the hash of the trace. */
  private static String run(long seed, Bug bug) {
    var app = new Wallets(bug);
    var world =
        Simulation.seeded(seed)
            .nodes(3, node -> app.guardian())
            .config("pekko.actor.provider = cluster")
            .config(
                "pekko.cluster.downing-provider-class = org.apache.pekko.cluster.sbr.SplitBrainResolverProvider")
            .allowFailure(JournalFailureException.class)
            .onExit((node, reason) -> node.restart());
    try (var sim = world.start()) {
      sim.database().latency(Latency.fixed(Duration.ofMillis(100)));
      sim.eventually(Duration.ofMinutes(1), "the cluster forms", sim.cluster()::isWhole);
      sim.always("no payment is credited twice", app.creditedTwice::isEmpty);
      sim.always(
          "no receipt number is used twice",
          () -> Set.copyOf(app.receipts).size() == app.receipts.size());
      sim.nemesis(
          Nemesis.cluster()
              .with(Fault.KILL, Fault.PAUSE, Fault.SLOW_LINK, Fault.CLOCK_JUMP)
              .every(Duration.ofSeconds(12))
              .lasting(Duration.ofSeconds(3))
              .until(FAULTS));
      for (int i = 0; i < FAULTS.toSeconds() * 4; i++) {
        var pay = new Pay("w" + i % WALLETS, "p" + i);
        var node = sim.nodes().get(i % 3);
        sim.after(Duration.ofMillis(250L * i), () -> node.tell(pay));
      }
      for (int second = 0; second < FAULTS.toSeconds(); second++) {
        sim.after(Duration.ofSeconds(second), () -> sometimesStopTheDatabase(sim));
      }
      sim.runFor(FAULTS.plusSeconds(30));
      List<String> lost = new ArrayList<>(app.confirmed);
      for (int i = 0; i < WALLETS; i++) {
        sim.database().events("wallet|w" + i).forEach(it -> lost.remove(((Credited) it).payment()));
      }
      assertThat(lost).as("confirmed payments that are not stored").isEmpty();
      return sim.trace().hash();
    }
  }

  private static void sometimesStopTheDatabase(Simulation sim) {
    if (Simulation.sometimes("database outage", 0.05)) {
      sim.database().stop();
      sim.after(Duration.ofMillis(300), sim.database()::start);
    }
  }

  /** Requires one fault, and lines that match the patterns in this order. */
  private static void assertExplained(Bug bug, long seed, String... lines) {
    var sweep = Sweep.seeds(seed, seed).explainedIn(Path.of("target", "simulation", bug.name()));
    String text =
        catchThrowableOfType(SimulationFailure.class, () -> sweep.run(it -> run(it, bug)))
            .getMessage();
    System.out.println(text);
    assertThat(text.lines()).hasSizeLessThan(30);
    assertThat(text)
        .containsPattern("Faults \\(1 of the seed's (\\d\\d|[5-9])\\)")
        .containsPattern(String.join("(?s:.*)", lines));
  }

  @Test
  void paymentIsConfirmedAlthoughItsWriteFails() {
    assertExplained(
        Bug.CONFIRMS_BEFORE_PERSISTING,
        6,
        "Expecting empty but was: \\[(\"p\\d+\")",
        "! the rare path 'database outage' is taken",
        "\\* (wallet/\\S+) sends Confirmed\\(payment=\\1\\)",
        "\\* \\2 persists event \\d+: Credited\\(payment=\\1\\) \\[FAILED: .*database is down.*\\[LOST");
  }

  @Test
  void retryIsPersistedAgainAfterTheWalletHasRecoveredTheOriginal() {
    assertExplained(
        Bug.DEDUPLICATES_IN_MEMORY,
        4,
        "\\* (wallet/w\\d)@(n\\d) persists event \\d+: Credited\\((\\S+)\\) \\[NEVER confirmed] \\[STORED",
        "! \\2 is killed",
        "~ downed: \\2",
        "\\* \\S+ receives TimeoutException",
        "\\* \\S+ sends Credit\\(\\3\\) to \\1",
        "~ shards of wallet moved from \\2",
        "\\* \\1\\S+ recovers up to event \\d+: Credited\\(\\3\\)",
        "\\* \\1\\S+ persists event \\d+: Credited\\(\\3\\).* \\[SAME as event \\d+]");
  }

  @Test
  void singletonCountsFromOneAgainAfterItsMove() {
    assertExplained(
        Bug.COUNTS_RECEIPTS_IN_MEMORY,
        3,
        "\\* receipts@n1 sends Receipt\\(number=1\\)",
        "! n1 is killed",
        "~ singletons started on (n\\d) \\(previously on n1\\): receipts",
        "\\* \\S+ sends IssueReceipt\\S+ to receipts@\\1",
        "\\* receipts@\\1 sends Receipt\\(number=1\\)");
  }

  @Test
  void withoutABugTheseSeedsPassAndRecordingLeavesTheTraceUnchanged() {
    run(3, Bug.NONE);
    run(6, Bug.NONE);
    String plain = run(4, Bug.NONE);
    System.setProperty("troupe.seed", "4");
    System.setProperty("troupe.break-at", "100"); // a replay with a breakpoint is recorded
    try {
      Sweep.seeds(4, 4).run(seed -> assertThat(run(seed, Bug.NONE)).isEqualTo(plain));
    } finally {
      System.clearProperty("troupe.seed");
      System.clearProperty("troupe.break-at");
    }
  }
}
