package dev.troupe.starter.sagas;

import static dev.troupe.transactions.saga.SagaStatus.ABANDONED;
import static dev.troupe.transactions.saga.SagaStatus.COMPENSATED;
import static dev.troupe.transactions.saga.SagaStatus.COMPENSATING;
import static dev.troupe.transactions.saga.SagaStatus.COMPLETED;
import static dev.troupe.transactions.saga.SagaStatus.PARKED;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.core.extension.Handles;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.RetryPolicy;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.journal.rows.Row;
import dev.troupe.journal.rows.Rows;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.saga.Remedies;
import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.SagaOperator;
import dev.troupe.transactions.typedsaga.Sagas;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An operator stops a saga and settles its steps, through {@link Sagas}. */
@Tag("slow")
class SagaRepairsTest {
  private static final String KEY = "k";

  private final Shop shop = new Shop(1, 1, Shop.SMALL_HEAP);
  private final SagaFlow<String> flow = new SagaFlow<>("sale", 1, String.class);
  private final List<String> calls = new ArrayList<>();

  @AfterEach
  void close() {
    shop.close();
  }

  private <R> R call(Function<Sagas<String>, CompletionStage<R>> request) {
    return shop.await(it -> request.apply(Transactions.get(it).sagas(flow)));
  }

  private Saga.Standing later() {
    shop.sim.runFor(ofSeconds(10));
    return call(it -> it.find(KEY)).orElseThrow();
  }

  private SagaStatus start() {
    call(it -> it.start(KEY, "anvil"));
    return later().status();
  }

  private SagaStatus resume() {
    boolean isResumed = call(it -> it.deadLetterQueue().retry(KEY));
    assertThat(isResumed).isTrue();
    return later().status();
  }

  private int resumeAll() {
    return call(it -> it.deadLetterQueue().retryAll());
  }

  private void stop() {
    call(it -> it.stop(KEY, "looking into it"));
  }

  private void reserve() {
    flow.step("reserve", it -> {}).compensatedBy((it, none) -> calls.add("release"));
  }

  private void saleWhoseRefundThrows(Exception failure) {
    reserve();
    flow.step("charge", it -> {})
        .compensatedBy(
            (it, none) -> {
              calls.add("refund");
              throw failure;
            });
    flow.check("address", it -> false);
  }

  @Test
  void failingRefundIsNotCalledOnceStoppedAndCanBeAbandoned() {
    saleWhoseRefundThrows(new IOException("the bank is down"));
    assertThat(start()).isEqualTo(COMPENSATING);
    stop();
    calls.clear();

    shop.restartAfter(ofMinutes(1), "");
    assertThat(resumeAll()).isZero();
    assertThat(later().note()).contains("looking into it", "the bank is down");
    call(it -> it.deadLetterQueue().drop(KEY));
    assertThat(later().status()).isEqualTo(ABANDONED);
    assertThat(calls).isEmpty();
  }

  @Test
  void refusedRefundIsSettledAndTheStockIsReleased() {
    saleWhoseRefundThrows(new RejectedException("the card is closed"));
    assertThat(start()).isEqualTo(PARKED);
    stop();
    assertThat(resumeAll()).isZero();
    call(it -> it.settleAsUndone(KEY, "charge", "sent a cheque"));
    assertThat(resumeAll()).isZero();

    assertThat(resume()).isEqualTo(COMPENSATED);
    assertThat(calls).containsExactly("refund", "release");
  }

  @Test
  void loopAfterThePivotIsSettledInOneRoundAndStoppedInAnother() {
    flow.step("subscribe", it -> {}).asPivot();
    var bill =
        flow.step(
            "bill",
            Long.class,
            it -> {
              if (it.round() == 2) {
                throw new RejectedException("declined");
              }
              calls.add("bill " + it.round());
              return it.round();
            });
    flow.sleep("period", ofSeconds(6));
    flow.repeatFrom(bill, it -> true);
    assertThat(start()).isEqualTo(PARKED);

    assertThatThrownBy(() -> call(it -> it.settleAsUndone(KEY, "bill#2", "declined")))
        .hasMessageContaining("'bill#2' as done, and no step as undone");
    call(it -> it.settleAsDone(KEY, "bill#2", "paid in cash", 2L));
    resume();
    stop();
    assertThat(later().status()).isEqualTo(PARKED);
    call(it -> it.deadLetterQueue().drop(KEY));

    assertThat(later().status()).isEqualTo(ABANDONED);
    assertThat(calls).containsExactly("bill 1", "bill 3");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void pivotInDoubtGoesTheWayItIsSettled(boolean isDone) {
    var isRetry = new AtomicBoolean();
    reserve();
    flow.step(
            "debit",
            it -> {
              throw isRetry.getAndSet(true)
                  ? new RejectedException("too low")
                  : new IOException("reset");
            })
        .asPivot();
    flow.step("ship", it -> calls.add("ship"));
    assertThat(start()).isEqualTo(PARKED);
    assertThatThrownBy(() -> call(it -> it.settleAsDone(KEY, "debit", "booked", 5)))
        .hasMessageContaining("settle it without one");

    call(
        it ->
            isDone
                ? it.settleAsDone(KEY, "debit", "booked")
                : it.settleAsUndone(KEY, "debit", "not booked"));

    assertThat(resume()).isEqualTo(isDone ? COMPLETED : COMPENSATED);
    assertThat(calls).containsExactly(isDone ? "ship" : "release");
  }

  @Test
  void openAttemptIsAwaitedAndItsUnstorableResultReplaced() {
    String huge = "x".repeat(1_000_000);
    var reply = new CompletableFuture<String>();
    var charge = flow.call("charge", String.class, it -> reply).asPivot();
    flow.step("ship", it -> calls.add(it.get(charge)));
    start();
    stop();
    assertThatThrownBy(() -> call(it -> it.settleAsUndone(KEY, "charge", "too slow")))
        .hasCauseInstanceOf(UnavailableException.class)
        .hasMessageContaining("open attempt of 'charge'");

    call(it -> CompletableFuture.completedStage(reply.complete(huge)));
    assertThat(later().note()).contains("cannot be stored");
    assertThat(resumeAll()).isZero();
    for (Object wrong : List.of(7, huge)) {
      assertThatThrownBy(() -> call(it -> it.settleAsDone(KEY, "charge", "booked", wrong)))
          .hasCauseInstanceOf(RejectedException.class)
          .hasMessageContaining("result of 'charge'");
    }
    call(it -> it.settleAsDone(KEY, "charge", "booked", "payment-7"));

    assertThat(resume()).isEqualTo(COMPLETED);
    assertThat(calls).containsExactly("payment-7");
  }

  @Test
  void lateSignalDoesNotContinueAStoppedSaga() {
    flow.step("transfer", it -> {}).asPivot();
    flow.await(Shop.APPROVAL, ofSeconds(1));
    assertThat(start()).isEqualTo(PARKED);
    stop();
    call(it -> it.signal(KEY, Shop.APPROVAL, true));

    assertThat(later().status()).isEqualTo(PARKED);
    assertThat(resume()).isEqualTo(COMPLETED);
  }

  @Test
  void lateSuccessDoesNotContinueAStoppedSagaAndCanBeSettled() {
    shop.restartAfter(ofSeconds(1), "troupe.calls.abandon-after = 2s");
    var reply = new CompletableFuture<String>();
    reserve();
    flow.call("charge", String.class, it -> reply)
        .retried(RetryPolicy.DEFAULT.withMaxAttempts(1), ofSeconds(1))
        .compensatedBy(
            (it, none) -> {
              throw new RejectedException("no such payment");
            });
    assertThat(call(it -> it.run(KEY, "anvil", ofMinutes(5))).status()).isEqualTo(PARKED);
    stop();
    call(it -> CompletableFuture.completedStage(reply.complete("payment-7")));

    assertThat(later().note()).contains("settle the step as undone");
    assertThat(calls).isEmpty();
    call(it -> it.settleAsUndone(KEY, "charge", "refunded by hand"));
    assertThat(resume()).isEqualTo(COMPENSATED);
    assertThat(calls).containsExactly("release");
  }

  @Test
  void storedSagaStaysStoredWhenShownAndCanBeStoppedAndSettled() {
    shop.place(0, 100);
    shop.sim.runFor(ofSeconds(10));
    List<String> stored = storedKeys();
    assertThat(stored).hasSizeGreaterThan(10);
    for (int order = 0; order < 100; order++) {
      assertThat(remedies(order))
          .isEqualTo(
              new Remedies(
                  true,
                  true,
                  false,
                  false,
                  List.of("signal:approval"),
                  List.of(),
                  List.of(),
                  false));
    }
    assertThat(storedKeys()).isEqualTo(stored);

    shop.each(0, 100, (system, it) -> shop.orders(system).stop(Shop.key(it), "recall"));
    shop.each(
        0,
        100,
        (system, it) ->
            shop.orders(system).settleAsUndone(Shop.key(it), "approval signal", "recall"));
    shop.each(0, 100, (system, it) -> shop.orders(system).deadLetterQueue().retry(Shop.key(it)));
    shop.sim.runFor(ofSeconds(10));
    assertThat(shop.statuses(0, 100)).hasSize(100).containsOnly(COMPENSATED);
    assertThat(shop.taken()).containsOnly(0);
  }

  private Remedies remedies(int order) {
    return shop.await(
            system -> {
              SortedMap<String, SagaOperator> operators = Handles.all(system, SagaOperator.class);
              return Objects.requireNonNull(operators.get("order"))
                  .remedies(RequestKey.of("order:" + Shop.key(order)));
            })
        .orElseThrow();
  }

  private List<String> storedKeys() {
    var shard = Rows.Reader.linearizable("saga|saga-order-0");
    return shop
        .await(it -> Rows.of(it, "").orElseThrow().scan(shard, "i", "", 1000))
        .rows()
        .stream()
        .map(Row::key)
        .toList();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void sagaThatWasStoppedBetweenTwoStepsCanBeCompensated(boolean isRefundedByHand) {
    flow.step("charge", it -> Thread.sleep(ofSeconds(15)))
        .compensatedBy((it, result) -> calls.add("refund"));
    flow.step("ship", it -> calls.add("ship")).asPivot();
    start();
    call(it -> it.stop(KEY, "suspicious"));
    later();
    if (isRefundedByHand) {
      call(it -> it.settleAsUndone(KEY, "charge", "refunded"));
    } else {
      call(it -> it.cancel(KEY, "fraud"));
    }

    assertThat(resume()).isEqualTo(SagaStatus.COMPENSATED);
    assertThat(calls).isEqualTo(isRefundedByHand ? List.of() : List.of("refund"));
  }

  @Test
  void cancelledSagaIsCompensatedWithoutItsUnstorableResult() {
    flow.step("charge", String.class, it -> null)
        .compensatedBy((it, result) -> calls.add("refund"));
    assertThat(start()).isEqualTo(SagaStatus.PARKED);
    call(it -> it.stop(KEY, "no result"));
    call(it -> it.cancel(KEY, "no result"));

    assertThat(resume()).isEqualTo(SagaStatus.COMPENSATED);
    assertThat(calls).containsExactly("refund");
  }
}
