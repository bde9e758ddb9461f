package dev.troupe.transactions.saga;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.core.node.TestNode;
import dev.troupe.transactions.saga.Participant.Perform;
import dev.troupe.transactions.saga.Saga.AlreadyStarted;
import dev.troupe.transactions.saga.Saga.Event;
import dev.troupe.transactions.saga.Saga.GetReply;
import dev.troupe.transactions.saga.Saga.NoSuchSaga;
import dev.troupe.transactions.saga.Saga.Page;
import dev.troupe.transactions.saga.Saga.Standing;
import dev.troupe.transactions.saga.Saga.StartReply;
import dev.troupe.transactions.saga.Saga.Started;
import dev.troupe.transactions.saga.SagaShard.Message;
import dev.troupe.transactions.saga.SagaShard.Routed;
import java.time.Duration;
import java.util.Optional;
import java.util.TreeSet;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.testkit.javadsl.EventSourcedBehaviorTestKit;
import org.apache.pekko.persistence.testkit.javadsl.PersistenceTestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The shard actor sends nothing before it is persisted, and resends persisted requests after a
 * restart.
 */
@SuppressWarnings("deprecation") // Retry must keep working
@Tag("slow")
class SagaShardTest {

  private static final Duration LONG = Duration.ofSeconds(30);

  private final ActorTestKit kit =
      ActorTestKit.create(EventSourcedBehaviorTestKit.config().withFallback(ConfigFactory.load()));
  private final TestNode node = new TestNode("n1", new TestNode.Directory(), 1);
  private final TestProbe<Perform> service = kit.createTestProbe(Perform.class);
  private final SagaSettings settings =
      ShardDriver.settings(
          "owners { service = n1 }, max-waiting = 1, snapshot-every = 10, max-recovering = 2");

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  private EventSourcedBehaviorTestKit<Message, Event, SagaState> shardActor() {
    return shardActor(Plans.order(1));
  }

  private EventSourcedBehaviorTestKit<Message, Event, SagaState> shardActor(
      SagaDefinition definition) {
    node.discovery().announce(Participant.key("service"), service.getRef());
    return EventSourcedBehaviorTestKit.create(
        kit.system(),
        SagaShard.create(
            new SagaShard.Spec(node, settings, Definitions.of(definition), 0), Duration.ofHours(1)),
        EventSourcedBehaviorTestKit.enabledSerializationSettings()
            .withVerifyCommands(
                false) // the shard's own; those of the protocol cross nodes in the simulation
            .withVerifyState(false));
  }

  /** Announces a new participant, which receives no earlier requests. */
  private TestProbe<Perform> fromNowOn() {
    TestProbe<Perform> later = kit.createTestProbe(Perform.class);
    node.discovery().announce(Participant.key("service"), later.getRef());
    return later;
  }

  private static Routed start(long sequence, ActorRef<StartReply> to) {
    return new Routed(
        new Saga.Start(ShardDriver.id(sequence), "order", Facts.of("item", "book"), to));
  }

  private static Standing get(EventSourcedBehaviorTestKit<Message, Event, SagaState> shardActor) {
    return (Standing)
        shardActor
            .<GetReply>runCommand(to -> new Routed(new Saga.Get(ShardDriver.id(1), to)))
            .reply();
  }

  @Test
  void startIsPersistedBeforeItIsAnsweredAndSent() {
    var shardActor = shardActor();
    var result = shardActor.<StartReply>runCommand(to -> start(1, to));
    assertThat(result.reply()).isEqualTo(new Started(ShardDriver.id(1), 1));
    assertThat(result.events().stream().flatMap(it -> EventBatch.unpack(it).stream()))
        .hasExactlyElementsOfTypes(Saga.SagaStarted.class, Saga.StepDecided.class);
    Perform first = service.receiveMessage();
    assertThat(first.step()).isEqualTo("reserve");
    assertThat(first.saga()).isEqualTo("web/1");
    assertThat(first.key().client()).startsWith("saga|n1-0@");
    assertThat(node.traced()).containsExactly("saga-started", "step-decided");
  }

  @Test
  void afterACrashTheSameRequestIsSentUnderTheSameKeyAndAStartIsNotRepeated() {
    var shardActor = shardActor();
    shardActor.<StartReply>runCommand(to -> start(1, to));
    Perform first = service.receiveMessage();
    TestProbe<Perform> later = fromNowOn();
    shardActor.restart();
    Perform again = later.receiveMessage(LONG);
    assertThat(again.key()).isEqualTo(first.key());
    assertThat(again.facts()).isEqualTo(first.facts());
    assertThat(shardActor.<StartReply>runCommand(to -> start(1, to)).reply())
        .isEqualTo(new AlreadyStarted(ShardDriver.id(1), 1));
  }

  /** A shard that was restarted with five sagas, and the requests that it has sent since. */
  private TestProbe<Perform> askedAfterACrash(Duration patience) {
    var step = Step.of("all", "service", "do", Known::facts).retried(Retry.of(9, patience));
    var shardActor = shardActor(SagaDefinition.named("order", 1).pivot(step).build());
    for (int i = 1; i <= 5; i++) {
      int sequence = i;
      shardActor.<StartReply>runCommand(to -> start(sequence, to));
    }
    TestProbe<Perform> later = fromNowOn();
    shardActor.restart();
    return later;
  }

  @Test
  void recoveredSagasResendAFewAtATime() {
    var asked = askedAfterACrash(Duration.ofMinutes(1));
    Perform first = asked.receiveMessage(LONG);
    assertThat(first.saga()).isEqualTo("web/1");
    assertThat(asked.receiveMessage(LONG).saga()).isEqualTo("web/2");
    asked.expectNoMessage(Duration.ofMillis(100));
    first.replyTo().tell(new Participant.Refused(first.key(), "out of stock"));
    assertThat(asked.receiveMessage(LONG).saga()).isEqualTo("web/3");
    asked.expectNoMessage(Duration.ofMillis(100));
  }

  @Test
  void timeoutReleasesTheRecoveryPermit() {
    var asked = askedAfterACrash(Duration.ofMillis(100));
    var sagas = new TreeSet<String>();
    asked.awaitAssert(
        LONG,
        () -> {
          sagas.add(asked.receiveMessage(LONG).saga());
          assertThat(sagas).hasSize(5);
          return null;
        });
  }

  @Test
  void parkedSagasHoldNoRecoveryPermit() {
    var shardActor = shardActor();
    for (int i = 1; i <= 2; i++) {
      int sequence = i;
      shardActor.<StartReply>runCommand(to -> start(sequence, to));
      for (int step = 0; step < 2; step++) {
        Perform perform = service.receiveMessage();
        perform.replyTo().tell(new Participant.Done(perform.key(), Facts.NONE));
      }
      Perform pivot = service.receiveMessage();
      pivot.replyTo().tell(new Participant.Expired(pivot.key()));
    }
    shardActor.<StartReply>runCommand(to -> start(3, to));
    Perform first = service.receiveMessage();
    first.replyTo().tell(new Participant.Overloaded(first.key()));
    service.receiveMessage(LONG); // Only a saga that is being retried recovers after parked ones.
    assertThat(get(shardActor).status()).isEqualTo(SagaStatus.PARKED);
    TestProbe<Perform> later = fromNowOn();
    shardActor.restart();
    assertThat(later.receiveMessage(LONG).saga()).isEqualTo("web/3");
  }

  @Test
  void failedWriteIsNeitherSentNorAnswered() {
    node.discovery().announce(Participant.key("service"), service.getRef());
    var shardActor =
        kit.spawn(
            SagaShard.create(
                new SagaShard.Spec(node, settings, Definitions.of(Plans.order(1)), 0)));
    var answers = kit.createTestProbe(StartReply.class);
    PersistenceTestKit.create(kit.system()).failNextPersisted("saga|n1-0");
    shardActor.tell(start(1, answers.getRef()));
    kit.createTestProbe().expectTerminated(shardActor, Duration.ofSeconds(20));
    answers.expectNoMessage();
    service.expectNoMessage();
    assertThat(node.traced()).isEmpty();
  }

  @Test
  void everythingOutlivesCrashesAndSnapshots() {
    var shardActor = shardActor();
    shardActor.<StartReply>runCommand(to -> start(1, to));
    for (int i = 0; i < 4; i++) {
      Perform perform = service.receiveMessage();
      perform.replyTo().tell(new Participant.Done(perform.key(), Facts.of("receipt", i)));
      int steps = i + 1;
      service.awaitAssert(
          () -> {
            assertThat(get(shardActor).steps().stream().filter(s -> s.status() == StepStatus.DONE))
                .hasSize(steps);
            return null;
          });
    }
    Standing before = get(shardActor);
    assertThat(before.status()).isEqualTo(SagaStatus.COMPLETED);
    shardActor.restart();
    assertThat(get(shardActor)).isEqualTo(before);
    assertThat(shardActor.<StartReply>runCommand(to -> start(1, to)).reply())
        .isEqualTo(new AlreadyStarted(ShardDriver.id(1), 1));
  }

  @Test
  void awaitRepliesOnCompletionAndAtOnceToExcessWaiters() {
    var shardActor = shardActor();
    shardActor.<StartReply>runCommand(to -> start(1, to));
    var patient = kit.createTestProbe(GetReply.class);
    var late = kit.createTestProbe(GetReply.class);
    shardActor.runCommand(new Routed(new Saga.AwaitEnd(ShardDriver.id(1), patient.getRef())));
    shardActor.runCommand(new Routed(new Saga.AwaitEnd(ShardDriver.id(1), late.getRef())));
    assertThat(((Standing) late.receiveMessage()).status()).isEqualTo(SagaStatus.RUNNING);
    shardActor.runCommand(new Routed(new Saga.AwaitEnd(ShardDriver.id(9), late.getRef())));
    assertThat(late.receiveMessage()).isEqualTo(new NoSuchSaga(ShardDriver.id(9)));
    patient.expectNoMessage(Duration.ofMillis(50));
    Perform perform = service.receiveMessage();
    perform.replyTo().tell(new Participant.Refused(perform.key(), "out of stock"));
    var end = (Standing) patient.receiveMessage();
    assertThat(end.status()).isEqualTo(SagaStatus.COMPENSATED);
    assertThat(end.note()).isEqualTo("reserve was refused: out of stock");
  }

  @Test
  void pagesListByIdAndCount() {
    var shardActor = shardActor();
    for (int i = 3; i >= 1; i--) {
      int sequence = i;
      shardActor.<StartReply>runCommand(to -> start(sequence, to));
    }
    Page first = page(shardActor, Optional.empty());
    assertThat(first.sagas())
        .extracting(Saga.Summary::id)
        .containsExactly(ShardDriver.id(1), ShardDriver.id(2));
    assertThat(first.more()).isTrue();
    assertThat(first.counts()).containsEntry(SagaStatus.RUNNING, 3L).hasSize(1);
    Page second = page(shardActor, Optional.of(ShardDriver.id(2)));
    assertThat(second.sagas()).extracting(Saga.Summary::id).containsExactly(ShardDriver.id(3));
    assertThat(second.more()).isFalse();
  }

  private static Page page(
      EventSourcedBehaviorTestKit<Message, Event, SagaState> shardActor,
      Optional<dev.troupe.core.idempotent.RequestKey> after) {
    return shardActor
        .<Page>runCommand(
            to -> new Routed(new Saga.ListSagas(Optional.of(SagaStatus.RUNNING), after, 2, to)))
        .reply();
  }
}
