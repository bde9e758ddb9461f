package dev.troupe.consensus.example;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.extension.Consensus;
import dev.troupe.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;

/** Runs the manual's examples of the extension on three simulated nodes. */
class ExtensionExamplesTest {

  private final List<Long> tokens = new ArrayList<>();
  private final List<CompletableFuture<Integer>> bookings = new ArrayList<>();

  private Behavior<Void> mailer(long token) {
    tokens.add(token);
    return Behaviors.empty();
  }

  private Behavior<Void> start(ActorSystem<?> system) {
    Consensus.get(system).runOnLeader("mailing", lease -> mailer(lease.token()));
    bookings.add(Seats.bookTwo(system).toCompletableFuture());
    return Behaviors.empty();
  }

  @Test
  void oneNodeMailsAndTheThirdBookingIsRejected() {
    try (var sim =
        Simulation.seeded(1)
            .config("troupe.voters = [n1, n2, n3]")
            .nodes(3, node -> Behaviors.<Void>setup(context -> start(context.getSystem())))
            .start()) {
      sim.runFor(Duration.ofSeconds(5));
      assertThat(tokens).hasSize(1);
      assertThat(
              bookings.stream()
                  .map(
                      it ->
                          it.handle((free, e) -> e == null ? "ok" : e.getCause().getMessage())
                              .getNow("")))
          .containsExactlyInAnyOrder("ok", "ok", "only 1 seats are free");
    }
  }
}
