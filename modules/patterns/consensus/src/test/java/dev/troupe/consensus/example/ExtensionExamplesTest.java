package dev.troupe.consensus.example;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.example.Seats.Book;
import dev.troupe.consensus.example.Seats.Flight;
import dev.troupe.consensus.example.Seats.Free;
import dev.troupe.consensus.extension.Consensus;
import dev.troupe.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;

/** Runs the manual's examples of the extension on three simulated nodes. */
class ExtensionExamplesTest {

  private final Set<Long> tokens = new TreeSet<>();
  private final List<CompletableFuture<Integer>> bookings = new ArrayList<>();
  private final List<CompletableFuture<Integer>> charters = new ArrayList<>();

  void startMailing(ActorSystem<?> system) {
    Consensus.get(system).runOnLeader("mailing", lease -> mailer(lease.token()));
  }

  Behavior<String> mailer(long token) {
    return Behaviors.withTimers(
        timers -> {
          timers.startTimerWithFixedDelay("tick", Duration.ofSeconds(1));
          return Behaviors.receiveMessage(
              tick -> {
                sendDueMails(token); // The receiver must reject tokens below the highest seen.
                return Behaviors.same();
              });
        });
  }

  private void sendDueMails(long token) {
    tokens.add(token);
  }

  private Behavior<Void> start(ActorSystem<?> system) {
    startMailing(system);
    bookings.add(Seats.bookTwo(system).toCompletableFuture());
    var charter =
        Consensus.get(system).stateMachine("charter", new Flight(100), Book.class, Free.class);
    charters.add(
        Seats.bookAll(charter, Collections.nCopies(10, new Book(1)))
            .thenCompose(booked -> Seats.bookOne(charter, "the same on every node"))
            .toCompletableFuture());
    return Behaviors.empty();
  }

  @Test
  void oneNodeMailsAndEachSeatIsBookedOnce() {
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
      // Ten bookings from each node, and one for the shared id.
      assertThat(charters.stream().map(it -> it.getNow(-1)).sorted().toList()).startsWith(69);
    }
  }
}
