package com.example.released;

import static com.example.released.Order.Stage.CHARGING;
import static com.example.released.Order.Stage.DECLINED;
import static com.example.released.Order.Stage.INSURING;
import static com.example.released.Order.Stage.PARKED;
import static com.example.released.Order.Stage.REFUNDING;
import static com.example.released.Order.Stage.REMINDING;
import static com.example.released.Order.Stage.SHIPPED;
import static com.example.released.Order.Stage.UNANSWERED;
import static com.example.released.Order.Stage.WAITING;
import static com.example.released.Shop.NUMBERS;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.example.released.Order.Line;
import dev.troupe.clusterjournal.JournalAdmin;
import dev.troupe.coordination.jobs.Job;
import dev.troupe.core.extension.DeadLetters;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.journal.rows.Rows;
import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.saga.SagaStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.javadsl.CurrentPersistenceIdsQuery;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Opens copies of what {@link DataWriter} wrote with each release. If a change fails this test, it
 * would lose or repeat the work of that version's users: fix the change, and keep the archives.
 */
@Tag("slow")
@ParameterizedClass
@ValueSource(strings = {"0.5.0", "0.6.0"})
class ReleasedDataTest {

  private static final Path ARCHIVES = Path.of("src/test/released");

  @Parameter private String release;
  @TempDir private Path folder;
  private ShopNode node;
  private Shop shop;

  @AfterEach
  void stopNode() {
    node.close();
  }

  @ParameterizedTest
  @EnumSource
  void workContinuesWithoutLostOrRepeatedEffects(Fixture fixture) throws IOException {
    open(fixture, ofHours(1));
    shop = node.startShop();
    assertRetriesOfSagasAreRecognized();
    assertRetriesOfCommandsAreRecognized();
    assertThat(node.each(Order.at(WAITING, UNANSWERED), it -> shop.orders.find(it.id())))
        .allMatch(it -> it.orElseThrow().status() == SagaStatus.RUNNING);

    node.each(Order.at(WAITING), it -> shop.orders.signal(it.id(), Shop.APPROVAL, true));
    retryDeadLetters(it -> it);
    startWorker("delayed");
    runJobs("ready", "dead", "claimed");
    Order.at(SHIPPED, PARKED, WAITING, INSURING, CHARGING).forEach(this::assertShipped);
    Order.at(PARKED, WAITING, INSURING, CHARGING).forEach(this::assertReceipt);
    // Without rows, 0.5.0 lost the result of an evicted saga whose repeated wait got a signal.
    boolean isLost = fixture == Fixture.PAGES && release.equals("0.5.0");
    Order.at(SHIPPED).forEach(isLost ? this::assertNoReceipt : this::assertReceipt);
    Order.at(DECLINED, REFUNDING).forEach(this::assertDeclined);
    assertThat(ran("delayed")).as("jobs that are not due").isEmpty();

    node.restartAfter(Shop.LONG_WAIT);
    shop = node.startShop();
    runJobs("ready", "dead", "claimed", "delayed");
    Order.at(UNANSWERED, REMINDING).forEach(this::assertTimedOut);
    assertEachJobRanOnce();
  }

  @ParameterizedTest
  @EnumSource(names = {"ROWS", "PAGES"})
  void overdueWorkContinuesTenYearsLater(Fixture fixture) throws IOException {
    open(fixture, ofDays(3_653));
    // Without rows, a shard looks for expired sagas only when it exceeds this limit.
    node.process.configure("troupe.saga.max-finished = 2");
    node.restartAfter(ofSeconds(1));
    shop = node.startShop();

    Order.at(WAITING, UNANSWERED, REMINDING).forEach(this::assertTimedOut);
    assertThatThrownBy(() -> retryDeadLetters(it -> it)).hasMessageContaining("--confirm");
    retryDeadLetters(DeadLetters::confirmed);
    runJobs("ready", "dead", "claimed", "delayed");

    Order.at(PARKED, INSURING, CHARGING).forEach(this::assertShipped);
    Order.at(REFUNDING).forEach(this::assertDeclined);
    assertRetriesOfSagasAreRecognized();
    assertEachJobRanOnce();
  }

  /** Shows that no snapshot or log can replace the rows, so the tests above do read them. */
  @ParameterizedTest
  @EnumSource(names = {"ROWS", "BACKUP"})
  void jobsAndKeysAreLostWithoutTheirRows(Fixture fixture) throws IOException {
    open(fixture, ofHours(1));
    for (String id : persistenceIds("troupe.cluster-read-journal", "troupe-group|")) {
      node.await(system -> JournalAdmin.get(system).maintenance().erase(id));
    }
    node.restartAfter(ofSeconds(1));
    shop = node.startShop();

    for (String queue : Shop.QUEUES) {
      assertThat(jobsIn(queue)).as(queue).hasSizeLessThan(NUMBERS.size() * 3 / 4);
    }
    assertThat(node.<Long>await(system -> shop.enqueue("ready", 0))).isNotIn(enqueued("ready"));
    assertThat(node.<Integer>await(system -> shop.credit(0))).isEqualTo(NUMBERS.size() + 1);
  }

  /** The shop does not run, so the release has written these rows. */
  @ParameterizedTest
  @EnumSource(names = {"ROWS", "BACKUP"})
  void sagasAndParticipantsAreInRows(Fixture fixture) throws IOException {
    open(fixture, ofHours(1));

    assertThat(rowKeys("saga|"))
        .anyMatch(it -> it.matches("i.*WAITING.*"))
        .anyMatch(it -> it.matches("t.*UNANSWERED.*"))
        .anyMatch(it -> it.matches("f.*SHIPPED.*"))
        .anyMatch(it -> it.matches("f.*DECLINED.*"));
    assertThat(rowKeys("saga-participant|"))
        .anyMatch(it -> it.matches("i.UNANSWERED.*"))
        .anyMatch(it -> it.matches("io.*UNANSWERED.*"))
        .anyMatch(it -> it.matches("io.*sale.*"));
  }

  /** The shop does not run, so the release has written these pages. */
  @Test
  void sagasAndParticipantsAreInPages() throws IOException {
    open(Fixture.PAGES, ofHours(1));

    assertThat(persistenceIds("troupe.read-journal", "saga-page|")).isNotEmpty();
    assertThat(persistenceIds("troupe.read-journal", "saga-participant-page|")).isNotEmpty();
  }

  /** Starts a node with a copy of the data, this long after the release began to write it. */
  private void open(Fixture fixture, Duration age) throws IOException {
    node = new ShopNode(fixture, 2); // The writer's seed would repeat its random ids.
    Archives.unzip(ARCHIVES.resolve(release).resolve(fixture.fileName()), folder);
    node.ledger.load(folder);
    if (fixture == Fixture.BACKUP) {
      node.process.configure(
          "troupe.cluster-journal.restore-from = \"%s/backup\"".formatted(folder));
    } else {
      Archives.load(folder, node.process.disk());
    }
    node.restartAfter(age);
    if (fixture != Fixture.PAGES) {
      await("a ready journal", () -> node.await(it -> JournalAdmin.get(it).readiness()).healthy());
    }
  }

  /** A start that is not recognized would also add effects to the ledger. */
  private void assertRetriesOfSagasAreRecognized() {
    for (Order order : Order.all()) {
      var other = new Order(order.id(), order.stage(), List.of(new Line("x", 1), new Line("y", 2)));
      assertThatThrownBy(
              () -> node.await(system -> shop.orders.start(order.id(), other)), "%s", other)
          .hasCauseInstanceOf(RejectedException.class);
      node.await(system -> shop.orders.start(order.id(), order));
    }
  }

  private void assertRetriesOfCommandsAreRecognized() {
    for (String queue : Shop.QUEUES) {
      assertThat(jobsIn(queue)).as("the %s jobs", queue).isEqualTo(enqueued(queue));
      assertThat(node.each(NUMBERS, it -> shop.enqueue(queue, it)))
          .as("the replies to retries of the %s jobs", queue)
          .isEqualTo(enqueued(queue));
    }
    assertThat(node.each(NUMBERS, shop::credit))
        .as("the replies to retries of credits")
        .isEqualTo(NUMBERS.stream().map(it -> it + 1).toList());
    assertThat(node.<Integer>await(system -> shop.credit(-1))).isEqualTo(NUMBERS.size() + 1);
    node.each(NUMBERS, shop::sell);
    assertThat(taken("voucher")).isEqualTo(NUMBERS.size());
    assertThat(
            node.await(system -> shop.coordination.keys(Shop.Mail.class).get("newsletter")).value())
        .contains(new Shop.Mail(7));
  }

  private void retryDeadLetters(UnaryOperator<DeadLetters> how) {
    assertThat(
            node.each(
                List.of(shop.orders.deadLetterQueue(), shop.queue("dead").deadLetterQueue()),
                it -> how.apply(it).retryAll()))
        .containsExactly(Order.at(PARKED).size(), NUMBERS.size());
  }

  private void assertShipped(Order order) {
    assertThat(outcome(order).status()).as(order.id()).isEqualTo(SagaStatus.COMPLETED);
    assertEffects(
        order,
        order.id(),
        order.stage() == WAITING
            ? List.of("pack", "insure", "remind-1", "ship")
            : List.of("pack", "insure", "ship"));
    for (Line line : order.lines()) {
      assertEffects(order, line.article(), List.of("charge"));
      assertThat(taken(line.article())).as(line.article()).isEqualTo(line.quantity());
    }
  }

  private void assertReceipt(Order order) {
    assertThat(shop.orders.result(outcome(order), shop.receipt))
        .contains(new Shop.Receipt(order.lines().stream().map(this::payment).toList()));
  }

  private void assertNoReceipt(Order order) {
    assertThat(shop.orders.result(outcome(order), shop.receipt)).as(order.id()).isEmpty();
  }

  private void assertTimedOut(Order order) {
    // A request could wake the saga, so first wait for its own timer.
    await(
        "the timeout of " + order.id(),
        () -> !node.ledger.valuesOf("unpack " + order.id()).isEmpty());
    assertCompensated(
        order, List.of("pack", "insure", "remind-1", "remind-2", "remind-3", "unpack"));
  }

  private void assertDeclined(Order order) {
    assertCompensated(order, List.of("pack", "insure", "unpack"));
  }

  private void assertCompensated(Order order, List<String> actions) {
    assertThat(outcome(order).status()).as(order.id()).isEqualTo(SagaStatus.COMPENSATED);
    assertEffects(order, order.id(), actions);
    for (Line line : order.lines()) {
      assertEffects(order, line.article(), List.of("charge", "refund"));
      assertThat(node.ledger.valuesOf(line.article() + " refunds")).containsOnly(payment(line));
      assertThat(taken(line.article())).as(line.article()).isZero();
    }
  }

  /** Each effect has one call. One in doubt has a second, with the same idempotency key. */
  private void assertEffects(Order order, String subject, List<String> actions) {
    var effects = actions.stream().map(it -> it + " " + subject).toList();
    var calls =
        node.ledger.entries().stream().filter(it -> it.name().endsWith(" " + subject)).toList();
    var expected = new ArrayList<>(effects);
    order.effectInDoubt().filter(effects::contains).ifPresent(expected::add);
    assertThat(calls).map(Ledger.Entry::name).containsExactlyInAnyOrderElementsOf(expected);
    assertThat(Set.copyOf(calls))
        .map(Ledger.Entry::value)
        .hasSameSizeAs(effects)
        .doesNotHaveDuplicates();
  }

  private void assertEachJobRanOnce() {
    assertThat(ran("ready"))
        .isEqualTo(
            NUMBERS.stream().sorted(Comparator.comparingInt(Shop::priority).reversed()).toList());
    assertThat(ran("delayed")).containsExactlyInAnyOrderElementsOf(NUMBERS);
    assertThat(ran("dead")).containsExactlyInAnyOrderElementsOf(NUMBERS);
    assertThat(ran("claimed"))
        .as("the attempt that was killed, and its retry")
        .containsExactly(0, 0);
  }

  private void runJobs(String... queues) {
    for (String queue : queues) {
      startWorker(queue);
      await("an empty queue " + queue, () -> jobsIn(queue).isEmpty());
    }
  }

  private void startWorker(String queue) {
    node.process.call("worker", system -> shop.startWorker(queue));
  }

  /** Polls a condition that can make requests, for two simulated minutes. */
  private void await(String what, BooleanSupplier condition) {
    for (int seconds = 0; !condition.getAsBoolean(); seconds++) {
      assertThat(seconds).as("seconds until %s", what).isLessThan(120);
      node.sim.runFor(ofSeconds(1));
    }
  }

  private Saga.Standing outcome(Order order) {
    return node.await(system -> shop.orders.run(order.id(), order, ofMinutes(1)));
  }

  private String payment(Line line) {
    return node.ledger.valuesOf("charge " + line.article()).getFirst();
  }

  private int taken(String article) {
    return node.await(system -> shop.stock.state(article));
  }

  private List<Long> enqueued(String queue) {
    return node.ledger.valuesOf("enqueued " + queue).stream().map(Long::valueOf).toList();
  }

  private List<Integer> ran(String queue) {
    return node.ledger.valuesOf("ran " + queue).stream().map(Integer::valueOf).toList();
  }

  private List<Long> jobsIn(String queue) {
    var list = new Job.Browse(queue, false, 0, NUMBERS.size());
    return node.await(system -> shop.coordination.ask(list)).jobs().stream()
        .map(Job.Details::job)
        .toList();
  }

  private List<String> persistenceIds(String readJournal, String prefix) {
    return node.await(
        system ->
            PersistenceQuery.get(system)
                .getReadJournalFor(CurrentPersistenceIdsQuery.class, readJournal)
                .currentPersistenceIds()
                .filter(it -> it.startsWith(prefix))
                .runWith(Sink.<String>seq(), system));
  }

  /** No public API shows rows. */
  private List<String> rowKeys(String idPrefix) {
    var keys = new ArrayList<String>();
    for (String id : persistenceIds("troupe.cluster-read-journal", idPrefix)) {
      var reader = Rows.Reader.linearizable(id);
      var page =
          node.await(system -> Rows.of(system, "").orElseThrow().scan(reader, "", "", 1_000));
      page.rows().forEach(it -> keys.add(it.key()));
    }
    return keys;
  }
}
