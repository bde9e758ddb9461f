package dev.troupe.core.effects;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.core.retention.PersistentActor;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.testkit.JournalOperation;
import org.apache.pekko.persistence.testkit.PersistenceTestKitPlugin;
import org.apache.pekko.persistence.testkit.PersistenceTestKitSnapshotPlugin;
import org.apache.pekko.persistence.testkit.ProcessingPolicy;
import org.apache.pekko.persistence.testkit.ProcessingResult;
import org.apache.pekko.persistence.testkit.ProcessingSuccess;
import org.apache.pekko.persistence.testkit.StorageFailure;
import org.apache.pekko.persistence.testkit.WriteEvents;
import org.apache.pekko.persistence.testkit.javadsl.PersistenceTestKit;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class GroupCommitTest {

  private static final ActorTestKit KIT =
      ActorTestKit.create(
          PersistenceTestKitPlugin.getInstance()
              .config()
              .withFallback(PersistenceTestKitSnapshotPlugin.config())
              .withFallback(ConfigFactory.load()));

  private static final String GET = "get";
  private static final String STOP = "stop";

  /** The journal fails a write that has this event. */
  private static final String FAIL = "fail";

  private final TestProbe<Integer> replies = KIT.createTestProbe();

  /** The number of events in each write. */
  private final List<Integer> writes = new CopyOnWriteArrayList<>();

  /** Persists its commands, and replies to each with the number of those before it. */
  private final class Counter extends PersistentActor<String, String, Integer> {

    private final GroupCommit<String, Integer> group;

    Counter(ActorContext<String> context, String id) {
      super(PersistenceId.ofUniqueId(id), context, 50);
      this.group = new GroupCommit<>(context, Effect(), (count, event) -> count + 1);
    }

    @Override
    public Integer emptyState() {
      return 0;
    }

    @Override
    protected EventHandler<Integer, String> applyEvent() {
      return group.eventHandler();
    }

    @Override
    public CommandHandler<String, String, Integer> commandHandler() {
      return group.commandHandler(
          (count, command) ->
              switch (command) {
                case GET -> Effect().reply(replies.ref(), count);
                case STOP -> Effect().stop();
                default -> Effect().persist(command).thenReply(replies.ref(), now -> count);
              });
    }
  }

  @BeforeEach
  void observeWrites() {
    PersistenceTestKit.create(KIT.system())
        .withPolicy(
            new ProcessingPolicy<>() {
              @Override
              public ProcessingResult tryProcess(String id, JournalOperation operation) {
                if (operation instanceof WriteEvents write) {
                  writes.add(write.batch().size());
                  if (write.batch().contains(FAIL)) {
                    return StorageFailure.create();
                  }
                }
                return ProcessingSuccess.getInstance();
              }
            });
  }

  @AfterAll
  static void end() {
    KIT.shutdownTestKit();
  }

  /** Starts a counter for which these commands are waiting. */
  private ActorRef<String> start(String id, List<String> commands) {
    return KIT.spawn(
        Behaviors.<String>setup(
            context -> {
              commands.forEach(context.getSelf()::tell);
              return new Counter(context, id);
            }));
  }

  @Test
  void waitingCommandsShareWritesAndAreAppliedOnceInOrder() {
    var counter = start("many", Collections.nCopies(600, "add"));
    assertThat(replies.receiveSeveralMessages(600))
        .isEqualTo(IntStream.range(0, 600).boxed().toList());
    assertThat(writes).as("32 KiB with their envelopes").containsExactly(251, 251, 98);
    KIT.stop(counter);

    start("many", List.of(GET));
    replies.expectMessage(600);
  }

  @Test
  void largeEventsEndABatch() {
    start("large", Collections.nCopies(5, "x".repeat(20_000)));
    replies.receiveSeveralMessages(5);
    assertThat(writes).containsExactly(2, 2, 1);
  }

  @Test
  void queryDoesNotRevealEventsWhoseWriteFails() {
    replies.expectTerminated(start("failing", List.of(GET, "add", GET, FAIL, GET)));
    replies.ref().tell(-1);
    assertThat(replies.receiveSeveralMessages(2)).containsExactly(0, -1);
  }

  @Test
  void stopWritesTheBatchFirst() {
    replies.expectTerminated(start("stopping", List.of("add", "add", STOP, "add")));
    assertThat(replies.receiveSeveralMessages(2)).containsExactly(0, 1);
    assertThat(writes).containsExactly(2);
  }

  @Test
  void thousandsOfQueriesCanWaitForOneWrite() {
    var commands = IntStream.range(0, 5000).mapToObj(i -> i == 0 ? "add" : GET).toList();
    start("queried", commands);
    assertThat(replies.receiveSeveralMessages(5000).getLast()).isEqualTo(1);
  }
}
