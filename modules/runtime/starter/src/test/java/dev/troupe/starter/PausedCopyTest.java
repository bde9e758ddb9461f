package dev.troupe.starter;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.completedStage;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.clusterjournal.ClusterReadJournal;
import dev.troupe.clusterjournal.JournalAdmin;
import dev.troupe.consensus.extension.Consensus;
import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.pekko.PluginClient;
import dev.troupe.simulation.Simulation;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.cqrs.ReadModel;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.saga.Step;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.SagaParticipant;
import dev.troupe.transactions.typedsaga.Sagas;
import dev.troupe.transactions.typedsaga.Signal;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an application on one node does after a restore, and what holds its deleted events. */
@Tag("slow")
@Tag("sweep")
class PausedCopyTest {
  private static final Signal<Boolean> APPROVAL = new Signal<>("approval", Boolean.class);
  private static final int ORDERS = 30;

  @TempDir private Path root;
  private final List<String> effects = new ArrayList<>();
  private Simulation sim;

  private Sagas<String> orders(ActorSystem<?> system) {
    var flow = new SagaFlow<>("order", 1, String.class);
    flow.step("charge", it -> {})
        .undoneBy((it, none) -> completedStage(effects.add("refund " + it.data())));
    flow.await(APPROVAL, ofHours(24));
    flow.step(Step.of("stock", "take").undoneBy("return"));
    flow.step("ship", it -> effects.add("ship " + it.data())).asPivot();
    return Transactions.get(system).sagas(flow);
  }

  private static SagaParticipant<String, Integer> stock(ActorSystem<?> system) {
    return Transactions.get(system)
        .participant("stock", String.class, Integer.class)
        .statePer(order -> "all", 0)
        .action("take", (taken, order) -> taken + 1)
        .compensation("return", (taken, order) -> taken - 1)
        .start();
  }

  private void start(ActorSystem<?> system) {
    stock(system);
    orders(system);
    var coordination = CoordinationService.get(system);
    var jobs = coordination.jobQueue("mail", String.class);
    jobs.process(it -> completedStage(effects.add("job " + it.payload())));
    jobs.schedule("daily", "0 3 * * *", ZoneOffset.UTC, tick -> "daily");
    Transactions.get(system)
        .outbox("receipts", String.class)
        .forEach((message, event) -> completedStage(effects.add("outbox " + event)));
    coordination.runWhileLocked("lock", held -> noted("lock"));
    Consensus.get(system).runOnLeader("leader", lease -> noted("leader"));
  }

  private Behavior<Void> noted(String effect) {
    effects.add(effect);
    return Behaviors.empty();
  }

  private <T> T await(Function<ActorSystem<?>, CompletionStage<T>> request) {
    var started = new CompletableFuture<ActorSystem<?>>();
    var reply = started.thenCompose(request);
    sim.node("n1").call("request", started::complete);
    sim.eventually(ofMinutes(2), "a reply", reply::isDone);
    return reply.join();
  }

  private void restartWith(String settings) {
    sim.node("n1").crash();
    sim.node("n1").configure("troupe.cluster-journal { %s }".formatted(settings));
    sim.node("n1").restart();
    sim.runFor(ofSeconds(40));
  }

  @Test
  void copyIsInspectedBeforeItActs() {
    Path folder = root.resolve("backups");
    Path later = root.resolve("later");
    String smallHeap = "troupe.saga { shards = 2, max-resident-sagas = 2 }\n";
    try (var started = simulation(smallHeap + RestoreTest.continuous(folder), this::start)) {
      sim = started.runFor(ofSeconds(20));
      IntStream.range(0, ORDERS).forEach(i -> await(it -> orders(it).start("o" + i, "o" + i)));
      await(
          it ->
              CoordinationService.get(it)
                  .jobQueue("mail", String.class)
                  .withDelay(ofHours(1))
                  .enqueue("late"));
      sim.runFor(ofSeconds(10));
      assertThatThrownBy(() -> await(it -> JournalAdmin.get(it).promote()))
          .hasCauseInstanceOf(RejectedException.class);
      String point =
          await(it -> JournalAdmin.get(it).backupCoverage(folder)).periods().getLast().until();
      sim.node("n1").crash();
      sim.runFor(ofDays(2)).node("n1").disk().replace();
      effects.clear();

      restartWith(
          "restore-from = \"%s\", restore-to = \"%s\", backup.folder = \"%s\""
              .formatted(folder, point, later));
      await(it -> Receipts.persist(it, "first"));
      restartWith("restore-from = \"\", restore-to = \"\"");
      for (int i = 0; i < ORDERS; i++) {
        String key = "o" + i;
        var saga = await(it -> orders(it).find(key));
        assertThat(saga.orElseThrow().status()).isEqualTo(SagaStatus.RUNNING);
      }
      await(it -> orders(it).signal("o0", APPROVAL, true));
      sim.runFor(ofMinutes(2));
      int taken = await(it -> stock(it).state("all"));
      assertThat(taken).isZero();
      assertThat(effects).isEmpty();
      assertThat(later).doesNotExist();
      var status = await(it -> completedStage(JournalAdmin.get(it).backupStatus()));
      assertThat(status)
          .isEqualTo(new JournalAdmin.BackupStatus(Optional.empty(), Optional.of(point), true));
      var problems = await(it -> JournalAdmin.get(it).status()).problems();
      assertThat(problems).singleElement().asString().contains(point, "troupe journal promote");

      await(it -> JournalAdmin.get(it).promote());
      sim.runFor(ofMinutes(1));
      var expected =
          new ArrayList<>(
              List.of("ship o0", "job late", "job daily", "outbox first", "lock", "leader"));
      IntStream.range(1, ORDERS).forEach(i -> expected.add("refund o" + i));
      assertThat(effects).containsExactlyInAnyOrderElementsOf(expected);
      assertThat(later).isNotEmptyDirectory();
      assertThat(await(it -> JournalAdmin.get(it).status()).problems()).isEmpty();
    }
  }

  @Test
  void viewThatIsAheadOfRolledBackVolumesStaysStoppedUntilItIsReset() {
    var database = new JdbcDataSource();
    database.setURL("jdbc:h2:mem:ahead-of-a-rollback;DB_CLOSE_DELAY=-1");
    Function<ActorSystem<?>, ReadModel> view = it -> receipts(it, database);
    try (var started = simulation("", it -> assertThat(view.apply(it)).isNotNull())) {
      sim = started.runFor(ofSeconds(20));
      await(it -> Receipts.persist(it, "kept"));
      var image = sim.runFor(ofSeconds(5)).node("n1").disk().backup();
      await(it -> Receipts.persist(it, "lost"));
      sim.runFor(ofSeconds(5)).node("n1").crash();
      sim.node("n1").disk().restore(image);
      sim.node("n1").restart();
      sim.runFor(ofSeconds(20));
      for (int i = 0; i < 8; i++) {
        String text = "new " + i;
        await(it -> Receipts.persist(it, text));
      }
      sim.runFor(ofSeconds(30));

      assertThat(await(it -> view.apply(it).status()).problem().orElseThrow()).contains("--reset");
      await(it -> view.apply(it).reset());
      sim.runFor(ofSeconds(20));
      assertThat(await(it -> view.apply(it).status()).problem()).isEmpty();
    }
  }

  private static ReadModel receipts(ActorSystem<?> system, JdbcDataSource database) {
    return Transactions.get(system)
        .view("receipts")
        .create("CREATE TABLE receipts (text VARCHAR(20))")
        .on(String.class, "INSERT INTO receipts VALUES (?)", text -> List.of(text))
        .start(database);
  }

  @Test
  void viewThatIsAheadOfTheRestoredJournalNamesItsRepair() {
    var database = new JdbcDataSource();
    database.setURL("jdbc:h2:mem:ahead-of-a-restore;DB_CLOSE_DELAY=-1");
    Function<ActorSystem<?>, ReadModel> view = it -> receipts(it, database);
    try (var started = simulation("", it -> assertThat(view.apply(it)).isNotNull())) {
      sim = started.runFor(ofSeconds(20));
      await(it -> Receipts.persist(it, "kept"));
      await(it -> JournalAdmin.get(it).backup(root.resolve("file")));
      await(it -> Receipts.persist(it, "lost"));
      sim.runFor(ofSeconds(5)).node("n1").crash();
      sim.node("n1").disk().replace();
      restartWith("restore-from = \"%s\"".formatted(root.resolve("file")));
      sim.runFor(ofSeconds(30));

      var ahead = await(it -> view.apply(it).status());
      assertThat(ahead.problem().orElseThrow()).contains("troupe view rebuild receipts --reset");
      await(it -> view.apply(it).reset());
      sim.runFor(ofSeconds(30));
      var rebuilt = await(it -> view.apply(it).status());
      assertThat(rebuilt.problem()).isEmpty();
    }
  }

  @Test
  void consumerThatIsGoneIsReportedUntilItIsEvicted() {
    try (var started = simulation("", system -> {})) {
      sim = started.runFor(ofSeconds(20));
      await(
          it ->
              PersistenceQuery.get(it)
                  .getReadJournalFor(ClusterReadJournal.class, ClusterReadJournal.IDENTIFIER)
                  .seen("gone", Offset.noOffset()));
      for (int i = 0; i < 100; i++) {
        String text = i + "x".repeat(50_000);
        await(it -> Receipts.persist(it, text));
      }
      await(Receipts::deleteAll);
      await(it -> JournalAdmin.get(it).compact());

      var problems = await(it -> JournalAdmin.get(it).status()).problems();
      assertThat(problems)
          .singleElement()
          .asString()
          .contains("troupe journal evict-consumer gone");
      await(it -> JournalAdmin.get(it).evictConsumer("gone"));
      assertThat(await(it -> JournalAdmin.get(it).status()).problems()).isEmpty();
    }
  }

  private static Simulation simulation(String settings, Consumer<ActorSystem<?>> startup) {
    return Simulation.seeded(1)
        .config("include required(classpath(\"troupe.conf\"))\ntroupe.voters = [n1]\n" + settings)
        .nodes(
            1,
            node ->
                Behaviors.setup(
                    context -> {
                      startup.accept(context.getSystem());
                      return Behaviors.empty();
                    }))
        .start();
  }

  /** Persists each text for the outbox. */
  private static final class Receipts extends EventSourcedBehavior<String, String, String> {
    private final CompletableFuture<String> stored = new CompletableFuture<>();

    private Receipts() {
      super(PersistenceId.ofUniqueId("receipts"));
    }

    static CompletionStage<String> persist(ActorSystem<?> system, String text) {
      var entity = new Receipts();
      system
          .systemActorOf(entity, "receipts-%x".formatted(text.hashCode()), Props.empty())
          .tell(text);
      return entity.stored;
    }

    static CompletionStage<Done> deleteAll(ActorSystem<?> system) {
      var client = new PluginClient((ExtendedActorSystem) system.classicSystem());
      var journal = PluginClient.journal(Persistence.get(system), "");
      return client.stopAfter(
          client
              .replay(journal, "receipts", 1, 0)
              .thenCompose(claimed -> client.deleteEvents(journal, "receipts", Long.MAX_VALUE)));
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public CommandHandler<String, String, String> commandHandler() {
      return (state, text) ->
          Effect().persist(text).thenRun(() -> stored.complete(text)).thenStop();
    }

    @Override
    public EventHandler<String, String> eventHandler() {
      return (state, text) -> text;
    }

    @Override
    public Set<String> tagsFor(String text) {
      return Set.of("receipts");
    }
  }
}
