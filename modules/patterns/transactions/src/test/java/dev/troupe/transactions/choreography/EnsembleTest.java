package dev.troupe.transactions.choreography;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.trace.TraceEvent;
import dev.troupe.transactions.saga.Facts;
import dev.troupe.transactions.saga.Participant.Perform;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.saga.Service;
import java.time.Duration;
import java.util.ArrayList;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Choreographed orders, with a crash at every point. */
@Execution(ExecutionMode.CONCURRENT) // each story is a simulation of its own
@Tag("slow")
@Tag("sweep")
class EnsembleTest {

  /**
   * @param refused the action to refuse; empty for none
   */
  private static Service.Faults refusing(String refused) {
    return new Service.Faults() {
      @Override
      protected boolean refuses(Perform perform) {
        return perform.what().equals(refused);
      }
    };
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "reserve", "charge", "book", "ship"})
  void refusalOfAnyActionCompensatesTheOthers(String refused) {
    try (var play =
        new ChoreographedShop(1, refusing(refused), UnaryOperator.identity(), event -> {})) {
      for (int i = 1; i <= 5; i++) {
        play.order(i);
      }
      play.check();
      assertThat(play.status(3))
          .isEqualTo(refused.isEmpty() ? SagaStatus.COMPLETED : SagaStatus.COMPENSATED);
    }
  }

  @Test
  void largestDataReachesEveryParticipantAlthoughItsJsonIsTwiceAsLong() {
    try (var shop =
        new ChoreographedShop(1, refusing("ship"), UnaryOperator.identity(), event -> {})) {
      shop.observed.data = Facts.of("item", "\"".repeat(Facts.MOST_BYTES - 4));
      for (int i = 1; i <= 5; i++) {
        shop.order(i);
      }
      shop.check();
      assertThat(shop.status(5)).isEqualTo(SagaStatus.COMPENSATED);
    }
  }

  /** With this many orders, a retry timer shares a write with the start of a new request. */
  @Test
  void requestIsNotRetriedInTheWriteThatBeginsIt() {
    var retries = new ArrayList<TraceEvent>();
    Consumer<TraceEvent> onEvent =
        event ->
            Stream.of(event).filter(it -> it.what().equals("step-retried")).forEach(retries::add);
    try (var play = new ChoreographedShop(1, refusing(""), UnaryOperator.identity(), onEvent)) {
      play.sim.runFor(Duration.ofSeconds(5));
      for (int i = 1; i <= 240; i++) {
        play.order(i);
        play.sim.runFor(Duration.ofMillis(3));
      }
      play.sim.runFor(Duration.ofSeconds(2));
      assertThat(play.status(240)).isEqualTo(SagaStatus.COMPLETED);
      assertThat(retries).isEmpty();
    }
  }

  /** Runs one order, and crashes this node at its n-th trace event or disk write. */
  private static boolean crashes(String refused, String node, boolean atWrite, int n) {
    var events = new int[1];
    var plays = new ChoreographedShop[1];
    try (var play =
        new ChoreographedShop(
            1,
            refusing(refused),
            UnaryOperator.identity(),
            event -> {
              if (!atWrite && event.node().equals(node) && ++events[0] == n) {
                plays[0].sim.node(node).crash();
              }
            })) {
      plays[0] = play;
      var crashed = new boolean[1];
      play.sim.always(
          "who is down comes back",
          () -> {
            if (!play.sim.node(node).isUp() && !crashed[0]) {
              crashed[0] = true;
              play.sim.after(Duration.ofMillis(700), play.sim.node(node)::restart);
            }
            return true;
          });
      if (atWrite) {
        play.sim.node(node).disk().crashAtWrite(n);
      }
      play.order(1);
      play.check();
      assertThat(play.status(1))
          .isEqualTo(refused.isEmpty() ? SagaStatus.COMPLETED : SagaStatus.COMPENSATED);
      return crashed[0];
    } catch (AssertionError | RuntimeException e) {
      throw new AssertionError(
          "'%s' refused, %s %d of %s: %s"
              .formatted(refused, atWrite ? "write" : "event", n, node, e),
          e);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"sagas", "payments"})
  void participantReactsOnceAfterACrashAtAnyPoint(String node) {
    for (boolean atWrite : new boolean[] {false, true}) {
      int n = 1;
      while (crashes("book", node, atWrite, n)) {
        n += atWrite ? 3 : 1; // trying every write takes a minute
      }
      assertThat(n).isGreaterThan(atWrite ? 20 : 2);
    }
  }

  /** After a supervisor restart, the report of the previous child can still be in the mailbox. */
  @Test
  void duplicateReportStartsNoSecondOutbox() {
    try (var shop = new ChoreographedShop(1, refusing(""), UnaryOperator.identity(), event -> {})) {
      shop.sim.runFor(Duration.ofSeconds(1));
      shop.sim.node("sagas").tell("order-home");
      shop.order(1);
      shop.check();
    }
  }
}
