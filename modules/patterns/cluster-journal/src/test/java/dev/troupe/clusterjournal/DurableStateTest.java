package dev.troupe.clusterjournal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.core.settings.KnownKeys;
import dev.troupe.journal.state.States;
import java.io.IOException;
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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the durable state stores of both journals. */
@Timeout(120)
class DurableStateTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  /** An empty item only reads the basket. */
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

  private ActorTestKit kit;
  private States<String> store;

  @SuppressWarnings("unchecked") // all states of this test are texts
  private void start(Config config) {
    kit = ActorTestKit.create(config);
    String plugin = config.getString("pekko.persistence.state.plugin");
    store =
        DurableStateStoreRegistry.get(kit.system()).getDurableStateStoreFor(States.class, plugin);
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

  private void writeAndRestart(Config config, int writes) {
    start(config);
    var basket = kit.spawn(new Basket("one"));
    for (int i = 0; i < writes; i++) {
      put(basket, "x");
    }
    stop();
    start(config);
    basket = kit.spawn(new Basket("one"));
    assertThat(put(basket, "")).hasSize(writes);
    assertThat(put(basket, "y")).hasSize(writes + 1);
  }

  @Tag("slow")
  @Test
  void clusterStoreKeepsTheLatestStateOverARestart() {
    writeAndRestart(JournalKind.CLUSTER.config(), 50);
  }

  @Tag("slow")
  @Test
  void embeddedStoreKeepsTheLatestStateOverARestartAndReclaimsOlderOnes() throws IOException {
    Config config = JournalKind.EMBEDDED.config();
    writeAndRestart(config, 500);

    try (var files = Files.list(Path.of(config.getString("troupe.durable-state-store.folder")))) {
      long bytes = files.mapToLong(file -> file.toFile().length()).sum();
      assertThat(bytes).as("500 states of up to 500 bytes").isBetween(501L, 49_999L);
    }
  }

  @Tag("slow")
  @ParameterizedTest
  @EnumSource
  void secondWriterOfARevisionIsRejected(JournalKind kind) {
    start(kind.config());
    now(store.upsertObject("Basket|one", 1, "ale", ""));
    assertThatThrownBy(() -> now(store.upsertObject("Basket|one", 1, "bread", "")))
        .cause()
        .hasCauseExactlyInstanceOf(IllegalStateException.class)
        .hasMessageFindingMatch("[Aa]nother writer uses this id");
    assertThatThrownBy(() -> now(store.upsertObject("Basket|one", 3, "bread", "")))
        .cause()
        .hasCauseExactlyInstanceOf(IllegalStateException.class)
        .hasStackTraceContaining("Basket|one");
    assertThatThrownBy(() -> now(store.deleteObject("Basket|one", 1)))
        .cause()
        .hasCauseExactlyInstanceOf(IllegalStateException.class)
        .hasMessageFindingMatch("[Aa]nother writer uses this id");
    now(store.deleteObject("Basket|one", 2));
    var gone = now(store.getObject("Basket|one"));
    assertThat(gone.value()).isEmpty();
    assertThat(gone.revision()).isEqualTo(2);
    assertThat(now(store.getObject("nobody")).revision()).isZero();
  }

  @Tag("slow")
  @Test
  void clusterStoreRejectsATooLargeStateWithARemedy() {
    start(JournalKind.CLUSTER.config());
    assertThatThrownBy(() -> now(store.upsertObject("Basket|one", 1, "x".repeat(8 << 20), "")))
        .hasStackTraceContaining("the limit is 8388608: split it");
    now(store.upsertObject("Basket|one", 1, "ale", ""));
  }

  @Tag("slow")
  @Test
  void clusterStoreWritesWithATimeoutBeyondTheLimitOfPekkosScheduler() {
    start(
        ConfigFactory.parseString("troupe.cluster-journal.timeout = 365d")
            .withFallback(JournalKind.CLUSTER.config()));
    now(store.upsertObject("Basket|one", 1, "ale", ""));

    assertThat(now(store.getObject("Basket|one")).value()).hasValue("ale");
  }

  @Test
  void storesAcceptTheSettingsThatTheyInheritButNoOthers() {
    start(
        ConfigFactory.parseString(
                """
                troupe.durable-state-store { fsync = never, recovery-timeout = 1m }
                troupe.cluster-state-store.recovery-timeout = 1m
                """)
            .withFallback(JournalKind.EMBEDDED.config()));
    now(store.upsertObject("Basket|one", 1, "ale", ""));

    var misspelled = ConfigFactory.parseString("troupe.durable-state-store.fsnyc = never");
    assertThatThrownBy(() -> KnownKeys.check(misspelled)).hasMessageContaining("fsnyc");
  }

  private static String text(DurableStateChange<String> change) {
    return switch (change) {
      case UpdatedDurableState<String> now -> now.persistenceId() + "=" + now.value();
      case DeletedDurableState<String> gone -> gone.persistenceId() + " gone";
      default -> throw new AssertionError(change);
    };
  }

  @Tag("slow")
  @ParameterizedTest
  @EnumSource
  void changesAreReportedByTagAndBySlice(JournalKind kind) {
    start(kind.config());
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
