package dev.troupe.transactions.failures;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.failures.Application.Sale;
import dev.troupe.transactions.outbox.Outbox;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A deploy adds an outbox to an application that has history. */
class NewOutboxTest {

  private final List<String> sent = new ArrayList<>();

  private Optional<Outbox> none(ActorSystem<?> system) {
    return Optional.empty();
  }

  private Function<ActorSystem<?>, Optional<Outbox>> outbox(boolean startsFromNow) {
    return system -> {
      var builder = Transactions.get(system).outbox("sales", Sale.class);
      return Optional.of(
          (startsFromNow ? builder.startingFromNow() : builder)
              .handle((message, sale) -> sent.add(sale.item())));
    };
  }

  @Test
  void publishesAllHistoryByDefault() {
    try (var app = new Application<>(1, this::none)) {
      app.sell("ada", "old");
      app.deploy(outbox(false));

      assertThat(sent).containsExactly("old");
    }
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void skipsOnlyTheHistoryBeforeItsFirstStart(int nodes) {
    try (var app = new Application<>(nodes, this::none)) {
      app.sell("ada", "old", "older");
      app.deploy(outbox(true));
      app.sell("ada", "tea");
      app.deploy(this::none);
      app.sell("ada", "jam");
      app.deploy(outbox(true));

      assertThat(sent).containsExactly("tea", "jam");
    }
  }

  @Test
  void remembersAStartWithoutAnyEvent() {
    try (var app = new Application<>(1, outbox(true))) {
      app.deploy(this::none);
      app.sell("ada", "tea");
      app.deploy(outbox(true));

      assertThat(sent).containsExactly("tea");
    }
  }

  @Test
  void clockThatIsAheadAtTheStartSkipsNoLaterEvent() {
    try (var app = new Application<>(1, this::none)) {
      app.sell("ada", "old");
      app.sim.node("n1").clocks().jump(ofDays(1));
      app.deploy(outbox(true));
      app.sim.node("n1").clocks().jump(ofDays(-1));
      app.sell("ada", "tea");

      assertThat(sent).containsExactly("tea");
    }
  }

  @Test
  void outboxThatHasNeverDeliveredKeepsItsPendingMessages() {
    Function<ActorSystem<?>, Optional<Outbox>> failing =
        it ->
            Optional.of(
                Transactions.get(it)
                    .outbox("sales", Sale.class)
                    .handle(
                        (message, sale) -> {
                          throw new IOException("503");
                        }));
    try (var app = new Application<>(1, failing)) {
      app.sell("ada", "tea", "jam");
      app.deploy(outbox(true));

      assertThat(sent).containsExactly("tea", "jam");
    }
  }

  @Test
  void oldEventFromAWrongClockDoesNotEndTheHistory() {
    try (var app = new Application<>(1, this::none)) {
      app.sim.node("n1").clocks().jump(ofDays(30));
      app.sell("ada", "from the future");
      app.sim.node("n1").clocks().jump(ofDays(-30));
      app.sell("bob", "old");
      app.deploy(outbox(true));

      assertThat(sent).isEmpty();
    }
  }

  @Test
  void resetPublishesTheHistoryThatWasSkipped() {
    try (var app = new Application<>(1, this::none)) {
      app.sell("ada", "old");
      app.deploy(outbox(true));
      app.ask(it -> it.orElseThrow().resetOffset());
      app.sim.runFor(ofSeconds(2));

      assertThat(sent).containsExactly("old");
    }
  }
}
