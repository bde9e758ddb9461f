package dev.troupe.testkit;

import static java.time.Duration.ofDays;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.core.extension.Compatibility;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.saga.Step;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.Signal;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.apache.pekko.actor.testkit.typed.javadsl.LoggingTestKit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** What a release may change, apart from the fields of its types and the names of its steps. */
@Tag("slow")
@ExtendWith(TroupeExtension.class)
class ChangedReleaseTest {
  record Mail(String to) {}

  record Payout(long cents, Mail owner, String currency, String note, List<String> tags) {
    Payout {
      tags = List.copyOf(tags);
      Objects.requireNonNull(owner);
      Objects.requireNonNull(currency);
    }
  }

  record Charged(long cents, List<String> fees) {
    Charged {
      fees = List.copyOf(fees);
    }
  }

  record Webhook(String event, int attempt) implements Signal.Identified {
    @Override
    public String signalId() {
      return event;
    }
  }

  @Test
  void checkNamesEachUnsafeChangeOfAQueueOrStep(TroupeTestKit troupe, @TempDir Path folder)
      throws IOException {
    CoordinationService.get(troupe.system()).jobQueue("mails", Mail.class);
    var flow = new SagaFlow<>("wallet", 1, String.class);
    flow.step("open", Mail.class, it -> new Mail("ada")).compensatedBy((it, result) -> {});
    flow.step("close", it -> {}).asPivot();
    Transactions.get(troupe.system()).sagas(flow);
    Path file = folder.resolve("types.txt");
    Compatibility.check(troupe.system(), file);
    Compatibility.check(troupe.system(), file);
    String current = Files.readString(file);

    record Change(String now, String before, String message) {}
    for (var it :
        List.of(
            new Change("mails = .*", "mails = java.lang.String", "queue mails changed from"),
            new Change("open, result = .*", "open, result = java.lang.String", "open, result"),
            new Change("data = .*", "data = java.lang.Long", "saga wallet, data changed"),
            new Change(", compensated", "", "step open changed"),
            new Change("close = in the flow", "close = on a participant", "step close changed"),
            new Change(", the pivot", "", "step close changed"))) {
      Files.writeString(file, current.replaceAll(it.now(), it.before()));
      assertThatThrownBy(() -> Compatibility.check(troupe.system(), file), "%s", it)
          .hasMessageContaining(it.message());
    }

    Files.writeString(file, current.replace("= " + Mail.class.getName(), "= com.example.Letter"));
    Compatibility.check(troupe.system(), file);
    assertThat(file).as("after its class and section were renamed").hasContent(current);
  }

  @Test
  void checkNamesWhatWouldStrandStoredWork(TroupeTestKit troupe, @TempDir Path folder)
      throws IOException {
    CoordinationService.get(troupe.system()).jobQueue("payouts", Payout.class);
    var transactions = Transactions.get(troupe.system());
    transactions.participant("credit", String.class, Long.class).statePer(it -> it, 0L).start();
    var flow = new SagaFlow<>("wallet", 2, String.class);
    flow.await(new Signal<>("approval", Mail.class), ofDays(1));
    flow.step(Step.of("credit", "debit")).asPivot();
    transactions.sagas(flow);
    Path file = folder.resolve("types.txt");
    Compatibility.check(troupe.system(), file, Charged.class);
    String current = Files.readString(file);

    record Change(String now, String before, String message) {}
    for (var it :
        List.of(
            new Change("queue payouts", "queue payout", "queue payout is no longer used"),
            new Change("credit, state = .*", "credit, state = java.lang.String", "state changed"),
            new Change(
                "wallet, signal:approval = .*",
                "wallet, signal:approval = java.lang.Boolean",
                "give the signal a new name"),
            new Change("on the participant credit", "on the participant wallet", "debit changed"),
            new Change("class (.*)Charged", "class $1Billed", "overrides transformClassName"),
            new Change("\\.fees.* = .*", "", ".fees is new"),
            new Change("\\.currency = .*", "", ".currency is new"))) {
      Files.writeString(file, current.replaceAll(it.now(), it.before()));
      assertThatThrownBy(() -> Compatibility.check(troupe.system(), file), "%s", it)
          .hasMessageContaining(it.message());
    }

    Files.writeString(file, current.replaceAll("\\.(note|tags).* = .*", ""));
    Compatibility.check(troupe.system(), file);
    assertThat(file).as("after optional fields were added").hasContent(current);
  }

  record Line(String item, String warehouse) {}

  record Cart(
      long customer,
      Optional<String> tenant,
      List<Line> lines,
      LocalDate from,
      LocalDate to,
      YearMonth billed,
      YearMonth paid,
      int guests) {
    Cart {
      if (guests > 100 || lines.isEmpty()) {
        throw new IllegalArgumentException("invalid cart");
      }
    }
  }

  record LineWithNote(String note, String item, String warehouse) {}

  @Test
  void checkNamesAChangedKeyOfAParticipant(TroupeTestKit troupe, @TempDir Path folder)
      throws IOException {
    Map<String, Function<LineWithNote, String>> keys =
        Map.of(
            "same", LineWithNote::item,
            "field", LineWithNote::warehouse,
            "case", it -> it.item().toLowerCase(Locale.ROOT),
            "longer", it -> it.item() + "=" + it.warehouse(),
            "prefix", it -> "annulled " + it.item(),
            "parsed", it -> UUID.fromString(it.item()).toString());
    var transactions = Transactions.get(troupe.system());
    transactions.participant("before", Line.class, Long.class).statePer(Line::item, 0L).start();
    keys.forEach(
        (name, key) ->
            transactions
                .participant(name, LineWithNote.class, Long.class)
                .statePer(key, 0L)
                .start());
    Path file = folder.resolve("types.txt");
    Compatibility.check(troupe.system(), file);
    Compatibility.check(troupe.system(), file);
    String current = Files.readString(file);
    String byItem = "statePer = the key 'Data.item'";
    assertThat(file).content().contains("before, " + byItem);

    Files.writeString(file, current.replaceAll("statePer = .*", byItem));
    assertThatThrownBy(() -> Compatibility.check(troupe.system(), file))
        .hasMessageContainingAll("field, statePer", "case, statePer", "longer, statePer")
        .hasMessageContainingAll("prefix, statePer", "parsed, statePer")
        .hasMessageNotContaining("same, statePer");
  }

  record Booking(long guests, LocalDate checkIn, LocalDate checkOut) {
    Booking {
      if (guests > 10 || !checkOut.isAfter(checkIn)) {
        throw new IllegalArgumentException("invalid booking");
      }
    }
  }

  record Site(URI value) {}

  record Narrow(int id) {}

  record Wide(long id) {}

  /** Returns a file in which the participant "after" has the recorded keys of "before". */
  private static Path withKeysOfBefore(TroupeTestKit troupe, Path folder) throws IOException {
    Path file = folder.resolve("types.txt");
    Compatibility.check(troupe.system(), file);
    return Files.writeString(
        file,
        Files.readString(file)
            .replaceAll(".* after, statePer.*", "")
            .replace("before, statePer", "after, statePer"));
  }

  private static <T> void start(
      TroupeTestKit troupe, String name, Class<T> data, Function<T, String> key) {
    Transactions.get(troupe.system()).participant(name, data, Long.class).statePer(key, 0L).start();
  }

  @Test
  void checkNamesAChangedKeyOfARecordThatLimitsItsValues(TroupeTestKit troupe, @TempDir Path folder)
      throws IOException {
    start(troupe, "before", Booking.class, it -> "" + it.checkIn());
    start(troupe, "after", Booking.class, it -> "" + it.checkIn().withDayOfMonth(1));
    Path file = withKeysOfBefore(troupe, folder);

    assertThatThrownBy(() -> Compatibility.check(troupe.system(), file))
        .hasMessageContaining("after, statePer changed");
  }

  @Test
  void checkAcceptsTheKeyOfAWidenedId(TroupeTestKit troupe, @TempDir Path folder)
      throws IOException {
    start(troupe, "before", Narrow.class, it -> "" + it.id());
    start(troupe, "after", Wide.class, it -> "" + it.id());
    Path file = withKeysOfBefore(troupe, folder);

    assertThatCode(() -> Compatibility.check(troupe.system(), file)).doesNotThrowAnyException();
  }

  @Test
  void checkWarnsOfAKeyThatItCannotCompute(TroupeTestKit troupe, @TempDir Path folder) {
    start(troupe, "parsed", Line.class, it -> UUID.fromString(it.item()).toString());
    start(troupe, "sites", Site.class, it -> "site " + it.value());

    LoggingTestKit.warn("Not checked: participant ")
        .withOccurrences(2)
        .expect(
            troupe.system(),
            () -> {
              Compatibility.check(troupe.system(), folder.resolve("types.txt"));
              return null;
            });
  }

  @Test
  void checkTellsOrdinaryKeyFunctionsApart(TroupeTestKit troupe, @TempDir Path folder)
      throws IOException {
    List<Function<Cart, String>> keys =
        List.of(
            it -> "",
            it -> "" + it.customer() % 100,
            it -> "" + it.customer() % 1000,
            it -> it.tenant().orElse(""),
            it -> it.lines().getFirst().item(),
            it -> "" + it.billed(),
            it -> "" + it.paid(),
            it -> it.from().toString(),
            it -> it.to().toString());
    for (int i = 0; i < keys.size(); i++) {
      Transactions.get(troupe.system())
          .participant("p" + i, Cart.class, Long.class)
          .statePer(keys.get(i), 0L)
          .start();
    }
    Path file = folder.resolve("types.txt");
    Compatibility.check(troupe.system(), file);
    Compatibility.check(troupe.system(), file);

    assertThat(Files.readAllLines(file))
        .filteredOn(it -> it.contains("statePer = the key"))
        .map(it -> it.substring(it.indexOf('=')))
        .hasSameSizeAs(keys)
        .doesNotHaveDuplicates();
  }

  @Test
  void repeatedWaitRecognizesADuplicateByItsId(TroupeTestKit troupe) {
    var credited = new CopyOnWriteArrayList<String>();
    var signal = new Signal<>("top-up", Webhook.class);
    var flow = new SagaFlow<>("wallet", 1, String.class);
    var topUp = flow.await(signal, ofDays(30));
    flow.step("credit", it -> credited.add(it.get(topUp).event())).leavingNothing();
    flow.repeatFrom(topUp, it -> true);
    var wallets = Transactions.get(troupe.system()).sagas(flow);
    troupe.await(wallets.start("w", "ada"));

    for (var it : List.of(new Webhook("a", 1), new Webhook("b", 1), new Webhook("a", 2))) {
      assertThat(troupe.await(wallets.signal("w", signal, it))).isEqualTo(Signal.Delivery.ACCEPTED);
      troupe.skip(ofDays(1));
    }

    assertThat(credited).containsExactly("a", "b");
  }
}
