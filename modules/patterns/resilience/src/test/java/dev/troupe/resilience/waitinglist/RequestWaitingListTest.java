package dev.troupe.resilience.waitinglist;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.resilience.CallNotPermittedException;
import dev.troupe.resilience.SimulatedHost;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RequestWaitingListTest {

  private record Receipt(RequestId request, int cents) implements Reply {}

  private final SimulatedHost host = new SimulatedHost("");
  private final RequestWaitingList<Receipt> list = list();
  private final List<RequestId> sent = new ArrayList<>();

  @AfterEach
  void end() {
    host.close();
  }

  private RequestWaitingList<Receipt> list() {
    return host.there(system -> new RequestWaitingList<>("bank", 3, system, host.context()));
  }

  private CompletableFuture<Receipt> ask(RequestWaitingList<Receipt> whom) {
    return host.there(
        system -> whom.ask(host.deadline(Duration.ofSeconds(1)), sent::add).toCompletableFuture());
  }

  @Test
  void replyIsMatchedToItsRequest() {
    var first = ask(list);
    var second = ask(list);
    assertThat(list.answered(new Receipt(sent.get(1), 5))).isTrue();
    assertThat(second).isCompletedWithValueMatching(receipt -> receipt.cents() == 5);
    assertThat(first).isNotDone();
    assertThat(list.answered(new Receipt(sent.get(1), 6))).isFalse();
    assertThat(list.answered(new Receipt(null, 6))).isFalse();
  }

  /** The node was restarted, and counts its requests from 1 again. */
  @Test
  void replyToAnEarlierGenerationIsIgnored() {
    ask(list);
    var reborn = list();
    var waiting = ask(reborn);
    assertThat(sent.get(0).number()).isEqualTo(sent.get(1).number());
    assertThat(reborn.answered(new Receipt(sent.get(0), 5))).isFalse();
    assertThat(waiting).isNotDone();
  }

  @Test
  void excessRequestsAreRejectedAtOnce() {
    var waiting = List.of(ask(list), ask(list), ask(list));
    assertThatThrownBy(() -> ask(list).getNow(null))
        .hasCauseInstanceOf(CallNotPermittedException.class)
        .hasMessageContaining("3 requests are already waiting for bank");
    host.pass(Duration.ofSeconds(2));
    assertThat(waiting).allSatisfy(it -> assertThat(it).isCompletedExceptionally());
    assertThat(list.size()).isZero();
    assertThat(list.answered(new Receipt(sent.getFirst(), 5))).isFalse();
    assertThat(ask(list)).isNotDone();
  }

  @Test
  void requestThatCannotBeSentFailsAtOnce() {
    var failed =
        host.there(
            system ->
                list.ask(
                        host.deadline(Duration.ofSeconds(1)),
                        id -> {
                          throw new IllegalStateException("cannot be sent");
                        })
                    .toCompletableFuture());
    assertThatThrownBy(() -> failed.getNow(null)).hasMessageContaining("cannot be sent");
    assertThat(list.size()).isZero();
  }
}
