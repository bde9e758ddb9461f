package dev.troupe.testkit;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.example.subscriptions.Subscriptions;
import com.typesafe.config.ConfigFactory;
import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.typedsaga.SagaFlow;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TroupeExtension.class)
class TroupeTestKitTest {

  private static TroupeTestKit with(String settings) {
    return TroupeTestKit.create(ConfigFactory.parseString(settings));
  }

  @Tag("slow")
  @Test
  void stepRunsOnAVirtualThreadIfTheSettingSaysSo() {
    try (var troupe = with("troupe.calls.threads = virtual")) {
      var areVirtual = new CopyOnWriteArrayList<Boolean>();
      var flow = new SagaFlow<>("threads", 1, String.class);
      flow.step("look", it -> areVirtual.add(Thread.currentThread().isVirtual())).asPivot();
      troupe.await(Transactions.get(troupe.system()).sagas(flow).start("key", "data"));
      troupe.skip(Duration.ZERO);

      assertThat(areVirtual).containsExactly(true);
    }
  }

  @Tag("slow")
  @Test
  void sagasAndJobsRunInTheOrderOfTheirDueTimes(TroupeTestKit troupe) {
    var timeline = new Timeline();
    var sagas = timeline.start(troupe.system());
    List.of(4, 1, 2).forEach(days -> troupe.await(sagas.start("s" + days, days)));

    troupe.skip(ofHours(23));
    assertThat(timeline.lines).isEmpty();
    troupe.skip(ofDays(10));
    assertThat(timeline.lines).isEqualTo(Timeline.IN_ORDER);
  }

  @Tag("slow")
  @Test
  void sagasThatHaveLeftTheHeapWakeInOrder() {
    try (var troupe = with("troupe.saga { shards = 1, max-resident-sagas = 2 }")) {
      var timeline = new Timeline();
      var sagas = timeline.start(troupe.system());
      IntStream.of(9, 3, 7, 1, 5, 8, 2, 6, 4)
          .forEach(it -> troupe.await(sagas.start("s" + it, it)));

      troupe.skip(ofHours(9 * 24 - 1));

      assertThat(timeline.lines)
          .filteredOn(it -> it.startsWith("woke"))
          .isEqualTo(IntStream.range(1, 9).mapToObj(it -> "woke " + it).toList());
    }
  }

  @Tag("slow")
  @Test
  void scheduleHasEachOfItsTicks(TroupeTestKit troupe) {
    List<Instant> ticks = new CopyOnWriteArrayList<>();
    var reports = CoordinationService.get(troupe.system()).jobQueue("reports", Instant.class);
    reports.handle(it -> ticks.add(it.payload()));
    // Far from now, so that no tick falls into the real time of this test.
    int hour = troupe.now().plus(ofHours(12)).atOffset(ZoneOffset.UTC).getHour();
    reports.schedule("daily", "0 %d * * *".formatted(hour), ZoneOffset.UTC, tick -> tick);

    troupe.skip(ofDays(7));

    assertThat(ticks).hasSize(7).isSorted();
    assertThat(Duration.between(ticks.getFirst(), ticks.getLast())).isEqualTo(ofDays(6));
  }

  @Tag("slow")
  @Test
  void blockingStepIsRetriedUntilItsDatabaseAcceptsIt(TroupeTestKit troupe) throws SQLException {
    try (var database = DriverManager.getConnection("jdbc:h2:mem:");
        var sql = database.createStatement()) {
      sql.execute("CREATE TABLE paid (attempt INT CHECK attempt >= 10)");
      var attempts = new AtomicInteger();
      var flow = new SagaFlow<>("order", 1, String.class);
      flow.step("pay", it -> sql.execute("INSERT INTO paid VALUES " + attempts.incrementAndGet()))
          .asPivot();
      var orders = Transactions.get(troupe.system()).sagas(flow);
      troupe.await(orders.start("o1", ""));

      troupe.skip(ofHours(1));

      assertThat(attempts).hasValue(10);
      troupe.awaitStatus(orders, "o1", SagaStatus.COMPLETED);
    }
  }

  @Tag("slow")
  @Test
  void failedWaitShowsTheHistory(TroupeTestKit troupe) {
    var flow = new SagaFlow<>("order", 1, String.class);
    flow.step("reserve", String.class, it -> "shelf 7").compensatedBy((it, shelf) -> {});
    flow.step(
            "charge",
            it -> {
              throw new RejectedException("the card is blocked");
            })
        .asPivot();
    var orders = Transactions.get(troupe.system()).sagas(flow);
    troupe.await(orders.start("o1", ""));

    assertThatThrownBy(() -> troupe.awaitStatus(orders, "o1", SagaStatus.COMPLETED))
        .hasMessageContainingAll(
            "order:o1 is COMPENSATED",
            "reserve: done \"shelf 7\"",
            "reserve: compensated",
            "charge: refused the card is blocked");
    assertThatThrownBy(() -> troupe.await(orders.start("o1", "other data")))
        .isInstanceOf(RejectedException.class);
  }

  @Test
  void failedWaitShowsEarlierRounds(TroupeTestKit troupe) {
    var subscriptions = Subscriptions.start(troupe.system(), amount -> {});
    troupe.await(subscriptions.start("ada", 900L));
    troupe.skip(ofDays(61));
    troupe.await(subscriptions.signal("ada", Subscriptions.CANCELLED, "moved"));

    assertThatThrownBy(() -> troupe.awaitStatus(subscriptions, "ada", SagaStatus.COMPENSATED))
        .hasMessageContainingAll("  renew: done", "  renew#2: done", "  renew#3: skipped");
  }

  @Tag("slow")
  @Test
  void skipNamesTheStepThatDoesNotEnd() {
    try (var troupe = with("pekko.actor.testkit.typed.timefactor = 0.2")) {
      var reply = new CompletableFuture<String>();
      var flow = new SagaFlow<>("order", 1, String.class);
      flow.run("charge", it -> reply).asPivot();
      Transactions.get(troupe.system()).sagas(flow).start("o1", "").toCompletableFuture().join();

      assertThatThrownBy(() -> troupe.skip(ofDays(1)))
          .hasMessageContainingAll("the step 'charge' of the saga order:o1", "charge: requested");
      reply.complete("");
    }
  }

  @Test
  void settingsForProductionNeedNoPortAndLeaveNoFile() {
    Path folder;
    try (var troupe = with("include required(classpath(\"troupe-production.conf\"))")) {
      var keys = CoordinationService.get(troupe.system()).keys(String.class);
      troupe.await(keys.put("a", "b"));
      folder = Path.of(troupe.system().settings().config().getString("troupe.data-directory"));

      assertThat(troupe.system().address().hasLocalScope()).isTrue();
      assertThat(troupe.actors().spawn(Behaviors.empty(), "own").path().name()).isEqualTo("own");
      assertThat(folder).isNotEmptyDirectory();
    }
    assertThat(folder).doesNotExist();
  }

  @Test
  void kitThatItsTestHasClosedCanBeClosedAgain(TroupeTestKit troupe) {
    troupe.close();
    assertThatNoException().isThrownBy(troupe::close);
  }
}
