package dev.troupe.transactions.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.simulation.SimulatedNode;
import dev.troupe.transactions.outbox.Books.Entry;
import dev.troupe.transactions.outbox.Outbox.DeadLetter;
import dev.troupe.transactions.outbox.OutboxState.Advanced;
import dev.troupe.transactions.outbox.Receipt.Refused;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.persistence.journal.EventSeq;
import org.apache.pekko.persistence.journal.ReadEventAdapter;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Where an outbox resumes after a restart. */
class OutboxOffsetTest {

  /** Splits entry n into the entries -n and n. */
  public static final class Splitter implements ReadEventAdapter {
    @Override
    public EventSeq fromJournal(Object event, String manifest) {
      return EventSeq.create(new Entry(-((Entry) event).number()), event);
    }
  }

  private static final String SPLIT =
      """
      troupe.journal.event-adapters.split = "%s"
      troupe.journal.event-adapter-bindings { "%s" = split }
      """
          .formatted(Splitter.class.getName(), Entry.class.getName());

  private static void restart(Books books) {
    books.sim.runFor(Duration.ofSeconds(2));
    books.sim.node("shop").crash();
    books.sim.node("shop").restart();
    books.sim.runFor(Duration.ofSeconds(2));
  }

  @Test
  void everyPartOfASplitEventIsDeliveredOnceAndInOrderAcrossARestart() {
    try (var books = new Books(1, SPLIT, event -> {})) {
      books.sink =
          topic ->
              (message, deadline) ->
                  message.payload().equals("2")
                      ? new CompletableFuture<>()
                      : topic.send(message, deadline);
      books.fill("ada", 2);
      restart(books);
      books.sink = topic -> topic;
      books.fill("ada", 3);
      restart(books);

      assertThat(books.delivered().get("book|ada"))
          .containsExactly("-1", "1", "-2", "2", "-3", "3");
    }
  }

  @Test
  void restartsDoNotResendOrRequeueSettledMessagesAfterTheOffset() {
    try (var books = new Books(2, "", event -> {})) {
      var sent = new ArrayList<String>();
      books.sink =
          topic ->
              (message, deadline) ->
                  switch (message.key()) {
                    case "book|ada" -> new CompletableFuture<>();
                    case "book|bob" -> CompletableFuture.completedStage(new Refused("no"));
                    default -> {
                      sent.add(message.payload());
                      yield topic.send(message, deadline);
                    }
                  };
      books.fill("ada", 1);
      books.sim.runFor(Duration.ofSeconds(1));
      books.fill("bob", 1);
      for (int entries = 1; entries <= 3; entries++) {
        books.fill("eve", entries);
        restart(books);
      }

      assertThat(books.await(() -> books.outbox.deadLetters()))
          .extracting(DeadLetter::behind)
          .containsExactly(0);
      assertThat(sent).containsExactly("1", "2", "3");
    }
  }

  /** Appends an event to the outbox's own. */
  private static final class Forger extends EventSourcedBehavior<Advanced, Object, String> {
    Forger() {
      super(PersistenceId.of("outbox", "shop"));
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public CommandHandler<Advanced, Object, String> commandHandler() {
      return (state, event) -> Effect().persist(event);
    }

    @Override
    public EventHandler<String, Object> eventHandler() {
      return (state, event) -> state;
    }
  }

  private static void storeOffsetOfFirstRelease(Books books, String offset) {
    var event = new Advanced(offset, 0, List.of(), Optional.empty());
    books
        .sim
        .runFor(Duration.ofSeconds(1))
        .node("shop")
        .call(
            "forge",
            system -> system.systemActorOf(new Forger(), "forger", Props.empty()).tell(event));
  }

  @Test
  void onlyAMessageThatAnEarlierReleaseMayHaveSentNeedsAConfirmationAfter48Hours() {
    try (var books = new Books(5, "", event -> {})) {
      books.sink =
          topic ->
              (message, deadline) -> CompletableFuture.completedStage(new Receipt.Refused("no"));
      books.fill("ada", 1);
      storeOffsetOfFirstRelease(books, "");
      restart(books);
      for (int entries = 1; entries <= 12; entries++) { // enough for a snapshot
        books.fill("bob", entries);
        books.sim.runFor(Duration.ofSeconds(1));
      }
      books.sim.nodes().forEach(SimulatedNode::crash);
      books.sim.runFor(Duration.ofHours(64)).nodes().forEach(SimulatedNode::restart);
      books.sim.runFor(Duration.ofSeconds(5));

      String one = books.await(() -> books.outbox.retry("book|ada").handle((it, e) -> "" + e));
      String all = books.await(() -> books.outbox.retryAll().handle((it, e) -> "" + e));
      assertThat(List.of(one, all)).allMatch(it -> it.contains("keys last 48 hours"));
      assertThat(books.await(() -> books.outbox.retry("book|bob"))).isTrue();
    }
  }

  @Test
  void onlyEventsFromBeforeAnUpgradeAreSentInTheFormerWayAcrossRestarts() {
    try (var books = new Books(5, "", event -> {})) {
      var sent = new TreeSet<String>();
      Function<String, Sink> unresponsive =
          way ->
              (message, deadline) -> {
                sent.add(message.key() + " " + way);
                return new CompletableFuture<>();
              };
      books.sink = topic -> (message, deadline) -> new CompletableFuture<>();
      books.fill("ada", 1);
      storeOffsetOfFirstRelease(books, "");
      books.directSink =
          Optional.of(
              new UpgradeAwareSink(unresponsive.apply("current"), unresponsive.apply("former")));
      restart(books);
      books.fill("bob", 1);
      restart(books);

      assertThat(sent).containsExactly("book|ada former", "book|bob current");
    }
  }

  @Test
  void deadLetterOfALaterPartBlocksItsBookAndIsRedrivenByItsOwnKey() {
    try (var books = new Books(6, SPLIT, event -> {})) {
      books.sink =
          topic ->
              (message, deadline) ->
                  message.payload().equals("1")
                      ? CompletableFuture.completedStage(new Refused("no"))
                      : topic.send(message, deadline);
      books.fill("ada", 2);
      restart(books);
      assertThat(books.delivered().get("book|ada")).containsExactly("-1");
      Message dead = books.await(() -> books.outbox.deadLetters()).getFirst().message();
      assertThat(dead.key()).isEqualTo("book|ada#part-1");

      books.sink = topic -> topic;
      assertThat(books.await(() -> books.outbox.retry(dead.key()))).isTrue();
      books.sim.runFor(Duration.ofSeconds(2));

      assertThat(books.delivered().get("book|ada")).containsExactly("-1", "1", "-2", "2");
    }
  }

  /** Fails the first time that it reads entry 12. */
  public static final class FailsOnce implements ReadEventAdapter {
    private boolean hasFailed;

    @Override
    public EventSeq fromJournal(Object event, String manifest) {
      if (((Entry) event).number() == 12 && !hasFailed) {
        hasFailed = true;
        throw new IllegalStateException("a transient failure");
      }
      return EventSeq.single(event);
    }
  }

  @Test
  @Tag("slow")
  void readFailureDoesNotLetTheJournalDiscardUnsentEvents() {
    String config =
        SPLIT.replace(Splitter.class.getName(), FailsOnce.class.getName())
            + "troupe.journal { segment-size = 4KiB, checkpoint-interval = 4KiB }";
    try (var books = new Books(7, config, event -> {})) {
      books.sink = topic -> (message, deadline) -> new CompletableFuture<>();
      for (int entries : List.of(11, 12, 100)) {
        books.fill("ada", entries);
        books.sim.runFor(Duration.ofSeconds(3));
      }
      books.fill(Books.UNTAGGED, 200);
      books.sim.runFor(Duration.ofSeconds(3));
      assertThat(books.sim.timesReached("outbox-reads-nothing")).isPositive();
      books.sim.node("shop").kill();
      books.sink = topic -> topic;
      books.sim.node("shop").restart();

      books.check(new TreeMap<>(Map.of("ada", 100)));
    }
  }

  @Test
  void resetReplacesAnOffsetThatTheJournalRejects() {
    try (var books = new Books(3, "", event -> {})) {
      books.fill("ada", 2);
      books.check(new TreeMap<>(Map.of("ada", 2)));
      storeOffsetOfFirstRelease(books, "123456789");
      restart(books);
      books.fill("ada", 3);
      books.sim.runFor(Duration.ofSeconds(2));
      assertThat(books.await(() -> books.outbox.status()).problem().orElseThrow())
          .contains("123456789", "resetOffset");

      books.await(() -> books.outbox.resetOffset());
      books.check(new TreeMap<>(Map.of("ada", 3)));
      restart(books);
      books.fill("ada", 4);

      books.check(new TreeMap<>(Map.of("ada", 4)));
      assertThat(books.await(() -> books.outbox.status()).problem()).isEmpty();
    }
  }

  @Test
  void resetKeepsDeadLettersAndNeverSendsAPlaceholder() {
    try (var books = new Books(4, "troupe.outbox.max-attempts = 2", event -> {})) {
      var sent = new ArrayList<String>();
      books.sink =
          topic ->
              (message, deadline) -> {
                sent.add(message.payload());
                return topic.send(message, deadline);
              };
      books.failingEntry = 1;
      books.fill("ada", 2);
      books.sim.runFor(Duration.ofSeconds(2));

      books.await(() -> books.outbox.resetOffset());
      books.sim.runFor(Duration.ofSeconds(2));
      books.failingEntry = 0;
      books.await(() -> books.outbox.retryAll());
      books.sim.runFor(Duration.ofSeconds(2));

      assertThat(sent).containsExactly("1", "2", "1", "2");
    }
  }
}
