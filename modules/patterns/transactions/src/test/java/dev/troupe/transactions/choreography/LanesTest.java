package dev.troupe.transactions.choreography;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.transactions.choreography.Participation.Noted;
import dev.troupe.transactions.choreography.SagaView.Heard;
import dev.troupe.transactions.outbox.Sink;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.saga.Service;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.apache.pekko.persistence.journal.Tagged;
import org.apache.pekko.persistence.journal.WriteEventAdapter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Lanes of events: one is undeliverable, or the events were persisted before there were lanes. */
class LanesTest {

  private static final List<Long> ORDERS = LongStream.rangeClosed(1, 20).boxed().toList();

  private static int lane(long order) {
    return new DomainEvent(ChoreographedShop.id(order), "", null, "", 0, 0, 0, List.of()).lane();
  }

  @Tag("slow")
  @Test
  void undeliverableSagaBlocksOnlyItsLane() {
    UnaryOperator<Sink> deaf =
        sink ->
            (message, deadline) ->
                DomainEvent.parse(message.payload())
                        .orElseThrow()
                        .saga()
                        .equals(ChoreographedShop.id(1))
                    ? CompletableFuture.failedStage(new IOException("lost"))
                    : sink.send(message, deadline);
    try (var play = new ChoreographedShop(1, new Service.Faults(), deaf, event -> {})) {
      ORDERS.forEach(play::order);
      var others = ORDERS.stream().filter(order -> lane(order) != lane(1)).toList();
      assertThat(others).hasSizeGreaterThan(10);
      play.sim.eventually(
          Duration.ofSeconds(30),
          "all others end",
          () ->
              others.stream()
                  .allMatch(
                      order ->
                          play.observed.standings.containsKey(ChoreographedShop.id(order))
                              && play.status(order) == SagaStatus.COMPLETED));
    }
  }

  /** Writes events as they were before there were lanes. */
  static final class Former implements WriteEventAdapter {

    static boolean on;

    @Override
    public String manifest(Object event) {
      return "";
    }

    @Override
    public Object toJournal(Object event) {
      var tagged = (Tagged) event;
      return on ? new Tagged(former(tagged.payload()), tagged.tags()) : event;
    }

    private static Object former(Object event) {
      return switch (event) {
        case Noted it -> new Noted(it.event(), it.answered(), it.begun(), 0, "", false);
        case Heard it -> new Heard(it.event(), 0, "");
        default -> event;
      };
    }
  }

  /** While the owner was down, the participants have finished these sagas and evicted them. */
  @Tag("slow")
  @Test
  void eventsFromBeforeLanesAreDeliveredAndAppliedOnce() {
    String adapter =
        """
        troupe.journal.event-adapters.former = "%s"
        troupe.journal.event-adapter-bindings { "%s" = former }
        """
            .formatted(Former.class.getName(), Tagged.class.getName());
    var keys = new TreeSet<String>();
    UnaryOperator<Sink> noted =
        sink ->
            (message, deadline) -> {
              keys.add(message.key());
              return sink.send(message, deadline);
            };
    Former.on = true;
    try (var play = new ChoreographedShop(1, adapter, new Service.Faults(), noted, event -> {})) {
      ORDERS.forEach(play::order);
      play.sim.eventually(
          Duration.ofSeconds(30),
          "all have begun",
          () -> !play.observed.placed.containsValue(false));
      play.sim.node("sagas").crash();
      play.sim.runFor(Duration.ofSeconds(20));
      assertThat(keys).allMatch(key -> !key.contains(":"));

      Former.on = false;
      ChoreographedShop.SERVICES.forEach(service -> play.sim.node(service).crash());
      ChoreographedShop.SERVICES.forEach(service -> play.sim.node(service).restart());
      play.sim.node("sagas").restart();
      play.check();
      play.order(99);
      play.check();
      assertThat(keys).anyMatch(key -> key.endsWith(":" + lane(99)));
    } finally {
      Former.on = false;
    }
  }
}
