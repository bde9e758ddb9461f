package dev.troupe.starter;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.extension.Consensus;
import dev.troupe.simulation.Simulation;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Counts the messages between the three idle nodes of an application with {@code troupe.conf}. */
@Tag("slow")
@Tag("sweep")
class IdleCostTest {
  private static final String SETTINGS =
      """
      include required(classpath("troupe.conf"))
      troupe.voters = [n1, n2, n3]
      troupe.cluster-journal.nodes = [n1, n2, n3]
      """;

  record Count(int value) {}

  private int runningJobs;

  /** Every second group is a leader job, and the others are state machines. */
  private void startGroups(ActorSystem<?> system, int count) {
    for (int i = 0; i < count; i++) {
      if (i % 2 == 0) {
        Consensus.get(system).stateMachine("machine-" + i, new Count(0));
      } else {
        Consensus.get(system)
            .runOnLeader(
                "job-" + i,
                lease -> {
                  runningJobs++;
                  return Behaviors.empty();
                });
      }
    }
  }

  private int idleMessagesWith(int groups, Simulation sim) {
    sim.nodes().forEach(node -> node.call("start groups", system -> startGroups(system, groups)));
    sim.runFor(ofSeconds(8));
    var messages = new AtomicInteger();
    sim.trace().listen(it -> messages.addAndGet(it.kind().equals("arrived") ? 1 : 0));
    sim.runFor(ofSeconds(2));
    return messages.get();
  }

  @Test
  void hundredGroupsSendAtMostTwiceAsManyMessagesAsOne() {
    var nodes = Simulation.seeded(1).config(SETTINGS).nodes(3, node -> Behaviors.empty());
    try (var sim = nodes.start()) {
      sim.eventually(ofSeconds(60), "the cluster forms", sim.cluster()::isWhole);
      int one = idleMessagesWith(1, sim);
      assertThat(idleMessagesWith(100, sim)).isLessThanOrEqualTo(2 * one);
      assertThat(runningJobs).isEqualTo(50);
    }
  }
}
