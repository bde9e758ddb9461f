package com.example.guides.fivepatterns;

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
import dev.troupe.transactions.saga.Step;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.junit.jupiter.api.Test;

class SagaTest {

  @Test
  void restartedOrchestratorRepeatsItsRequestUnderTheSameKey() {
    try (var kit = ProtocolTestKit.create("troupe.saga { shards = 1, owners.payments = n1 }")) {
      var order = SagaDefinition.named("order", 1).pivot(Step.of("payments", "charge")).build();
      var settings = SagaSettings.from(kit.config());
      TestProbe<Perform> payments = kit.probe("n1", Participant.key("payments"));
      TestProbe<Saga.StartReply> client = kit.probe();
      var orchestrator =
          kit.spawn(SagaOrchestrator.create(kit.node("n1"), settings, Definitions.of(order)));

      orchestrator.tell(
          new Saga.Start(new RequestKey("web", 1), "order", Facts.NONE, client.ref()));
      Perform unanswered = payments.receiveMessage();

      kit.stop(orchestrator);
      kit.spawn(SagaOrchestrator.create(kit.node("n1"), settings, Definitions.of(order)));
      assertThat(payments.receiveMessage().key()).isEqualTo(unanswered.key());
    }
  }
}
