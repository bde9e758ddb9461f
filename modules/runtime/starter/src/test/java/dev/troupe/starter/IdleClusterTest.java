package dev.troupe.starter;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.membership.Membership;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.junit.SimulationTest;
import dev.troupe.simulation.kernel.RunTrace.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;

/** Counts the work of five idle nodes with {@code troupe.conf}, per node and second. */
@Tag("slow")
@Tag("sweep")
class IdleClusterTest {
  private static final int NODES = 5;
  private static final int SECONDS = 20;
  private static final String SETTINGS =
      """
      include required(classpath("troupe.conf"))
      troupe.voters = [n1, n2, n3]
      """;

  private final List<Entry> entries = new ArrayList<>();

  private static Behavior<Void> guardian() {
    return Behaviors.setup(
        context -> {
          Membership.get(context.getSystem());
          return Behaviors.empty();
        });
  }

  private double rate(Predicate<Entry> which) {
    return entries.stream().filter(which).count() / (double) (NODES * SECONDS);
  }

  /** Messages between nodes, by a regular expression that occurs in the name of their class. */
  private double messages(String type) {
    return rate(it -> it.kind().equals("arrived") && it.what().matches(".*(" + type + ").*"));
  }

  /** Timers of typed actors, by a regular expression that occurs in the actor's path. */
  private double timers(String path) {
    return rate(
        it ->
            it.kind().equals("message")
                && it.what().endsWith("$TimerMsg")
                && it.subject().matches(".*(" + path + ").*"));
  }

  @SimulationTest(seeds = 2)
  void idleNodesSendFewMessagesAndSetFewTimers(long seed) {
    var nodes = Simulation.seeded(seed).config(SETTINGS).nodes(NODES, node -> guardian());
    try (var sim = nodes.start()) {
      sim.eventually(ofSeconds(60), "a cluster", sim.cluster()::isWhole).runFor(ofSeconds(20));
      sim.trace().listen(entries::add);
      sim.runFor(ofSeconds(SECONDS));

      assertThat(timers("troupe-heartbeat")).as("the count sees timers").isPositive();
      var bounds = new SoftAssertions();
      bounds.assertThat(timers("leases")).as("timers of lease holders").isZero();
      bounds.assertThat(timers("formation")).as("timers of formation").isLessThan(1.1);
      bounds.assertThat(messages("Log\\$(Get)?Status")).as("polls of members").isLessThan(0.4);
      bounds.assertThat(messages("Letter|SharedHeartbeats")).as("Raft").isBetween(1.0, 7.5);
      bounds.assertThat(messages("") - messages("\\.gossip\\.")).as("messages").isLessThan(23);
      double allTimers = rate(it -> it.kind().equals("timer"));
      bounds.assertThat(allTimers - timers("gossip")).as("timers").isLessThan(52);
      bounds.assertAll();
    }
  }
}
