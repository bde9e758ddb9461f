package dev.troupe.clusterjournal;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.clusterjournal.client.GroupCount;
import dev.troupe.clusterjournal.client.Routes;
import dev.troupe.clusterjournal.protocol.Journal.ReadHighest;
import dev.troupe.clusterjournal.protocol.RefusedException;
import dev.troupe.clusterjournal.protocol.Slices;
import dev.troupe.clusterjournal.runtime.JournalRuntime;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.Done;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Nodes are started again with another number of groups than their journal has. */
@Timeout(120)
class GroupCountTest {

  /** In the upper slices: with more groups, a wrong route would lead to an empty group. */
  private static final String HIGH = "Cart|high";

  private interface InSystem {
    void run(ActorTestKit kit) throws Exception;
  }

  private static void with(Config common, int groups, InSystem body) throws Exception {
    var config = ConfigFactory.parseString("troupe.cluster-journal.groups = " + groups);
    var kit = ActorTestKit.create(config.withFallback(common));
    try {
      body.run(kit);
    } finally {
      kit.shutdownTestKit();
    }
  }

  private static void add(ActorTestKit kit) {
    var done = kit.<Done>createTestProbe();
    kit.spawn(new Notes(HIGH)).tell(new Notes.Add(List.of("a"), done.ref()));
    done.receiveMessage(Duration.ofSeconds(30));
  }

  private static List<Object> events(ActorTestKit kit) throws Exception {
    return PersistenceQuery.get(kit.system())
        .getReadJournalFor(ClusterReadJournal.class, ClusterReadJournal.IDENTIFIER)
        .currentEventsByPersistenceId(HIGH, 0, Long.MAX_VALUE)
        .map(envelope -> envelope.event())
        .runWith(Sink.seq(), kit.system())
        .toCompletableFuture()
        .get(30, TimeUnit.SECONDS);
  }

  @Tag("slow")
  @Test
  void everythingIsFoundWithMoreOrFewerGroupsInTheSettings() throws Exception {
    var common = TckConfig.in("count");
    with(common, 2, GroupCountTest::add);
    with(common, 1, kit -> assertThat(events(kit)).containsExactly("a"));
    with(
        common,
        4,
        kit -> {
          add(kit);
          kit.createTestProbe()
              .awaitAssert(Duration.ofSeconds(30), () -> assertThat(group(kit)).isEqualTo(3));
        });
    with(common, 2, kit -> assertThat(events(kit)).containsExactly("a", "a"));
    with(common, 4, kit -> assertThat(events(kit)).containsExactly("a", "a"));
  }

  private static int group(ActorTestKit kit) {
    var asked = JournalRuntime.in(kit.system()).read(Slices.of(HIGH), it -> new ReadHighest(HIGH));
    return asked.toCompletableFuture().join().share().group();
  }

  /** Of two groups, one is new and the other rejects the query for the initial count. */
  private static CompletionStage<Integer> initialGroups(String refusal) {
    var groups =
        new GroupCount.Groups() {
          @Override
          public CompletionStage<Integer> initialGroups(int group) {
            return group == 0
                ? CompletableFuture.completedStage(0)
                : CompletableFuture.failedStage(
                    new RefusedException(RefusedException.Code.of(refusal), refusal));
          }

          @Override
          public CompletionStage<?> identify(int count) {
            return CompletableFuture.completedStage(count);
          }

          @Override
          public CompletionStage<Object> begin(int group, int count) {
            return CompletableFuture.completedStage(count);
          }
        };
    return new GroupCount(() -> 2, groups).routes().thenApply(Routes::initialGroups);
  }

  @Test
  void countIsNotGuessedAfterADiskError() {
    assertThat(initialGroups("Input/output error")).isCompletedExceptionally();
  }
}
