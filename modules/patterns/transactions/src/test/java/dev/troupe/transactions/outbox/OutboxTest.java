package dev.troupe.transactions.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import dev.troupe.core.settings.SettingsException;
import dev.troupe.resilience.retry.RetryAfter;
import dev.troupe.simulation.junit.SimulationTest;
import dev.troupe.transactions.outbox.Outbox.DeadLetter;
import dev.troupe.transactions.outbox.Outbox.Status;
import dev.troupe.transactions.outbox.Receipt.Refused;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An outbox with failing receivers and payload functions, and its dead letters. */
class OutboxTest {

  private static Status status(Books books) {
    return books.await(() -> books.outbox.status());
  }

  /** Makes the sink refuse one entry of a book every time. */
  private static void refuse(Books books, String key, String entry) {
    books.sink =
        world ->
            (message, deadline) ->
                message.key().equals(key) && message.payload().equals(entry)
                    ? CompletableFuture.completedStage(new Refused("no " + entry))
                    : world.send(message, deadline);
  }

  @Test
  void deadLetterBlocksItsKeyUntilRedrivenOrDropped() {
    try (var books = new Books(1, "troupe.outbox.progress-interval = 1ms", event -> {})) {
      refuse(books, "book|ada", "2");
      books.fill("ada", 4);
      books.fill("bob", 30);
      books.sim.runFor(Duration.ofSeconds(5));
      assertThat(books.delivered().get("book|ada")).containsExactly("1");
      assertThat(books.delivered().get("book|bob")).hasSize(30);

      books.sim.node("shop").crash();
      books.sim.node("shop").restart();
      books.sim.runFor(Duration.ofSeconds(1));
      books.fill("ada", 6);
      books.sim.runFor(Duration.ofSeconds(5));
      DeadLetter letter = books.await(() -> books.outbox.deadLetters()).getFirst();
      assertThat(letter.message().id()).hasToString("book|ada/2");
      assertThat(letter.why()).isEqualTo("no 2");
      assertThat(letter.behind()).isEqualTo(4);
      assertThat(status(books).deadLetters()).isEqualTo(1);
      assertThat(books.await(() -> books.outbox.retry("book|bob"))).isFalse();

      assertThat(books.await(() -> books.outbox.retry("book|ada"))).isTrue();
      books.sim.runFor(Duration.ofSeconds(5));
      assertThat(books.delivered().get("book|ada")).as("refused again").containsExactly("1");
      refuse(books, "book|ada", "5");
      assertThat(books.await(() -> books.outbox.retry("book|ada"))).isTrue();
      books.sim.runFor(Duration.ofSeconds(5));
      assertThat(books.delivered().get("book|ada")).containsExactly("1", "2", "3", "4");
      assertThat(books.await(() -> books.outbox.drop("book|ada", "out of stock"))).isTrue();
      books.fill("ada", 7);
      books.sim.runFor(Duration.ofSeconds(5));
      assertThat(books.delivered().get("book|ada")).containsExactly("1", "2", "3", "4", "6", "7");
      assertThat(status(books)).isEqualTo(new Status(36, 0, 0, Duration.ZERO, 0, Optional.empty()));
    }
  }

  @Test
  void messageThatHasOutlivedItsKeysNeedsAConfirmation() {
    try (var books = new Books(1, "troupe.idempotency-ttl = 4s", event -> {})) {
      refuse(books, "book|ada", "1");
      books.fill("ada", 1);
      books.sim.runFor(Duration.ofSeconds(5));
      books.sink = world -> world;

      String one = books.await(() -> books.outbox.retry("book|ada").handle((it, e) -> "" + e));
      String all = books.await(() -> books.outbox.retryAll().handle((it, e) -> "" + e));
      assertThat(one).contains("book|ada/1", "could take effect again");
      assertThat(all).contains("could take effect again");
      assertThat(books.await(() -> books.outbox.deadLetterQueue().confirmed().retryAll())).isOne();
      books.check(new TreeMap<>(Map.of("ada", 1)));
    }
  }

  @Test
  void failedMessageIsRetriedAndBlocksItsKey() {
    try (var books = new Books(2, "troupe.outbox.max-attempts = 8", event -> {})) {
      var tries = new ArrayList<String>();
      books.sink =
          world ->
              (message, deadline) -> {
                if (message.key().equals("book|ada")) {
                  tries.add(message.payload());
                  if (tries.size() < 6) {
                    throw new IllegalStateException("not now");
                  }
                }
                return world.send(message, deadline);
              };
      books.fill("ada", 3);
      books.fill("bob", 3);
      books.sim.eventually(Duration.ofSeconds(5), "three tries", () -> tries.size() == 3);
      Status status = status(books);
      assertThat(status.waiting()).isEqualTo(3);
      assertThat(status.lag()).isBetween(Duration.ofMillis(100), Duration.ofSeconds(5));
      books.check(new TreeMap<>(Map.of("ada", 3, "bob", 3)));
      assertThat(tries).containsExactly("1", "1", "1", "1", "1", "1", "2", "3");

      books.sink =
          world -> (message, deadline) -> CompletableFuture.failedStage(new Exception("never"));
      books.fill("eve", 1);
      books.sim.runFor(Duration.ofSeconds(30));
      DeadLetter letter = books.await(() -> books.outbox.deadLetters()).getFirst();
      assertThat(letter.attempts()).isEqualTo(8);
      assertThat(letter.why()).contains("never");
    }
  }

  @Test
  void messagesBeyondMaxWaitingStayInTheJournalAndOtherKeysContinue() {
    try (var books = new Books(8, "troupe.outbox.max-waiting = 3", event -> {})) {
      refuse(books, "book|ada", "1");
      books.fill("ada", 3);
      books.sim.runFor(Duration.ofSeconds(5));

      books.fill("bob", 20);
      books.fill("ada", 20);
      books.sim.runFor(Duration.ofSeconds(5));
      books.check(new TreeMap<>(Map.of("bob", 20)));
      books.sim.node("shop").crash();
      books.sim.node("shop").restart();
      books.sim.runFor(Duration.ofSeconds(15));
      assertThat(books.await(() -> books.outbox.deadLetters()).getFirst().behind()).isEqualTo(19);
      books.sink = world -> world;
      assertThat(books.await(() -> books.outbox.retry("book|ada"))).isTrue();
      books.check(new TreeMap<>(Map.of("ada", 20, "bob", 20)));
    }
  }

  @Test
  void readingStopsWhileEveryKeyFailsAndTheLagIncludesUnreadEvents() {
    try (var books = new Books(8, "troupe.outbox.max-waiting = 2", event -> {})) {
      books.sink =
          world -> (message, deadline) -> CompletableFuture.completedStage(new Refused("401"));
      books.fill("ada", 1);
      books.fill("bob", 1);
      books.sim.runFor(Duration.ofSeconds(5));
      books.fill("eve", 20);
      books.sim.runFor(Duration.ofSeconds(30));
      assertThat(status(books).problem().orElseThrow()).contains("max-waiting");
      assertThat(status(books).lag()).isGreaterThan(Duration.ofSeconds(25));
      books.sink = world -> world;
      books.await(() -> books.outbox.retryAll());
      books.check(new TreeMap<>(Map.of("ada", 1, "bob", 1, "eve", 20)));
    }
  }

  @Tag("slow")
  @SimulationTest(seeds = 5)
  void overflowKeepsEveryMessageInOrderThroughFailuresAndCrashes(long seed) {
    var random = new Random(seed);
    try (var books = new Books(seed, "troupe.outbox.max-waiting = 5", event -> {})) {
      books.sink =
          world ->
              (message, deadline) ->
                  switch (random.nextInt(12)) {
                    case 0 -> CompletableFuture.completedStage(new Refused("no"));
                    case 1, 2 -> throw new IllegalStateException("not now");
                    default -> world.send(message, deadline);
                  };
      for (int i = 1; i <= 20; i++) {
        for (String name : Books.NAMES) {
          books.fill(name, 3 * i);
        }
        books.sim.runFor(Duration.ofMillis(random.nextInt(1_500)));
        books
            .sim
            .node("shop")
            .call(
                "redrive",
                system -> books.outbox.retry("book|" + Books.NAMES.get(random.nextInt(3))));
        if (random.nextInt(6) == 0) {
          books.sim.node("shop").crash();
          books.sim.node("shop").restart();
        }
      }
      books.sink = world -> world;
      books.sim.runFor(Duration.ofSeconds(2));
      books.await(() -> books.outbox.retryAll());
      books.check(new TreeMap<>(Map.of("ada", 60, "bob", 60, "eve", 60)));
    }
  }

  /** A refusal that arrives after the call was abandoned is ignored. */
  @Test
  void abandonedCallCountsAsAFailure() {
    try (var books = new Books(3, "troupe.calls.abandon-after = 1s", event -> {})) {
      var silent = new ArrayList<CompletableFuture<Receipt>>();
      books.sink =
          world ->
              (message, deadline) -> {
                if (silent.isEmpty()) {
                  silent.add(new CompletableFuture<>());
                  return silent.getFirst();
                }
                silent.getFirst().complete(new Refused("too late"));
                return world.send(message, deadline);
              };
      books.fill("ada", 3);
      books.check(new TreeMap<>(Map.of("ada", 3)));
    }
  }

  /** Unsent events are retained although their actors delete them; untagged events are not. */
  @Tag("slow")
  @Test
  void journalRetainsOnlyUnsentEvents() {
    String small =
        "troupe.journal { segment-size = 4KiB, checkpoint-interval = 4KiB, consumer-lag = %s }";
    var reported = new ArrayList<String>();
    try (var books = new Books(4, small.formatted("1MiB"), event -> reported.add(event.what()))) {
      books.sim.node("world").crash();
      Books.NAMES.forEach(name -> books.fill(name, 60));
      books.sim.runFor(Duration.ofSeconds(30));
      books.sim.node("world").restart();
      books.check(new TreeMap<>(Map.of("ada", 60, "bob", 60, "eve", 60)));
    }
    try (var books = new Books(5, small.formatted("16KiB"), event -> reported.add(event.what()))) {
      books.fill("ada", 1);
      for (int i = 1; i <= 20; i++) {
        books.fill(Books.UNTAGGED, 20 * i);
        books.sim.runFor(Duration.ofSeconds(11));
      }
      assertThat(reported).doesNotContain("outbox-cut-off");
      books.sim.node("world").crash();
      books.fill("ada", 200);
      books.sim.runFor(Duration.ofSeconds(60));
      books.sim.node("world").restart();
      books.sim.runFor(Duration.ofSeconds(60));
      assertThat(reported).contains("outbox-cut-off");
      assertThat(books.delivered().get("book|ada")).as("it continues").contains("200");
    }
  }

  @Test
  void eventWithAFailingPayloadIsNotSkipped() {
    try (var books = new Books(6, "", event -> {})) {
      books.failingEntry = 3;
      books.fill("ada", 5);
      books.sim.runFor(Duration.ofSeconds(10));
      assertThat(books.delivered().get("book|ada")).containsExactly("1", "2");
      assertThat(status(books).problem().orElseThrow()).contains("3 cannot be mapped");
      books.failingEntry = 0;
      books.check(new TreeMap<>(Map.of("ada", 5)));
      assertThat(status(books).problem()).isEmpty();
    }
  }

  @Test
  void failingPayloadBlocksOnlyItsKeyAndCanBeRedrivenAfterItsEventWasDeleted() {
    try (var books = new Books(9, "", event -> {})) {
      books.failingEntry = 3;
      books.fill("ada", 20);
      books.sim.runFor(Duration.ofSeconds(1));
      books.fill("bob", 2);
      books.fill("eve", 4);
      books.sim.runFor(Duration.ofMinutes(1));
      assertThat(books.delivered().get("book|bob")).containsExactly("1", "2");
      books.fill("ada", 40); // enough writes for a snapshot of the outbox
      books.sim.runFor(Duration.ofSeconds(5));
      books.sim.node("shop").crash();
      books.sim.node("shop").restart();
      books.sim.runFor(Duration.ofSeconds(1));
      assertThat(books.await(() -> books.outbox.deadLetters()))
          .hasSize(2)
          .allSatisfy(letter -> assertThat(letter.why()).contains("3 cannot be mapped"));

      books.failingEntry = 0;
      assertThat(books.await(() -> books.outbox.retryAll())).isEqualTo(2);
      books.check(new TreeMap<>(Map.of("ada", 40, "bob", 2, "eve", 4)));
      assertThat(books.await(() -> books.outbox.retryAll())).isZero();
    }
  }

  @Test
  void refusalWithAnUnpairedSurrogateBlocksOnlyItsKey() {
    try (var books = new Books(10, "", event -> {})) {
      books.sink =
          world ->
              (message, deadline) ->
                  message.key().equals("book|ada")
                      ? CompletableFuture.completedStage(new Refused("no \ud83c"))
                      : world.send(message, deadline);
      books.fill("ada", 1);
      books.fill("bob", 2);
      books.check(new TreeMap<>(Map.of("bob", 2)));
      assertThat(books.await(() -> books.outbox.deadLetters()).getFirst().why()).isEqualTo("no ?");
    }
  }

  @Test
  void topicAcceptsTheEventsOfASenderThatLostItsJournal() {
    try (var books = new Books(11, "", event -> {})) {
      books.fill("ada", 3);
      books.check(new TreeMap<>(Map.of("ada", 3)));
      books.sim.node("shop").crash();
      books.sim.node("shop").disk().replace();
      books.entries.clear();
      books.sim.node("shop").restart();
      books.fill("ada", 2);
      books.sim.runFor(Duration.ofSeconds(5));
      assertThat(books.delivered().get("book|ada")).containsExactly("1", "2", "3", "1", "2");
    }
  }

  private static final class Busy extends RuntimeException implements RetryAfter {
    @Override
    public Duration retryAfter() {
      return Duration.ofSeconds(30);
    }
  }

  @Test
  void nextAttemptWaitsAsLongAsTheReceiverAsked() {
    try (var books = new Books(12, "", event -> {})) {
      var attempts = new ArrayList<Message>();
      books.sink =
          world ->
              (message, deadline) -> {
                attempts.add(message);
                return CompletableFuture.failedStage(new Busy());
              };
      books.fill("ada", 1);
      books.sim.runFor(Duration.ofSeconds(45));
      assertThat(attempts).hasSize(2);
    }
  }

  @Test
  void aFullDiskOnlyDelaysIt() {
    var acknowledged = new ArrayList<String>();
    try (var books =
        new Books(
            7,
            "troupe.journal.reserve = 1MiB",
            event -> {
              if (event.what().equals("test-acknowledged")) {
                acknowledged.add(event.text("message"));
              }
            })) {
      books.fill("ada", 5);
      books.sim.node("world").crash();
      books.sim.runFor(Duration.ofSeconds(2));
      books.sim.node("shop").disk().full(true);
      books.sim.node("world").restart();
      books.sim.runFor(Duration.ofSeconds(10));
      books.sim.node("shop").disk().full(false);
      books.fill("ada", 9);
      books.check(new TreeMap<>(Map.of("ada", 9)));
      assertThat(acknowledged).as("the restarted actor adopts the successes").hasSize(9);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "read-journal = none, read-journal",
    "max-in-flight = 0, max-in-flight",
    "max-waiting = 0, max-waiting",
    "timeout = 0s, timeout",
    "max-attempts = 0, max-attempts",
    "exponential-max-wait-duration = 1ms, exponential-max-wait-duration",
    "progress-interval = 0s, progress-interval",
    "snapshot-every = 1, snapshot-every"
  })
  void impossibleSettingIsNamed(String setting, String key) {
    var config =
        ConfigFactory.parseString("troupe.outbox." + setting).withFallback(ConfigFactory.load());
    assertThatThrownBy(() -> OutboxSettings.from(config))
        .isInstanceOf(SettingsException.class)
        .hasMessageStartingWith("troupe.outbox." + key + " = ");
  }
}
