package dev.troupe.starter;

import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.clusterjournal.JournalAdmin;
import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.simulation.Simulation;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the journal's status says about a value that may not have come back as it was given. */
@Tag("slow")
class ValueWarningsStatusTest {
  record OldWallet(Long cents) {}

  record Wallet(Long balance) {}

  @Test
  void renamedNumberIsALastingNoticeOnEveryNodeButNoProblem() {
    try (var sim =
        Simulation.seeded(1)
            .config("include required(classpath(\"troupe.conf\"))\ntroupe.voters = [n1, n2, n3]")
            .nodes(
                3,
                node ->
                    Behaviors.setup(
                        context -> {
                          CoordinationService.get(context.getSystem());
                          return Behaviors.empty();
                        }))
            .start()) {
      Calls.awaitCleanStatus(sim);
      Calls.await(
          sim,
          "n1",
          it -> CoordinationService.get(it).keys(OldWallet.class).put("w", new OldWallet(500L)));

      Calls.await(sim, "n2", it -> CoordinationService.get(it).keys(Wallet.class).get("w"));
      sim.runFor(ofMinutes(1));

      var notices = Calls.await(sim, "n1", it -> JournalAdmin.get(it).notices());
      assertThat(notices).singleElement().asString().contains("n2", "Wallet.balance", "'cents'");
      assertThat(Calls.await(sim, "n1", it -> JournalAdmin.get(it).status()).problems()).isEmpty();
    }
  }
}
