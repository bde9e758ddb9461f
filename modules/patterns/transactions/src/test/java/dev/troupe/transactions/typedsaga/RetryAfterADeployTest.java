package dev.troupe.transactions.typedsaga;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.extension.OutcomeUnknownException;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.simulation.Release;
import dev.troupe.simulation.Simulation;
import dev.troupe.transactions.Transactions;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A caller repeats a request after a deploy has added a field to its class, and filled it. */
class RetryAfterADeployTest {
  record Payment(int cents) {}

  record LaterPayment(int cents, String currency) {}

  record RenamedPayment(int amount) {}

  /** One build of the application. */
  private static final class Build<T> {
    private final Class<T> type;
    private final Function<T, Integer> cents;
    private Sagas<T> sagas;
    private SagaParticipant<T, Integer> account;

    Build(Class<T> type, Function<T, Integer> cents) {
      this.type = type;
      this.cents = cents;
    }

    Release release() {
      var flow = new SagaFlow<>("payment", 1, type);
      flow.await(new Signal<>("approval", String.class), Duration.ofMinutes(10));
      return Release.of(
          "1.0.0",
          node ->
              Behaviors.setup(
                  context -> {
                    var transactions = Transactions.get(context.getSystem());
                    account =
                        transactions
                            .participant("account", type, Integer.class)
                            .statePer(any -> "", 0)
                            .action("add", (sum, payment) -> sum + cents.apply(payment))
                            .start();
                    sagas = transactions.sagas(flow);
                    return Behaviors.empty();
                  }));
    }
  }

  private final Build<Payment> before = new Build<>(Payment.class, Payment::cents);
  private final Build<LaterPayment> after = new Build<>(LaterPayment.class, LaterPayment::cents);
  private final Simulation sim =
      Simulation.seeded(1).nodes(1, before.release()).start().runFor(ofSeconds(1));

  @AfterEach
  void close() {
    sim.close();
  }

  @Test
  void startIsARetryUnlessAFieldOfBothBuildsDiffers() {
    assertThat(isRejected(() -> before.sagas.start("key", new Payment(5)))).isFalse();
    deploy(after);

    assertThat(isRejected(() -> after.sagas.start("key", new LaterPayment(5, "EUR")))).isFalse();
    assertThat(isRejected(() -> after.sagas.start("key", new LaterPayment(6, "EUR")))).isTrue();
  }

  @Test
  void performIsARetryUnlessAFieldOfBothBuildsDiffers() {
    assertThat(isRejected(() -> before.account.perform("key", "add", new Payment(5)))).isFalse();
    deploy(after);

    assertThat(isRejected(() -> after.account.perform("key", "add", new LaterPayment(5, "EUR"))))
        .isFalse();
    assertThat(isRejected(() -> after.account.perform("key", "add", new LaterPayment(6, "EUR"))))
        .isTrue();
    assertThat(await(() -> after.account.state("")).join()).isEqualTo(5);
  }

  @Test
  void fieldMayBeFilledOneReleaseAfterItWasAdded() {
    deploy(after);
    assertThat(isRejected(() -> after.sagas.start("key", new LaterPayment(5, null)))).isFalse();
    assertThat(isRejected(() -> after.sagas.start("key", new LaterPayment(5, "EUR")))).isFalse();
    assertThat(isRejected(() -> after.sagas.start("key", new LaterPayment(6, "EUR")))).isTrue();
  }

  @Test
  void startHasAnUnknownOutcomeIfTheFirstDataCannotBeRead() {
    assertThat(isRejected(() -> before.sagas.start("key", new Payment(5)))).isFalse();
    var renamed = new Build<>(RenamedPayment.class, RenamedPayment::amount);
    deploy(renamed);

    assertThat(await(() -> renamed.sagas.start("key", new RenamedPayment(5))).exceptionNow())
        .isInstanceOf(OutcomeUnknownException.class);
  }

  private void deploy(Build<?> build) {
    sim.node("n1").deploy(build.release());
    sim.node("n1").crash();
    sim.node("n1").restart();
    sim.runFor(ofSeconds(3));
  }

  private boolean isRejected(Supplier<CompletionStage<?>> request) {
    CompletableFuture<Object> outcome = await(() -> request.get().thenApply(it -> it));
    if (outcome.isCompletedExceptionally()) {
      assertThat(outcome.exceptionNow())
          .isInstanceOf(RejectedException.class)
          .hasMessageContaining("other data");
    }
    return outcome.isCompletedExceptionally();
  }

  private <R> CompletableFuture<R> await(Supplier<CompletionStage<R>> request) {
    var outcome = new CompletableFuture<CompletionStage<R>>();
    sim.node("n1").call("request", system -> outcome.complete(request.get()));
    CompletableFuture<R> result = outcome.thenCompose(stage -> stage);
    sim.eventually(ofSeconds(30), "the request completes", result::isDone);
    return result;
  }
}
