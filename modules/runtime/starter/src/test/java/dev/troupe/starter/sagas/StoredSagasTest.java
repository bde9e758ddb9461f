package dev.troupe.starter.sagas;

import static dev.troupe.transactions.saga.SagaStatus.COMPENSATED;
import static dev.troupe.transactions.saga.SagaStatus.COMPLETED;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.clusterjournal.JournalAdmin;
import dev.troupe.journal.rows.Row;
import dev.troupe.journal.rows.Rows;
import dev.troupe.journal.tools.JournalMigration;
import dev.troupe.simulation.junit.SimulationTest;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.SagaParticipant;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.javadsl.CurrentPersistenceIdsQuery;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sagas and participants whose data is in the journal's rows. */
@Tag("slow")
@Tag("sweep")
class StoredSagasTest {
  private static final String SHARD = "saga|saga-order-0";
  private static final String SHORT_TTL =
      "troupe.saga { finished-ttl = 2m, sessions { window = 1m, max-retry-duration = 1m } }\n";
  private static final String OTHER_JOURNAL =
      "pekko.persistence { journal.plugin = simulated-database.journal, snapshot-store.plugin = simulated-database.snapshot-store }";

  @TempDir private Path folder;

  /** Returns the first rows of a shard whose keys have the prefix. */
  private static List<Row> rows(Shop shop, String prefix) {
    return shop.await(
            it ->
                Rows.of(it, "")
                    .orElseThrow()
                    .scan(Rows.Reader.linearizable(SHARD), prefix, "", 1000))
        .rows();
  }

  private static String restoring(Path backup) {
    return Shop.SMALL_HEAP + "troupe.cluster-journal.restore-from = \"%s\"".formatted(backup);
  }

  @Test
  void storedSagasAreListedInOrderAndContinueAfterASplit() {
    try (var shop = new Shop(1, 1, Shop.SMALL_HEAP)) {
      shop.fill();
      assertThat(rows(shop, "i")).hasSizeGreaterThan(50).hasSameSizeAs(rows(shop, "t"));
      assertThat(rows(shop, "f")).isNotEmpty();
      assertThat(shop.list())
          .map(it -> it.id().client())
          .hasSize(300)
          .doesNotHaveDuplicates()
          .isSorted();
      shop.restartAfter(ofSeconds(1), "troupe.cluster-journal.groups = 4");
      shop.sim.runFor(ofSeconds(30));
      var status = shop.await(it -> JournalAdmin.get(it).status());
      assertThat(status.groups()).anyMatch(it -> it.name().equals("cluster-journal-3"));
      assertThat(status.problems()).noneMatch(it -> it.contains("split"));
      shop.finish();
      assertThat(rows(shop, "i")).isEmpty();
      assertThat(rows(shop, "t")).isEmpty();
    }
  }

  @SimulationTest(seeds = 2)
  void pagesAndOutcomesMoveToRowsAcrossCrashes(long seed) {
    var random = new Random(seed);
    try (var shop =
        new Shop(seed, 1, Shop.SMALL_HEAP + "troupe.saga.max-finished = 5\n" + Shop.LEVEL + 3)) {
      shop.fill();
      assertThat(rows(shop, "")).isEmpty();
      var node = shop.sim.node("n1");
      node.configure(Shop.LEVEL + 4);
      for (int crash = 0; crash < 4; crash++) {
        node.crash();
        node.restart();
        shop.statuses(0, 1);
        shop.sim.runFor(Duration.ofNanos(random.nextInt(8_000_000)));
      }
      shop.restartAfter(ofSeconds(1), "");
      assertThat(rows(shop, "i")).hasSizeGreaterThan(50);
      shop.finish();
    }
  }

  /** Each order is started twice, read, and approved or cancelled, while nodes crash. */
  @SimulationTest(seeds = 2)
  void everyOrderTakesEffectOnceWhileShardsMove(long seed) {
    var random = new Random(seed);
    try (var shop = new Shop(seed, 3, Shop.SMALL_HEAP)) {
      for (int round = 0; round < 3; round++) {
        var victim = shop.sim.node("n" + random.nextInt(2, 4));
        shop.sim.after(
            ofMillis(random.nextInt(300)),
            () -> {
              victim.crash();
              victim.restart();
            });
        int first = 100 * round;
        var found =
            shop.each(
                0,
                200,
                (system, it) -> {
                  int order = it % 2 == 0 ? first + it / 2 : random.nextInt(first + 100);
                  var orders = shop.orders(system);
                  String key = Shop.key(order);
                  return orders
                      .start(key, order)
                      .thenCompose(
                          started ->
                              switch (order / 100) {
                                case 0 ->
                                    orders
                                        .signal(key, Shop.APPROVAL, true)
                                        .thenCompose(any -> orders.find(key));
                                case 1 ->
                                    orders.cancel(key, "test").thenCompose(any -> orders.find(key));
                                default -> orders.find(key);
                              });
                });
        assertThat(found).allMatch(Optional::isPresent);
        shop.sim.runFor(ofSeconds(1));
        shop.awaitCluster();
      }
      // A start is acknowledged before its first step, which may still wait for a moving partition.
      for (int seconds = 0;
          !shop.list().stream()
              .allMatch(it -> it.status().ended() || it.note().startsWith("waits for"));
          seconds++) {
        assertThat(seconds).as("seconds until every saga has finished or waits").isLessThan(30);
        shop.sim.runFor(ofSeconds(1));
      }
      assertThat(shop.statuses(0, 100)).hasSize(100).containsOnly(COMPLETED);
      assertThat(shop.statuses(100, 200)).hasSize(100).containsOnly(COMPENSATED);
      assertThat(shop.list()).hasSize(300);
      assertThat(shop.taken()).containsOnly(2);
    }
  }

  @Test
  void noRowsAreUsedUntilEveryNodeThatRunsSagasCanReadThem() {
    try (var shop = new Shop(1, 1, Shop.SMALL_HEAP + "shop.closed = on")) {
      shop.sim.addNode("n2", node -> Behaviors.empty(), Shop.LEVEL + 3);
      shop.awaitCluster();
      shop.sim
          .node("n2")
          .call(
              "define",
              it -> {
                Shop.stock(it);
                shop.orders(it);
              });
      shop.sim.runFor(ofSeconds(15));
      shop.place(0, 50);
      assertThat(rows(shop, "")).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 100})
  void finishedSagasKeepTheirDataForTheTtlAndThenExpirePermanently(int orders) {
    try (var shop =
        new Shop(1, 1, Shop.SMALL_HEAP + SHORT_TTL + "troupe.saga.sessions.max-clients = 10")) {
      shop.place(0, orders);
      shop.approve(0, orders);
      shop.sim.runFor(ofSeconds(60));
      shop.restartAfter(ofSeconds(1), "");
      shop.sim.runFor(ofSeconds(35));
      assertThat(shop.each(0, orders, (system, it) -> shop.orders(system).find(Shop.key(it))))
          .allMatch(it -> it.orElseThrow().steps().size() == 3);
      assertThatThrownBy(() -> shop.await(it -> shop.orders(it).start(Shop.key(0), 1)))
          .hasMessageContaining("exists with other data");

      shop.sim.runFor(ofSeconds(45));
      assertThat(shop.statuses(0, orders)).isEmpty();
      assertThat(shop.list()).isEmpty();
      assertThat(rows(shop, "")).isEmpty();

      shop.restartAfter(ofSeconds(1), "troupe.saga.finished-ttl = 30d");
      assertThat(shop.statuses(0, orders)).isEmpty();
    }
  }

  @Test
  void participantServesANewSagaWithAnExpiredKey() {
    try (var shop = new Shop(1, 1, Shop.SMALL_HEAP + SHORT_TTL + "troupe.saga.max-finished = 1")) {
      shop.place(0, 100);
      shop.approve(0, 100);
      shop.sim.runFor(ofMinutes(3));
      shop.restartAfter(ofSeconds(1), "");

      shop.place(0, 50);

      assertThat(shop.statuses(0, 50)).containsOnly(SagaStatus.RUNNING);
      assertThat(shop.taken().subList(0, 50)).containsOnly(2);
    }
  }

  @Test
  void participantMovesItsRecordsOfRecentSagasToRows() {
    try (var shop = new Shop(1, 1, Shop.SMALL_HEAP)) {
      shop.each(100, 120, (system, it) -> Shop.stock(system).perform("first-" + it, "take", 0));
      shop.each(0, 100, (system, it) -> shop.orders(system).start(Shop.key(it), 0));
      shop.sim.runFor(ofSeconds(1));

      assertThat(
              shop.each(
                  0,
                  16,
                  (system, it) ->
                      Rows.of(system, "")
                          .orElseThrow()
                          .scan(
                              Rows.Reader.linearizable("saga-participant|stock." + it),
                              "ioorder",
                              "",
                              1000)))
          .flatMap(Rows.Page::rows)
          .hasSizeGreaterThan(90);

      shop.each(0, 100, (system, it) -> shop.orders(system).cancel(Shop.key(it), "test"));
      shop.sim.runFor(ofSeconds(5));
      assertThat(shop.taken().getFirst()).isEqualTo(20);
    }
  }

  @Test
  void finishedSagasOutlastAnOutageOrAWrongClock() {
    try (var shop = new Shop(1, 1, Shop.SMALL_HEAP + "troupe.saga.max-finished = 2")) {
      shop.place(0, 100);
      shop.approve(0, 100);
      shop.restartAfter(ofDays(2), "");
      shop.place(0, 100);
      assertThat(shop.statuses(0, 100)).hasSize(100).containsOnly(COMPLETED);
    }
  }

  @Test
  void journalWithoutRowsKeepsTheNewestOfTooManyImportedOutcomes() {
    try (var shop =
        new Shop(
            1,
            1,
            Shop.SMALL_HEAP + "troupe.saga { sessions.max-clients = 30, max-finished = 2 }")) {
      shop.place(0, 150);
      shop.approve(30, 150);
      shop.restartAfter(ofHours(1), "");
      shop.approve(0, 30);
      shop.restartAfter(ofHours(1), "shop.closed = on");
      sync(shop);
      shop.restartAfter(ofSeconds(1), OTHER_JOURNAL + ", shop.closed = off");
      assertThat(shop.statuses(0, 30)).hasSize(30);
    }
  }

  @Test
  void backupIncludesRows() {
    Path backup = folder.resolve("backup.gz");
    try (var shop = new Shop(1, 1, Shop.SMALL_HEAP)) {
      shop.fill();
      shop.await(it -> JournalAdmin.get(it).backup(backup));
    }
    try (var shop = new Shop(2, 1, restoring(backup))) {
      shop.finish();
    }
  }

  /** The build of each format version ran {@link Shop#fill} with {@code max-finished = 40}. */
  @ParameterizedTest
  @ValueSource(ints = {5, 6})
  void sagasOfAnEarlierBackupContinue(int version) {
    try (var shop =
        new Shop(
            1,
            1,
            restoring(
                Path.of("src/test/backups/sagas-version-" + version + ".gz").toAbsolutePath()))) {
      shop.finish();
      assertThat(rows(shop, "f")).isNotEmpty();
    }
  }

  @Test
  void firstUpgradedBuildIsComparedWithTheSagasOfTheRelease() {
    String backup = restoring(Path.of("src/test/backups/sagas-version-5.gz").toAbsolutePath());
    try (var shop = new Shop(1, 1, backup + "\nshop.thanks = on")) {
      assertThatThrownBy(() -> shop.place(300, 301)).hasMessageContaining("the new step 'thank'");

      shop.restartAfter(ofSeconds(1), "shop.thanks = off");
      shop.finish();
    }
  }

  private static void sync(Shop shop) {
    shop.await(
        it ->
            JournalMigration.syncEvents(
                PersistenceQuery.get(it)
                    .getReadJournalFor(
                        CurrentPersistenceIdsQuery.class, "troupe.cluster-read-journal")
                    .currentPersistenceIds(),
                new JournalMigration.Plugins(
                    "troupe.cluster-journal", "troupe.cluster-snapshot-store"),
                new JournalMigration.Plugins(
                    "simulated-database.journal", "simulated-database.snapshot-store"),
                (id, event) -> Set.of(),
                it));
  }

  @Test
  void sagasMigrateToAJournalWithoutRows() {
    try (var shop = new Shop(1, 1, Shop.SMALL_HEAP)) {
      shop.place(0, 50);
      sync(shop);
      shop.fill();
      shop.restartAfter(ofSeconds(1), "shop.closed = on");
      sync(shop);
      sync(shop);
      shop.restartAfter(ofSeconds(1), OTHER_JOURNAL + ", shop.closed = off");
      shop.finish();
    }
  }

  @Test
  void erasingAShardErasesItsRows() {
    try (var shop = new Shop(1, 1, Shop.SMALL_HEAP)) {
      shop.place(0, 50);
      shop.restartAfter(ofSeconds(1), "shop.closed = on");
      assertThat(rows(shop, "")).isNotEmpty();
      shop.await(it -> JournalAdmin.get(it).maintenance().erase(SHARD));
      shop.restartAfter(ofSeconds(1), "shop.closed = off");
      shop.place(50, 100);
      assertThat(shop.list()).hasSizeBetween(60, 90);
    }
  }

  @Test
  void localJournalIsRejectedUnderAnyName() {
    String local =
        "shop.closed = on, own-journal.class = dev.troupe.journal.LogJournal, pekko.persistence.journal.plugin = own-journal";
    try (var shop = new Shop(1, 1, local)) {
      assertThatThrownBy(() -> shop.place(0, 1))
          .hasMessageContaining("needs a journal that all nodes share");
    }
  }

  /** Returns long keys with one hash code, which share a partition. */
  private static String noteKey(int number) {
    return "\u20ac".repeat(300) + "Aa".repeat(number) + "BB".repeat(8 - number);
  }

  private static SagaParticipant<Integer, String> notes(ActorSystem<?> system) {
    return Transactions.get(system)
        .participant("notes", Integer.class, String.class)
        .statePer(StoredSagasTest::noteKey, "")
        .action(
            "add",
            (note, number) ->
                note
                    + new String(
                        new Random(note.length()).ints(21_000, 'a', 'z').toArray(), 0, 21_000))
        .start();
  }

  @SimulationTest(seeds = 2)
  void largestStatesChangeOnceWhileTheyMoveToRowsAndToAnotherJournal(long seed) {
    var random = new Random(seed);
    try (var shop = new Shop(seed, 1, Shop.SMALL_HEAP + "shop.closed = on\n" + Shop.LEVEL + 3)) {
      for (int changes = 8; changes <= 24; changes += 8) {
        shop.each(0, changes, (system, it) -> notes(system).perform("k" + it, "add", it % 8));
        shop.restartAfter(ofSeconds(1), Shop.LEVEL + 4);
      }
      sync(shop);
      for (int crash = 0; crash < 3; crash++) {
        shop.restartAfter(ofSeconds(1), OTHER_JOURNAL);
        shop.await(it -> notes(it).state("none"));
        shop.sim.node("n1").call("import", system -> notes(system).state(noteKey(0)));
        shop.sim.runFor(ofMillis(random.nextInt(60)));
      }
      assertThat(shop.each(0, 8, (system, it) -> notes(system).state(noteKey(it))))
          .map(String::length)
          .containsOnly(63_000);
    }
  }

  @Test
  void lateSuccessParksASagaThatIsInARow() {
    var payment = new CompletableFuture<String>();
    var refunds = new ArrayList<Optional<String>>();
    var flow = new SagaFlow<>("payment", 1, Integer.class).deadline(ofSeconds(1));
    flow.call(
            "charge",
            String.class,
            it -> it.data() == 0 ? payment : CompletableFuture.completedStage("other"))
        .compensatedBy((it, paid) -> refunds.add(paid));
    try (var shop =
        new Shop(
            1,
            1,
            Shop.SMALL_HEAP + "troupe { calls.abandon-after = 1s, saga.call-timeout = 1s }")) {
      shop.each(
          0,
          150,
          (system, it) -> Transactions.get(system).sagas(flow).run("" + it, it, ofMinutes(1)));
      shop.sim.node("n1").call("pay", system -> payment.complete("paid"));
      shop.sim.runFor(ofSeconds(1));
      shop.restartAfter(ofDays(2), "troupe.saga { shards = 3, max-finished = 1 }");
      assertThat(
              shop.<Boolean>await(
                  it -> Transactions.get(it).sagas(flow).deadLetterQueue().retry("0")))
          .isTrue();
      shop.sim.runFor(ofSeconds(1));
      assertThat(refunds).containsExactly(Optional.empty());
      assertThat(shop.await(it -> Transactions.get(it).sagas(flow).find("0")).orElseThrow().note())
          .contains("'charge' has succeeded");
    }
  }

  @Test
  void incrementsOfAContinuousBackupIncludeRows() {
    String continuous =
        "troupe.cluster-journal.backup { folder = \"%s\", increment-interval = 2s }"
            .formatted(folder);
    try (var shop = new Shop(1, 1, Shop.SMALL_HEAP + continuous)) {
      shop.fill();
      shop.sim.runFor(ofSeconds(10));
    }
    try (var shop = new Shop(2, 1, restoring(folder) + "\ntroupe.saga.shards = 5")) {
      shop.await(it -> JournalAdmin.get(it).maintenance().compact());
      shop.finish();
    }
  }

  @Test
  void expiredKeyOfAnActionAppliesAgain() {
    try (var shop = new Shop(1, 1, Shop.SMALL_HEAP + SHORT_TTL)) {
      shop.each(0, 100, (system, it) -> Shop.stock(system).perform("k" + it, "take", 0));
      shop.sim.runFor(ofSeconds(130));
      shop.each(
          0, 100, (system, it) -> Shop.stock(system).perform("k" + it, "take", Shop.ARTICLES));
      assertThat(shop.taken().getFirst()).isEqualTo(200);
    }
  }
}
