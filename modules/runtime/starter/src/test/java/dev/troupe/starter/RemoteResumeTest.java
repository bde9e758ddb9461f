package dev.troupe.starter;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.extension.RetryPolicy;
import dev.troupe.simulation.Simulation;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.Sagas;
import java.io.IOException;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A web node without the flow resumes a saga whose payment may have succeeded a day ago. */
@Tag("slow")
class RemoteResumeTest {

  private static Behavior<Void> worker(boolean hasReversal) {
    return Behaviors.setup(
        context -> {
          var flow = new SagaFlow<>("order", 1, String.class);
          var reserve = flow.step("reserve", _ -> {});
          var _ = hasReversal ? reserve.reversedBy((_, _) -> {}) : reserve.leavingNothing();
          flow.step("pay", _ -> pay())
              .retried(RetryPolicy.DEFAULT.withMaxAttempts(2), ofSeconds(5))
              .asPivot();
          Transactions.get(context.getSystem()).sagas(flow);
          return Behaviors.empty();
        });
  }

  private static void pay() throws IOException {
    throw new IOException("connection reset");
  }

  private static Sagas<String> orders(ActorSystem<?> system) {
    return Transactions.get(system).remoteSagas("order", 1, String.class);
  }

  @ParameterizedTest
  @CsvSource({"true, --confirm", "false, resumed 1"})
  void onlyAFlowWithReversalsNeedsAConfirmation(boolean hasReversal, String expected) {
    String settings =
        """
        include required(classpath("troupe.conf"))
        troupe.voters = [n1, n2, n3]
        """;
    try (var sim =
        Simulation.seeded(1).config(settings).nodes(3, _ -> worker(hasReversal)).start()) {
      sim.addNode("web", _ -> Behaviors.empty(), "");
      Calls.awaitCleanStatus(sim);
      Calls.await(sim, "web", it -> orders(it).start("o1", "anvil"));
      sim.runFor(ofSeconds(20));
      sim.nodes().forEach(it -> it.clocks().jump(ofHours(30)));
      sim.runFor(ofSeconds(20));

      String outcome =
          Calls.await(
              sim,
              "web",
              it ->
                  orders(it)
                      .deadLetterQueue()
                      .retryAll()
                      .handle(
                          (count, failure) -> failure == null ? "resumed " + count : "" + failure));

      assertThat(outcome).contains(expected);
    }
  }
}
