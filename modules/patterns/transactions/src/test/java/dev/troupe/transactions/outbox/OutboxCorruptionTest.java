package dev.troupe.transactions.outbox;

import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.completedStage;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.simulation.junit.SimulationTest;
import dev.troupe.transactions.outbox.Receipt.Refused;
import java.io.IOException;

/** An outbox cannot skip a corrupt event, so its status must report it. */
class OutboxCorruptionTest {

  @SimulationTest(seeds = 1)
  void statusReportsACorruptEventThatWasNeverRead(long seed) throws IOException {
    try (var books = new Books(seed, "", event -> {})) {
      books.sim.runFor(ofSeconds(1));
      books.fill("ada", 1);

      JournalDamage.corruptNextEvent(books.sim, books.sim.node("shop"));
      books.sim.runFor(ofSeconds(10));

      assertThat(problem(books)).contains("is corrupt");
    }
  }

  @SimulationTest(seeds = 1)
  void statusReportsACorruptEventInTheOverflowOfAKey(long seed) throws IOException {
    try (var books = new Books(seed, "troupe.outbox.max-waiting = 2", event -> {})) {
      books.sink = world -> (message, deadline) -> completedStage(new Refused("closed"));
      books.fill("ada", 20);
      books.sim.runFor(ofSeconds(15));
      assertThat(books.await(() -> books.outbox.deadLetters()).getFirst().behind())
          .as("messages that the main stream has passed")
          .isEqualTo(19);

      JournalDamage.corruptStoredEvents(books.sim.node("shop"));
      books.sink = world -> world;
      books.await(() -> books.outbox.retryAll());
      books.sim.runFor(ofSeconds(10));

      assertThat(problem(books))
          .as("the status while the overflow is unreadable")
          .contains("is corrupt");
    }
  }

  private static String problem(Books books) {
    return books.await(() -> books.outbox.status()).problem().orElse("no problem");
  }
}
