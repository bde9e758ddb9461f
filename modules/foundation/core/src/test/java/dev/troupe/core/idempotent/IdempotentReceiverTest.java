package dev.troupe.core.idempotent;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.core.Wire;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.testkit.PersistenceTestKitPlugin;
import org.apache.pekko.persistence.testkit.PersistenceTestKitSnapshotPlugin;
import org.apache.pekko.persistence.testkit.ProcessingSuccess;
import org.apache.pekko.persistence.testkit.StorageFailure;
import org.apache.pekko.persistence.testkit.WriteEvents;
import org.apache.pekko.persistence.testkit.javadsl.PersistenceTestKit;
import org.apache.pekko.persistence.testkit.javadsl.SnapshotTestKit;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.SnapshotAdapter;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class IdempotentReceiverTest {

  private static final ActorTestKit KIT =
      ActorTestKit.create(
          PersistenceTestKitPlugin.getInstance()
              .config()
              .withFallback(PersistenceTestKitSnapshotPlugin.config())
              .withFallback(ConfigFactory.load()));
  private static final PersistenceTestKit EVENTS = PersistenceTestKit.create(KIT.system());
  private static final SnapshotTestKit SNAPSHOTS = SnapshotTestKit.create(KIT.system());
  private static final String ID = "till";
  private static final SessionSettings SETTINGS = new SessionSettings(Duration.ofHours(1), 3);

  private Instant now = Instant.EPOCH;
  private final TestProbe<String> client = KIT.createTestProbe();

  /** How the till answers. */
  private enum How {
    BY_THEN_REPLY,
    BY_THEN_RUN,
    BEFORE,
    LATER
  }

  private record Pay(RequestKey key, int cents, How how, ActorRef<String> replyTo)
      implements Keyed<String> {
    @Override
    public Pay withReplyTo(ActorRef<String> other) {
      return new Pay(key, cents, how, other);
    }

    @Override
    public String content() {
      return "" + cents;
    }

    @Override
    public String refusal(Refusal why) {
      return why.name();
    }
  }

  private record Count(ActorRef<Integer> replyTo) {}

  private record Paid(int cents) implements Wire {}

  /** Its state is mutable: an event that is applied twice is counted twice. */
  private static final class Till extends EventSourcedBehavior<Object, Paid, List<Integer>> {

    private final List<ActorRef<String>> owed = new ArrayList<>();

    Till() {
      super(
          PersistenceId.ofUniqueId(ID),
          SupervisorStrategy.restartWithBackoff(
              Duration.ofMillis(1), Duration.ofMillis(1), 0)); // goes on after a failed write
    }

    @Override
    public List<Integer> emptyState() {
      return new ArrayList<>();
    }

    @Override
    public CommandHandler<Object, Paid, List<Integer>> commandHandler() {
      return (state, command) ->
          switch (command) {
            case Pay pay -> pay(state, pay);
            case Count count -> Effect().reply(count.replyTo(), state.size());
            default -> {
              owed.forEach(client -> client.tell("in the end"));
              yield Effect().none();
            }
          };
    }

    private Effect<Paid, List<Integer>> pay(List<Integer> before, Pay pay) {
      if (pay.cents() == 0) {
        return Effect().unhandled().thenReply(pay.replyTo(), state -> "later");
      }
      if (pay.cents() < 0 && before.isEmpty()) {
        return Effect().reply(pay.replyTo(), "refused");
      }
      var paid = Effect().persist(List.of(new Paid(pay.cents()), new Paid(0)));
      return switch (pay.how()) {
        case BY_THEN_REPLY -> paid.thenReply(pay.replyTo(), state -> "paid " + state);
        case BY_THEN_RUN -> paid.thenRun(state -> pay.replyTo().tell("paid " + state));
        case BEFORE -> {
          pay.replyTo().tell("will be paid");
          yield paid;
        }
        case LATER -> {
          owed.add(pay.replyTo());
          yield paid;
        }
      };
    }

    @Override
    public EventHandler<List<Integer>, Paid> eventHandler() {
      return (state, event) -> {
        state.add(event.cents());
        return state;
      };
    }

    @Override
    public boolean shouldSnapshot(List<Integer> state, Paid event, long sequenceNr) {
      return sequenceNr % 6 == 0;
    }

    @Override
    public SnapshotAdapter<List<Integer>> snapshotAdapter() {
      return new SnapshotAdapter<>() {
        @Override
        public Object toJournal(List<Integer> state) {
          return state.stream().map(String::valueOf).collect(Collectors.joining(" "));
        }

        @Override
        public List<Integer> fromJournal(Object saved) {
          return Arrays.stream(((String) saved).split(" "))
              .map(Integer::valueOf)
              .collect(Collectors.toCollection(ArrayList::new));
        }
      };
    }

    @Override
    public Optional<Integer> stashCapacity() {
      return Optional.of(Integer.MAX_VALUE);
    }
  }

  private ActorRef<Object> till() {
    return KIT.spawn(IdempotentReceiver.around(new Till(), () -> now, SETTINGS));
  }

  private String pay(ActorRef<Object> till, String key, int cents, How how) {
    till.tell(new Pay(RequestKey.of(key), cents, how, client.getRef()));
    return client.receiveMessage();
  }

  private static int count(ActorRef<Object> till) {
    var counted = KIT.<Integer>createTestProbe();
    till.tell(new Count(counted.getRef()));
    return counted.receiveMessage();
  }

  @BeforeEach
  void empty() {
    EVENTS.clearAll();
    EVENTS.resetPolicy();
    SNAPSHOTS.clearAll();
  }

  @AfterAll
  static void end() {
    KIT.shutdownTestKit();
  }

  @Test
  void duplicateIsNotExecutedEvenAfterARestart() {
    var till = till();
    assertThat(pay(till, "a", 5, How.BY_THEN_REPLY)).isEqualTo("paid [5, 0]");
    assertThat(pay(till, "b", 6, How.BY_THEN_REPLY)).isEqualTo("paid [5, 0, 6, 0]");
    assertThat(pay(till, "a", 5, How.BY_THEN_REPLY)).isEqualTo("paid [5, 0]");
    KIT.stop(till);
    till = till();
    assertThat(pay(till, "a", 5, How.BY_THEN_REPLY)).isEqualTo("paid [5, 0]");
    assertThat(count(till)).isEqualTo(4);
  }

  @Test
  void rejectionIsCachedLikeAnyReply() {
    var till = till();
    assertThat(pay(till, "a", -1, How.BY_THEN_REPLY)).isEqualTo("refused");
    pay(till, "b", 5, How.BY_THEN_REPLY); // now it would be taken
    assertThat(pay(till, "a", -1, How.BY_THEN_REPLY)).isEqualTo("refused");
    assertThat(count(till)).isEqualTo(2);
  }

  @Test
  void unhandledCommandIsExecutedOnRetry() {
    var till = till();
    assertThat(pay(till, "a", 0, How.BY_THEN_REPLY)).isEqualTo("later");
    assertThat(pay(till, "a", 5, How.BY_THEN_REPLY)).isEqualTo("paid [5, 0]");
  }

  @Test
  void differentCommandWithTheSameKeyIsRejected() {
    var till = till();
    pay(till, "a", 5, How.BY_THEN_REPLY);
    assertThat(pay(till, "a", 6, How.BY_THEN_REPLY)).isEqualTo("OTHER");
    assertThat(count(till)).isEqualTo(2);
  }

  /** Whatever is the second write fails. */
  @Test
  void eventsAndReplyArePersistedAtomically() {
    var writes = new int[1];
    EVENTS.withPolicy(
        (id, operation) ->
            operation instanceof WriteEvents && ++writes[0] > 1
                ? StorageFailure.create()
                : ProcessingSuccess.getInstance());
    var till = till();
    pay(till, "a", 5, How.BY_THEN_REPLY);
    KIT.stop(till);
    EVENTS.resetPolicy();
    till = till();
    assertThat(pay(till, "a", 5, How.BY_THEN_REPLY)).isEqualTo("paid [5, 0]");
    assertThat(count(till)).isEqualTo(2);
  }

  @Test
  void replyOfAFailedWriteIsNotCached() {
    var till = till();
    EVENTS.failNextPersisted(ID);
    client.awaitAssert(
        () -> {
          till.tell(new Pay(RequestKey.of("a"), 5, How.BY_THEN_REPLY, client.getRef()));
          return client.receiveMessage(Duration.ofMillis(100));
        });
    assertThat(EVENTS.persistedInStorage(ID)).hasSize(3);
  }

  /** The first write fails, and two later ones: after each Pekko begins with the same object. */
  @Test
  void failedWritesLeaveNothingInAMutableState() {
    var till = till();
    failToPay(till, "a");
    assertThat(count(till)).isZero();
    assertThat(pay(till, "a", 5, How.BY_THEN_REPLY)).isEqualTo("paid [5, 0]");
    failToPay(till, "b");
    failToPay(till, "b");
    assertThat(pay(till, "b", 5, How.BY_THEN_REPLY)).isEqualTo("paid [5, 0, 5, 0]");
  }

  private void failToPay(ActorRef<Object> till, String key) {
    EVENTS.failNextPersisted(ID);
    till.tell(new Pay(RequestKey.of(key), 5, How.BY_THEN_REPLY, client.getRef()));
    var recovered = KIT.<Integer>createTestProbe();
    recovered.awaitAssert( // Pekko may drop what comes while a write fails
        () -> {
          till.tell(new Count(recovered.getRef()));
          return recovered.receiveMessage(Duration.ofMillis(100));
        });
  }

  @Test
  void repliesWithoutThenReplyAreCachedToo() {
    var till = till();
    assertThat(pay(till, "a", 5, How.BY_THEN_RUN)).isEqualTo("paid [5, 0]");
    assertThat(pay(till, "b", 6, How.BEFORE)).isEqualTo("will be paid");
    KIT.stop(till);
    till = till();
    assertThat(pay(till, "a", 5, How.BY_THEN_RUN)).isEqualTo("paid [5, 0]");
    assertThat(pay(till, "b", 6, How.BEFORE)).isEqualTo("will be paid");
    assertThat(count(till)).isEqualTo(4);
  }

  @Test
  void duplicateWaitsForTheRequestInFlight() {
    var till = till();
    till.tell(new Pay(RequestKey.of("a"), 5, How.LATER, client.getRef()));
    till.tell(new Pay(RequestKey.of("a"), 5, How.LATER, client.getRef()));
    assertThat(count(till)).isEqualTo(2);
    till.tell("now");
    assertThat(client.receiveSeveralMessages(2)).containsOnly("in the end");
    assertThat(pay(till, "a", 5, How.LATER)).isEqualTo("in the end");
  }

  @Test
  void requestWithoutReplyIsNotExecutedAgainAfterACrash() {
    var till = till();
    till.tell(new Pay(RequestKey.of("a"), 5, How.LATER, client.getRef()));
    count(till);
    KIT.stop(till);
    till = till();
    assertThat(pay(till, "a", 5, How.LATER)).isEqualTo("EXPIRED");
    assertThat(count(till)).isEqualTo(2);
  }

  @Test
  void expiredKeyIsRejectedWhileItsClientIsKnown() {
    var till = till();
    pay(till, "a", 5, How.BY_THEN_REPLY);
    now = now.plus(Duration.ofMinutes(61));
    pay(till, "b", 5, How.BY_THEN_REPLY);
    assertThat(pay(till, "a", 5, How.BY_THEN_REPLY)).isEqualTo("EXPIRED");
    pay(till, "c", 5, How.BY_THEN_REPLY);
    assertThat(count(till)).isEqualTo(6);
    pay(till, "d", 5, How.BY_THEN_REPLY);
    assertThat(pay(till, "e", 5, How.BY_THEN_REPLY)).isEqualTo("FULL");
  }

  /** The third command's last event is the ninth, the second's the sixth. */
  @Test
  void snapshotsContainCachedReplies() {
    var till = till();
    pay(till, "a", 5, How.BY_THEN_REPLY);
    pay(till, "b", 6, How.BY_THEN_REPLY);
    KIT.<Object>createTestProbe()
        .awaitAssert(() -> assertThat(SNAPSHOTS.persistedInStorage(ID)).hasSize(1));
    KIT.stop(till);
    EVENTS.clearAll();
    till = till();
    assertThat(pay(till, "a", 5, How.BY_THEN_REPLY)).isEqualTo("paid [5, 0]");
    assertThat(count(till)).isEqualTo(4);
  }

  /** Events and snapshots of a time when nothing was around it. */
  @Test
  void journalOfTheUnwrappedActorIsRead() {
    var alone = KIT.spawn(new Till());
    for (int i = 0; i < 4; i++) {
      alone.tell(new Pay(RequestKey.of("a"), 5, How.BY_THEN_REPLY, client.getRef()));
      client.receiveMessage();
    }
    KIT.<Object>createTestProbe()
        .awaitAssert(() -> assertThat(SNAPSHOTS.persistedInStorage(ID)).hasSize(1));
    KIT.stop(alone);
    var till = till();
    assertThat(count(till)).isEqualTo(8);
    pay(till, "a", 5, How.BY_THEN_REPLY);
    assertThat(count(till)).isEqualTo(10);
  }

  /** An actor that persists nothing. Its executions are counted outside it. */
  @Test
  void anyActorExecutesOnce() {
    var gateway = KIT.<Pay>createTestProbe();
    Behavior<Object> front =
        IdempotentReceiver.around(
            PersistenceId.ofUniqueId("front"),
            Behaviors.receiveMessage(
                message -> {
                  gateway.getRef().tell((Pay) message);
                  return Behaviors.same();
                }),
            () -> now,
            SETTINGS);
    var receiver = KIT.spawn(front);
    receiver.tell(new Pay(RequestKey.of("a"), 5, How.LATER, client.getRef()));
    receiver.tell(new Pay(RequestKey.of("a"), 5, How.LATER, client.getRef()));
    gateway.receiveMessage().replyTo().tell("paid");
    assertThat(client.receiveSeveralMessages(2)).containsOnly("paid");
    assertThat(pay(receiver, "a", 5, How.LATER)).isEqualTo("paid");
    gateway.expectNoMessage(Duration.ZERO);
  }
}
