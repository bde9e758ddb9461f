package com.example.protocols;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.testkit.ProtocolTestKit;
import dev.troupe.transactions.saga.Definitions;
import dev.troupe.transactions.saga.Facts;
import dev.troupe.transactions.saga.Participant;
import dev.troupe.transactions.saga.Participant.Perform;
import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.saga.SagaDefinition;
import dev.troupe.transactions.saga.SagaOrchestrator;
import dev.troupe.transactions.saga.SagaSettings;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.saga.Step;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * An orchestrated saga by example. Probes act as the participants of an order. The journal is in
 * memory, and time is manual, so no request times out.
 */
class SagaProtocolTest {

  private static final SagaDefinition ORDER =
      SagaDefinition.named("order", 1)
          .step(Step.of("stock", "reserve").undoneBy("release"))
          .pivot(Step.of("payments", "charge"))
          .build();
  private static final RequestKey ID = new RequestKey("web", 1);

  @AutoClose
  private final ProtocolTestKit kit =
      ProtocolTestKit.create("troupe.saga { shards = 1, owners { stock = n1, payments = n1 } }");

  private final TestProbe<Perform> stock = kit.probe("n1", Participant.key("stock"));
  private final TestProbe<Perform> payments = kit.probe("n1", Participant.key("payments"));
  private ActorRef<Saga.Command> orchestrator;

  @BeforeEach
  void startAnOrder() {
    startOrchestrator();
    assertThat(sendStart()).isEqualTo(new Saga.Started(ID, 1));
  }

  @Test
  void sagaCompletesWhenEveryStepSucceeds() {
    succeed(expectRequest(stock, "reserve"));
    succeed(expectRequest(payments, "charge"));

    assertThat(awaitOutcome()).isEqualTo(SagaStatus.COMPLETED);
  }

  @Test
  void refusedStepCompensatesTheEarlierOne() {
    succeed(expectRequest(stock, "reserve"));
    Perform charge = expectRequest(payments, "charge");
    charge.replyTo().tell(new Participant.Refused(charge.key(), "card declined"));

    succeed(expectRequest(stock, "release"));
    assertThat(awaitOutcome()).isEqualTo(SagaStatus.COMPENSATED);
  }

  @Test
  void restartedOrchestratorResendsThePendingRequestUnderTheSameKey() {
    succeed(expectRequest(stock, "reserve"));
    Perform unanswered = expectRequest(payments, "charge");

    kit.stop(orchestrator);
    startOrchestrator();

    Perform resent = expectRequest(payments, "charge");
    assertThat(resent.key()).as("lets the participant deduplicate").isEqualTo(unanswered.key());
    assertThat(sendStart()).as("a client's retry").isEqualTo(new Saga.AlreadyStarted(ID, 1));
    succeed(resent);
    assertThat(awaitOutcome()).isEqualTo(SagaStatus.COMPLETED);
  }

  private void startOrchestrator() {
    var settings = SagaSettings.from(kit.config());
    orchestrator =
        kit.spawn(SagaOrchestrator.create(kit.node("n1"), settings, Definitions.of(ORDER)));
  }

  private Saga.StartReply sendStart() {
    TestProbe<Saga.StartReply> client = kit.probe();
    orchestrator.tell(new Saga.Start(ID, "order", Facts.of("item", "book"), client.ref()));
    return client.receiveMessage();
  }

  private SagaStatus awaitOutcome() {
    TestProbe<Saga.GetReply> client = kit.probe();
    orchestrator.tell(new Saga.AwaitEnd(ID, client.ref()));
    return client.expectMessageClass(Saga.Standing.class).status();
  }

  private static Perform expectRequest(TestProbe<Perform> participant, String action) {
    Perform request = participant.receiveMessage();
    assertThat(request.what()).isEqualTo(action);
    return request;
  }

  private static void succeed(Perform request) {
    request.replyTo().tell(new Participant.Done(request.key(), Facts.NONE));
  }
}
