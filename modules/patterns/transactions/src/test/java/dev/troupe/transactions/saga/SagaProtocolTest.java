package dev.troupe.transactions.saga;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.node.TestNode;
import dev.troupe.transactions.saga.Participant.Perform;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.ManualTime;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.testkit.javadsl.EventSourcedBehaviorTestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * An orchestrated saga by example. Probes act as the participants of an order. The journal is in
 * memory, and time is manual, so no request times out.
 */
class SagaProtocolTest {

  private static final Config CONFIG =
      ConfigFactory.parseString(
              """
      pekko.actor.provider = local
      pekko.actor.testkit.typed.timefactor = 10 # probes wait for 30 s
      troupe.saga { shards = 1, owners { stock = n1, payments = n1 } }
      """)
          .withFallback(EventSourcedBehaviorTestKit.config())
          .withFallback(ConfigFactory.load());
  private static final SagaDefinition ORDER =
      SagaDefinition.named("order", 1)
          .step(Step.of("stock", "reserve").undoneBy("release"))
          .pivot(Step.of("payments", "charge"))
          .build();
  private static final RequestKey ID = new RequestKey("web", 1);

  private final ActorTestKit kit = ActorTestKit.create(ManualTime.config().withFallback(CONFIG));
  private final TestProbe<Perform> stock = kit.createTestProbe();
  private final TestProbe<Perform> payments = kit.createTestProbe();
  private ActorRef<Saga.Command> orchestrator;
  private int incarnation;

  @BeforeEach
  void startAnOrder() {
    startOrchestrator();
    assertThat(sendStart()).isEqualTo(new Saga.Started(ID, 1));
  }

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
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

  /** The orchestrator routes each saga to a shard, which is the persistent actor. */
  @Test
  void shardStoresARequestBeforeItSendsIt() {
    TestProbe<Perform> warehouse = kit.createTestProbe();
    var node = new TestNode("n1", new TestNode.Directory(), ++incarnation, () -> 0);
    node.discovery().announce(Participant.key("stock"), warehouse.ref());
    kit.stop(orchestrator);
    var spec = new SagaShard.Spec(node, SagaSettings.from(CONFIG), Definitions.of(ORDER), 1);
    EventSourcedBehaviorTestKit<SagaShard.Message, Saga.Event, SagaState> shard =
        EventSourcedBehaviorTestKit.create(
            kit.system(),
            SagaShard.create(spec),
            EventSourcedBehaviorTestKit.disabledSerializationSettings());

    var result =
        shard.<Saga.StartReply>runCommand(
            client -> new SagaShard.Routed(new Saga.Start(ID, "order", Facts.NONE, client)));

    assertThat(result.reply()).isEqualTo(new Saga.Started(ID, 1));
    assertThat(result.events().stream().flatMap(it -> EventBatch.unpack(it).stream()))
        .hasExactlyElementsOfTypes(Saga.SagaStarted.class, Saga.StepDecided.class);
    expectRequest(warehouse, "reserve");
  }

  private void startOrchestrator() {
    var node = new TestNode("n1", new TestNode.Directory(), ++incarnation, () -> 0);
    node.discovery().announce(Participant.key("stock"), stock.ref());
    node.discovery().announce(Participant.key("payments"), payments.ref());
    kit.spawn(SagaOrchestrator.create(node, SagaSettings.from(CONFIG), Definitions.of(ORDER)));
    // The orchestrator drops commands until it has announced itself.
    var announced = node.discovery().peers(Saga.KEY);
    orchestrator = stock.awaitAssert(() -> announced.find(node.id()).orElseThrow());
  }

  private Saga.StartReply sendStart() {
    TestProbe<Saga.StartReply> client = kit.createTestProbe();
    orchestrator.tell(new Saga.Start(ID, "order", Facts.of("item", "book"), client.ref()));
    return client.receiveMessage();
  }

  private SagaStatus awaitOutcome() {
    TestProbe<Saga.GetReply> client = kit.createTestProbe();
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
