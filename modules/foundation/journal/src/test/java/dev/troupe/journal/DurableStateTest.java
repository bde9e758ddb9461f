package dev.troupe.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import dev.troupe.journal.state.LogDurableStateStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.query.DeletedDurableState;
import org.apache.pekko.persistence.query.DurableStateChange;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.UpdatedDurableState;
import org.apache.pekko.persistence.state.DurableStateStoreRegistry;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.state.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.state.javadsl.DurableStateBehavior;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the durable state store with {@code DurableStateBehavior}. */
@Timeout(120)
class DurableStateTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  /** Putting nothing into a basket only reads its content. */
  private record Put(String item, ActorRef<String> replyTo) {}

  private static final class Basket extends DurableStateBehavior<Put, String> {
    Basket(String id) {
      super(PersistenceId.of("Basket", id));
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public String tag() {
      return "basket";
    }

    @Override
    public CommandHandler<Put, String> commandHandler() {
      return newCommandHandlerBuilder()
          .forAnyState()
          .onCommand(
              Put.class,
              (state, put) ->
                  (put.item().isEmpty() ? Effect().none() : Effect().persist(state + put.item()))
                      .thenReply(put.replyTo(), now -> now))
          .build();
    }
  }

  @TempDir Path folder;
  private ActorTestKit kit;
  private LogDurableStateStore<String> store;

  @BeforeEach
  @SuppressWarnings("unchecked") // all states of this test are texts
  void start() {
    kit =
        ActorTestKit.create(
            ConfigFactory.load(
                ConfigFactory.parseString(
                    """
                    pekko.persistence.state.plugin = "troupe.durable-state-store"
                    pekko.loglevel = WARNING
                    troupe.durable-state-store {
                      folder = "%s/states", segment-size = 4KiB, checkpoint-interval = 2KiB
                    }
                    """
                        .formatted(folder))));
    store =
        DurableStateStoreRegistry.get(kit.system())
            .getDurableStateStoreFor(LogDurableStateStore.class, LogDurableStateStore.IDENTIFIER);
  }

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  private static <T> T now(CompletionStage<T> stage) {
    try {
      return stage.toCompletableFuture().get(30, TimeUnit.SECONDS);
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  private String put(ActorRef<Put> basket, String item) {
    TestProbe<String> reply = kit.createTestProbe();
    basket.tell(new Put(item, reply.ref()));
    return reply.receiveMessage(TIMEOUT);
  }

  @Test
  void latestStateSurvivesARestartAndOlderOnesAreReclaimed() throws Exception {
    var basket = kit.spawn(new Basket("one"));
    for (int i = 0; i < 500; i++) {
      put(basket, "x");
    }
    stop();
    start();
    basket = kit.spawn(new Basket("one"));
    assertThat(put(basket, "")).hasSize(500);
    assertThat(put(basket, "y")).hasSize(501);
    try (var files = Files.walk(folder)) {
      long bytes =
          files.filter(Files::isRegularFile).mapToLong(file -> file.toFile().length()).sum();
      assertThat(bytes).as("500 states of up to 500 bytes").isLessThan(50_000);
    }
  }

  @Test
  void secondWriterOfARevisionIsRejected() {
    now(store.upsertObject("Basket|one", 1, "ale", ""));
    assertThatThrownBy(() -> now(store.upsertObject("Basket|one", 1, "bread", "")))
        .hasStackTraceContaining("Another writer uses this id");
    assertThatThrownBy(() -> now(store.upsertObject("Basket|one", 3, "bread", "")))
        .hasStackTraceContaining("Basket|one");
    assertThatThrownBy(() -> now(store.deleteObject("Basket|one", 1)))
        .hasStackTraceContaining("Another writer uses this id");
    now(store.deleteObject("Basket|one", 2));
    var gone = now(store.getObject("Basket|one"));
    assertThat(gone.value()).isEmpty();
    assertThat(gone.revision()).isEqualTo(2);
    assertThat(now(store.getObject("nobody")).revision()).isZero();
  }

  private static String text(DurableStateChange<String> change) {
    return switch (change) {
      case UpdatedDurableState<String> now -> now.persistenceId() + "=" + now.value();
      case DeletedDurableState<String> gone -> gone.persistenceId() + " gone";
      default -> throw new AssertionError(change);
    };
  }

  @Test
  void changesAreReportedByTagAndBySlice() {
    var live =
        store
            .changes("basket", Offset.noOffset())
            .map(DurableStateTest::text)
            .runWith(Sink.queue(), kit.system());
    var one = kit.spawn(new Basket("one"));
    put(one, "a");
    assertThat(now(live.pull())).hasValue("Basket|one=a");
    put(kit.spawn(new Basket("two")), "b");
    assertThat(now(live.pull())).hasValue("Basket|two=b");
    put(one, "c");
    assertThat(now(live.pull())).hasValue("Basket|one=ac");
    now(store.deleteObject("Basket|one", 3));
    assertThat(changes()).containsExactly("Basket|two=b", "Basket|one gone");
    assertThat(
            now(
                store
                    .currentPersistenceIds(Optional.of("Basket|one"), 9)
                    .runWith(Sink.seq(), kit.system())))
        .containsExactly("Basket|two");
  }

  private List<String> changes() {
    return now(
        store
            .currentChangesBySlices("Basket", 0, 1023, Offset.noOffset())
            .map(DurableStateTest::text)
            .runWith(Sink.seq(), kit.system()));
  }
}
