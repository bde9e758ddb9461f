package dev.troupe.starter;

import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.simulation.Simulation;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.typedsaga.SagaFlow;
import java.util.List;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.typed.ClusterSingleton;
import org.apache.pekko.cluster.typed.SingletonActor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Under a failover profile, only a lease stops a singleton on the smaller side of a partition. */
@Tag("slow")
class UnleasedSingletonTest {
  private static final String PROFILE =
      "include required(classpath(\"troupe-failover-slow.conf\"))\n";

  private static Behavior<Void> application() {
    return Behaviors.setup(
        context -> {
          var flow = new SagaFlow<>("order", 1, String.class);
          flow.step("ship", _ -> {}).asPivot();
          Transactions.get(context.getSystem()).sagas(flow);
          ClusterSingleton.get(context.getSystem())
              .init(SingletonActor.of(Behaviors.<String>empty(), "biller"));
          return Behaviors.empty();
        });
  }

  private static List<String> warnings(String settings) {
    String base =
        """
        include required(classpath("troupe.conf"))
        troupe.voters = [n1, n2, n3]
        """;
    try (var sim =
        Simulation.seeded(1).config(base + settings).nodes(3, _ -> application()).start()) {
      return sim.runFor(ofMinutes(3)).log().stream()
          .filter(it -> it.contains("can run on both sides of a partition"))
          .toList();
    }
  }

  @Test
  void eachNodeWarnsOnceOfTheApplicationsSingleton() {
    assertThat(warnings(PROFILE))
        .hasSize(3)
        .allMatch(it -> it.contains("WARN") && it.contains("biller"));
  }

  @Test
  void singletonWithALeaseOrWithoutAProfileIsNotReported() {
    assertThat(warnings(PROFILE + "pekko.cluster.singleton.use-lease = troupe.lease")).isEmpty();
    assertThat(warnings("")).isEmpty();
  }
}
