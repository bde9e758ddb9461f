package dev.troupe.replication.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.core.Bytes;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.TestNode;
import dev.troupe.core.retention.Plugins;
import dev.troupe.replication.partition.Directory;
import dev.troupe.replication.partition.Homes;
import dev.troupe.replication.store.Replica.Command;
import dev.troupe.replication.store.Replica.Copied;
import dev.troupe.replication.store.Replica.Event;
import dev.troupe.replication.store.Replica.Fetch;
import dev.troupe.replication.store.Replica.FetchGiven;
import dev.troupe.replication.store.Replica.Fetched;
import dev.troupe.replication.store.Replica.Given;
import dev.troupe.replication.store.Replica.Merge;
import dev.troupe.replication.store.Replica.Page;
import dev.troupe.replication.store.Replica.Reply;
import dev.troupe.replication.store.Replica.Stored;
import dev.troupe.replication.store.Replica.TakePage;
import dev.troupe.replication.store.Replica.Update;
import dev.troupe.replication.store.Replica.Updated;
import dev.troupe.time.version.Dot;
import dev.troupe.time.version.Siblings;
import dev.troupe.time.version.VersionVector;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.testkit.javadsl.EventSourcedBehaviorTestKit;
import org.apache.pekko.persistence.testkit.javadsl.PersistenceTestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The replica's actor: whatever it has acknowledged survives a crash. */
class ReplicaActorTest {
  private static final VersionVector NOTHING = VersionVector.EMPTY;

  private final ActorTestKit kit =
      ActorTestKit.create(
          EventSourcedBehaviorTestKit.config()
              .withFallback(ConfigFactory.parseString("pekko.actor.provider = local"))
              .withFallback(ConfigFactory.load()));
  private final TestNode.Directory nodes = new TestNode.Directory();
  private final TestNode node = new TestNode("n1", nodes, 1);

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  private EventSourcedBehaviorTestKit<Command, Event, ReplicaState> replica(String settings) {
    return EventSourcedBehaviorTestKit.create(
        kit.system(),
        replica(node, Settings.store(settings)),
        EventSourcedBehaviorTestKit.enabledSerializationSettings().withVerifyState(false));
  }

  /** Starts a new replica that has finished copying from two empty ones. */
  private EventSourcedBehaviorTestKit<Command, Event, ReplicaState> whole(String settings) {
    var replica = replica(settings);
    for (NodeId other : Settings.store(settings).ring().homes(7)) {
      if (!other.equals(node.id())) {
        var nothing = new Page(1, other, List.of(), true);
        replica.<Copied>runCommand(to -> new TakePage(7, nothing, to));
      }
    }
    return replica;
  }

  /** Replies for the other replicas after a restart: one has this state, and the others nothing. */
  private void others(Stored... known) {
    var pages = new ArrayDeque<>(List.of(List.of(known)));
    for (NodeId other : Settings.store("").ring().homes(7)) {
      if (!other.equals(node.id())) {
        var page = new Page(0, other, pages.isEmpty() ? List.of() : pages.remove(), true);
        var home =
            Behaviors.receive(Command.class)
                .onMessage(
                    FetchGiven.class,
                    asked -> {
                      asked.replyTo().tell(page);
                      return Behaviors.same();
                    })
                .build();
        new TestNode(other.name(), nodes, 1)
            .discovery()
            .announce(Replica.KEY, kit.spawn(home).narrow());
      }
    }
  }

  /** A restarted replica rejects writes until the others have replied. */
  private static Dot dot(Supplier<Reply> put) {
    return Stream.generate(put)
        .flatMap(reply -> reply instanceof Updated updated ? Stream.of(updated.dot()) : null)
        .findFirst()
        .orElseThrow();
  }

  private static Reply put(
      EventSourcedBehaviorTestKit<Command, Event, ReplicaState> replica, String key, Content what) {
    return replica
        .<Reply>runCommand(
            to -> new Update(1, 7, key, what, NOTHING, to, Optional.empty(), 0, false))
        .reply();
  }

  private static Content text(String text) {
    return Content.of(Bytes.of(text));
  }

  @Test
  void crashLosesNoDataAndReusesNoDot() {
    var replica = whole("");
    others();
    var first = ((Updated) put(replica, "a", text("milk"))).dot();
    replica.restart();
    assertThat(dot(() -> put(replica, "a", text("eggs"))))
        .as("the second may have been given and forgotten")
        .isEqualTo(new Dot(first.replica(), 3));
    replica.restart();
    var found =
        (Fetched) replica.<Reply>runCommand(to -> new Fetch(1, 7, "a", to, false, 0)).reply();
    assertThat(found.state().values()).containsExactly(text("milk"), text("eggs"));
  }

  @Test
  void aMergedTombstoneOutlivesACrash() {
    var replica = whole("");
    var old = Siblings.<Content>none().update(NOTHING, text("milk"), "n2");
    var deleted = old.update(old.context(), Content.TOMBSTONE, "n2");
    replica.<Reply>runCommand(to -> new Merge(1, 7, "a", deleted, to));
    replica.restart();
    replica.<Reply>runCommand(to -> new Merge(1, 7, "a", old, to));
    var found =
        (Fetched) replica.<Reply>runCommand(to -> new Fetch(1, 7, "a", to, false, 0)).reply();
    assertThat(found.state()).isEqualTo(deleted);
  }

  @Test
  void writeLostInACrashIsRecoveredFromOtherReplicas() {
    var replica = whole("");
    var first = ((Updated) put(replica, "a", text("milk"))).dot();
    var second = new Dot(first.replica(), 2);
    var milk =
        (Fetched) replica.<Reply>runCommand(to -> new Fetch(1, 7, "a", to, false, 0)).reply();
    others(new Stored("a", milk.state().update(NOTHING, text("eggs"), second)));
    replica.restart();
    assertThat(dot(() -> put(replica, "a", text("rice"))).counter()).isEqualTo(3);
    var found =
        (Fetched) replica.<Reply>runCommand(to -> new Fetch(1, 7, "a", to, false, 0)).reply();
    assertThat(found.state().values()).containsExactly(text("milk"), text("eggs"), text("rice"));
  }

  /** With a new name it cannot hide a write that the others may have. */
  @Test
  void restartedReplicaTakesANewNameIfOthersDoNotReply() {
    var first = ((Updated) put(whole(""), "a", text("milk"))).dot();
    var settings = Settings.store("timeout = 200ms, hint-after = 100ms");
    var again = new TestNode("n1", nodes, 2);
    var replica = kit.spawn(replica(again, settings));
    var answers = kit.createTestProbe(Reply.class);
    var replies =
        Stream.generate(
            () -> {
              replica.tell(
                  new Update(
                      1, 7, "a", text("eggs"), NOTHING, answers.ref(), Optional.empty(), 0, false));
              return answers.receiveMessage();
            });
    assertThat(dot(replies.iterator()::next).replica()).isNotEqualTo(first.replica());
  }

  @Test
  void dotIsAnnouncedEarlyButAcknowledgedOnlyWhenPersisted() {
    var replica = kit.spawn(replica(node, Settings.store("")));
    var answers = kit.createTestProbe(Reply.class);
    var to = answers.ref();
    replica.tell(new Update(1, 7, "a", text("milk"), NOTHING, to, Optional.empty(), 0, true));
    assertThat(answers.receiveMessage())
        .as("a new name is on disk first")
        .isInstanceOf(Updated.class);
    PersistenceTestKit.create(kit.system()).failNextPersisted("store|n1/7");
    replica.tell(new Update(2, 7, "a", text("eggs"), NOTHING, to, Optional.empty(), 0, true));
    kit.createTestProbe().expectTerminated(replica, Duration.ofSeconds(20));
    assertThat(answers.receiveMessage()).isInstanceOf(Given.class);
    answers.expectNoMessage();
  }

  @Test
  void unpersistedWriteIsNeverAcknowledged() {
    var replica = kit.spawn(replica(node, Settings.store("")));
    var answers = kit.createTestProbe(Reply.class);
    PersistenceTestKit.create(kit.system()).failNextPersisted("store|n1/7");
    replica.tell(
        new Update(1, 7, "a", text("milk"), NOTHING, answers.getRef(), Optional.empty(), 0, false));
    kit.createTestProbe().expectTerminated(replica, Duration.ofSeconds(20));
    answers.expectNoMessage();
    assertThat(node.traced()).isEmpty();
  }

  @Test
  void unpersistedMergeIsNeverAcknowledged() {
    var replica = kit.spawn(replica(node, Settings.store("")));
    var answers = kit.createTestProbe(Reply.class);
    PersistenceTestKit.create(kit.system()).failNextPersisted("store|n1/7");
    var state = Siblings.<Content>none().update(NOTHING, text("milk"), "n2");
    replica.tell(new Merge(1, 7, "a", state, answers.getRef()));
    kit.createTestProbe().expectTerminated(replica, Duration.ofSeconds(20));
    answers.expectNoMessage();
  }

  /**
   * The node handed the partition over and crashed before deleting it. When the partition moves
   * back, its data looks complete but is stale.
   */
  @Test
  void newReplicaDiscardsOldDataAndCopies() {
    put(whole(""), "a", text("old"));
    var n2 = new NodeId("n2");
    var homes = Homes.of(3, List.of(n2)).movingTo(List.of(node.id()));
    var directory = new Directory(new TreeMap<>(Map.of(7, homes)));
    var from = kit.createTestProbe(Store.CopiesFrom.class);
    var back =
        kit.spawn(
            Behaviors.<Command>setup(
                actor ->
                    new ReplicaActor(
                        new ReplicaContext(node, Settings.store(""), directory, 7, Plugins.DEFAULT),
                        List.of(n2),
                        Optional.of(List.of(n2)),
                        from.ref()::tell,
                        actor)));
    var answers = kit.createTestProbe(Reply.class);
    back.tell(new Fetch(1, 7, "a", answers.ref(), false, 0));
    assertThat(answers.receiveMessage()).isInstanceOf(Replica.Copying.class);
    assertThat(from.receiveMessage().homes()).containsExactly(n2);
    var nothing = new Page(1, n2, List.of(), true);
    back.tell(new TakePage(7, nothing, kit.createTestProbe(Copied.class).ref()));
    back.tell(new Fetch(2, 7, "a", answers.ref(), false, 0));
    assertThat(((Fetched) answers.receiveMessage()).state()).isEqualTo(Siblings.none());
  }

  @Test
  void aSnapshotAndTheEventsAfterItGiveTheWholePartition() {
    var replica = whole("snapshot-every = 10");
    others();
    var first = ((Updated) put(replica, "k0", text("v0"))).dot();
    for (int i = 1; i <= 34; i++) {
      put(replica, "k" + i % 5, text("v" + i));
    }
    replica.restart();
    assertThat(dot(() -> put(replica, "k0", text("last")))).isEqualTo(new Dot(first.replica(), 37));
    var found =
        (Fetched) replica.<Reply>runCommand(to -> new Fetch(1, 7, "k1", to, false, 0)).reply();
    assertThat(found.state().values()).hasSize(7);
  }

  private static Behavior<Replica.Command> replica(NodeContext node, StoreSettings settings) {
    var others = settings.ring().homes(7).stream().filter(it -> !it.equals(node.id())).toList();
    return Behaviors.<Command>setup(
        actor ->
            new ReplicaActor(
                new ReplicaContext(node, settings, settings.ring().directory(), 7, Plugins.DEFAULT),
                others,
                Optional.empty(),
                from -> {},
                actor));
  }

  @Test
  void timeoutForSilentReplicasCountsFromTheRestart() {
    var dot = ((Updated) put(whole(""), "a", text("milk"))).dot();
    var nanos = new AtomicLong();
    var restarted = new TestNode("n1", nodes, 2, nanos::get);
    var replica = kit.spawn(replica(restarted, Settings.store("timeout = 5s")));
    var replies = kit.createTestProbe(Reply.class);
    replica.tell(new FetchGiven(0, 7, dot, replies.ref()));
    replies.expectMessageClass(Page.class); // it has recovered
    var update =
        new Update(1, 7, "a", text("eggs"), NOTHING, replies.ref(), Optional.empty(), 0, false);
    nanos.set(Duration.ofSeconds(5).toNanos());
    replica.tell(update);
    replies.expectMessageClass(Replica.Outdated.class);
    nanos.set(Duration.ofSeconds(6).toNanos());
    replica.tell(update);
    replies.expectMessageClass(Updated.class);
  }
}
