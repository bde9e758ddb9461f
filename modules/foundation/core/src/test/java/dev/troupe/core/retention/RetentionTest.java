package dev.troupe.core.retention;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.core.idempotent.IdempotentReceiver;
import dev.troupe.core.idempotent.SessionSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.testkit.PersistenceTestKitPlugin;
import org.apache.pekko.persistence.testkit.PersistenceTestKitSnapshotPlugin;
import org.apache.pekko.persistence.testkit.javadsl.PersistenceTestKit;
import org.apache.pekko.persistence.testkit.javadsl.SnapshotTestKit;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.SnapshotAdapter;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class RetentionTest {

  private static final ActorTestKit KIT =
      ActorTestKit.create(
          PersistenceTestKitPlugin.getInstance()
              .config()
              .withFallback(PersistenceTestKitSnapshotPlugin.config())
              .withFallback(ConfigFactory.load()));
  private static final PersistenceTestKit EVENTS = PersistenceTestKit.create(KIT.system());
  private static final SnapshotTestKit SNAPSHOTS = SnapshotTestKit.create(KIT.system());
  private static final String ID = "counter|1";

  /** The sums whose snapshots cannot be read. */
  private static final List<Long> UNREADABLE = List.of(14L, 21L);

  /** Counts its commands, and replies with the count. */
  private static final class Counter extends PersistentActor<Counter.Add, String, Long> {

    record Add(ActorRef<Long> replyTo) {}

    static Behavior<Add> create(int every) {
      return Behaviors.setup(context -> new Counter(context, every));
    }

    private Counter(ActorContext<Add> context, int every) {
      super(PersistenceId.ofUniqueId(ID), context, every);
    }

    @Override
    public Long emptyState() {
      return 0L;
    }

    /** As if the state kept every event. */
    @Override
    protected long size(Long sum) {
      return sum;
    }

    @Override
    protected EventHandler<Long, String> applyEvent() {
      return (sum, event) -> sum + 1;
    }

    @Override
    public CommandHandler<Add, String, Long> commandHandler() {
      return (sum, add) -> Effect().persist("one").thenReply(add.replyTo(), now -> now);
    }

    @Override
    public SnapshotAdapter<Long> snapshotAdapter() {
      return new SnapshotAdapter<>() {
        @Override
        public Object toJournal(Long sum) {
          return sum;
        }

        @Override
        public Long fromJournal(Object snapshot) {
          if (UNREADABLE.contains(snapshot)) {
            throw new IllegalArgumentException("cannot read " + snapshot);
          }
          return (Long) snapshot;
        }
      };
    }
  }

  @BeforeEach
  void empty() {
    EVENTS.clearAll();
    SNAPSHOTS.clearAll();
  }

  @AfterAll
  static void end() {
    KIT.shutdownTestKit();
  }

  /**
   * Runs one incarnation of the counter, which takes a snapshot at each multiple of {@code every}.
   */
  private static void count(int events, int every) {
    count(events, Counter.create(every));
  }

  private static void count(int events, Behavior<Counter.Add> behavior) {
    var counter = KIT.spawn(behavior);
    var sum = KIT.<Long>createTestProbe();
    for (int i = 0; i < events; i++) {
      counter.tell(new Counter.Add(sum.getRef()));
      sum.receiveMessage();
    }
    KIT.stop(counter);
  }

  private static void onDisk(List<Long> snapshots, int events) {
    KIT.<Long>createTestProbe()
        .awaitAssert(
            Duration.ofSeconds(10),
            () -> {
              assertThat(SNAPSHOTS.persistedInStorage(ID))
                  .extracting(saved -> saved.first().sequenceNr())
                  .containsExactlyElementsOf(snapshots);
              assertThat(EVENTS.persistedInStorage(ID)).hasSize(events);
              return null;
            });
  }

  @Test
  void twoSnapshotsStayAndTheEventsSinceTheOlder() {
    count(55, 10);
    onDisk(List.of(40L, 50L), 15);
  }

  @Tag("slow")
  @Test
  void intervalDoublesWithALargeState() {
    count(4100, 500);
    onDisk(List.of(3000L, 4000L), 1100);
  }

  @Test
  void unreadableSnapshotIsDeletedAndDeletesNoEvents() {
    count(22, 7);
    onDisk(List.of(7L), 22);
    count(7, 7);
    onDisk(List.of(7L, 28L), 22);
  }

  @Test
  void snapshotsOfAnIdempotentReceiverAreReadBackToo() {
    Behavior<Counter.Add> wrapped =
        Behaviors.setup(
            context ->
                IdempotentReceiver.around(
                    new Counter(context, 7),
                    () -> Instant.EPOCH,
                    new SessionSettings(Duration.ofMinutes(1), 1)));
    count(22, wrapped);
    onDisk(List.of(7L), 22);
    count(7, wrapped);
    onDisk(List.of(7L, 28L), 22);
  }

  /** No incarnation takes two snapshots. */
  @Test
  void diskUseIsBoundedWithFrequentRestarts() {
    for (int life = 0; life < 6; life++) {
      count(10, 10);
    }
    onDisk(List.of(50L, 60L), 10);
  }

  @Test
  void failedDeletionIsRepeatedWithTheNextSnapshot() {
    count(30, 10);
    onDisk(List.of(20L, 30L), 10); // so no earlier deletion is in flight to use up a failure
    SNAPSHOTS.failNextNDeletes(ID, 2);
    count(20, 10);
    onDisk(List.of(20L, 30L, 40L, 50L), 10);
    count(10, 10);
    onDisk(List.of(50L, 60L), 10);
  }

  /** Pekko's retention deletes only within a window that depends on the current setting. */
  @Test
  void snapshotsFromAnotherSettingAreDeletedToo() {
    count(200, 100);
    count(20, 10);
    onDisk(List.of(210L, 220L), 10);
  }

  @Test
  void whenTheNewestSnapshotFailsTheOneBeforeIsKeptWithItsEvents() {
    count(20, 10);
    SNAPSHOTS.failNextNPersisted(ID, 1);
    count(15, 10);
    onDisk(List.of(10L, 20L), 25);
    count(5, 10);
    onDisk(List.of(20L, 40L), 20);
  }
}
