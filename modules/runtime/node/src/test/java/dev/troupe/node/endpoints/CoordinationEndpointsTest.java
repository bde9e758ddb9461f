package dev.troupe.node.endpoints;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.consensus.state.Ask;
import dev.troupe.consensus.state.Ask.Change;
import dev.troupe.consensus.state.Outcome;
import dev.troupe.consensus.state.Outcome.Answered;
import dev.troupe.consensus.state.Outcome.NotDone;
import dev.troupe.consensus.state.Outcome.Refused;
import dev.troupe.consensus.state.StateClient;
import dev.troupe.consensus.state.StateGroup;
import dev.troupe.coordination.Coordination;
import dev.troupe.coordination.CoordinationSettings;
import dev.troupe.coordination.Requests;
import dev.troupe.coordination.config.Key;
import dev.troupe.coordination.jobs.Job;
import dev.troupe.coordination.lock.Lock;
import dev.troupe.core.node.Delegated;
import dev.troupe.core.node.MonotonicClock;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.TestNode;
import dev.troupe.management.api.Endpoints;
import dev.troupe.management.api.Json;
import dev.troupe.management.api.Response;
import dev.troupe.management.endpoints.CoordinationEndpoints;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The coordination endpoints, against a stub or the real state machine. */
class CoordinationEndpointsTest {

  private static final List<Lock.Holder> HOLDERS = List.of(new Lock.Holder(1, "ada", 3));

  private final ActorTestKit kit = ActorTestKit.create();
  private final TestNode node = new TestNode("n1", new TestNode.Directory(), 1);
  private final Endpoints endpoints =
      Endpoints.none()
          .with(
              CoordinationEndpoints.ENDPOINTS,
              new CoordinationEndpoints(kit.system(), node, Duration.ofSeconds(5), false));

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  private void group(Function<Ask<?>, Outcome<?>> outcome) {
    var group =
        kit.spawn(
            Behaviors.receiveMessage(
                (StateClient.Message message) -> {
                  answer((StateClient.Call<?>) message, outcome);
                  return Behaviors.same();
                }));
    node.discovery().announce(StateGroup.key(Coordination.GROUP), group);
  }

  @SuppressWarnings("unchecked") // the group answers what it was asked
  private static <R> void answer(StateClient.Call<R> call, Function<Ask<?>, Outcome<?>> outcome) {
    call.callback().accept((Outcome<R>) outcome.apply(call.ask()));
  }

  private record Timed(NodeContext node, MonotonicClock monotonic) implements Delegated {}

  @Test
  void floodOfEnqueuesGets503WhileOtherRoutesReachTheGroup() {
    var seconds = new AtomicLong();
    var timed = new Timed(node, () -> Duration.ofSeconds(seconds.get()).toNanos());
    var group = kit.createTestProbe(StateClient.Message.class);
    node.discovery().announce(StateGroup.key(Coordination.GROUP), group.ref());
    var routes =
        Endpoints.none()
            .with(
                CoordinationEndpoints.ENDPOINTS,
                new CoordinationEndpoints(kit.system(), timed, Duration.ofSeconds(5), false));
    byte[] job = "{\"payload\":\"x\"}".getBytes(StandardCharsets.UTF_8);
    var responses = new ArrayDeque<CompletableFuture<Response>>();

    while (seconds.incrementAndGet() < 8) {
      for (int i = 0; i < 100; i++) {
        responses.add(routes.ask("POST", "/jobs/mails", job).toCompletableFuture());
      }
      answer(
          (StateClient.Call<?>) group.receiveMessage(), any -> new Answered<>(new Job.Enqueued(1)));
      assertThat(responses.remove().join().status()).isEqualTo(200);
    }

    assertThat(responses.getLast()).isCompletedWithValueMatching(it -> it.status() == 503);
    assertThat(routes.ask("GET", "/keys/a", new byte[0])).isNotDone();
  }

  private String look() {
    var answer = endpoints.ask("GET", "/locks/door?limit=5", new byte[0]).toCompletableFuture();
    return answer.join().status() + " " + Json.tree(answer.join());
  }

  @Test
  void lockListsItsWaiters() {
    var waiter = new Lock.Waiter(4, 2, "bob", 900);
    group(
        ask ->
            ask.equals(new Lock.Browse("door", 0, 5))
                ? new Answered<>(new Lock.Page(HOLDERS, 1, 4, List.of(waiter)))
                : new Refused<>("another question: " + ask));
    assertThat(look())
        .isEqualTo(
            "200 {\"holders\":[{\"lease\":1,\"note\":\"ada\",\"token\":3}],\"waiting\":1,\"as_of\":4,"
                + "\"queue\":[{\"ticket\":4,\"lease\":2,\"note\":\"bob\",\"left\":900}]}");
  }

  @Test
  void olderLeaderReportsOnlyTheNumberOfWaiters() {
    group(
        ask ->
            ask.equals(new Lock.Look("door"))
                ? new Answered<>(new Lock.View(HOLDERS, 1, 4))
                : new Refused<>("lock.browse is not known to this build"));
    assertThat(look())
        .isEqualTo(
            "200 {\"holders\":[{\"lease\":1,\"note\":\"ada\",\"token\":3}],\"waiting\":1,\"as_of\":4}");
  }

  private String acquire(String query) {
    byte[] claim = "{\"lease\":2,\"note\":\"bob\"}".getBytes(StandardCharsets.UTF_8);
    var answer = endpoints.ask("PUT", "/locks/door?wait=1s" + query, claim).toCompletableFuture();
    return answer.join().status() + " " + Json.tree(answer.join());
  }

  /** A waiter that had to rejoin the queue after every request could starve. */
  @Test
  void waiterContinuesWithItsTicket() {
    var asked = new ConcurrentLinkedQueue<Ask<?>>();
    group(
        ask -> {
          asked.add(ask);
          return switch (ask) {
            case Lock.Acquire any -> new Answered<>(new Lock.Queued(7, 1));
            case Lock.AwaitTurn any when asked.size() > 2 -> new Answered<>(new Lock.Acquired(9));
            case Lock.AwaitTurn any -> new NotDone<>("nothing came");
            case Lock.Look any ->
                new Answered<>(new Lock.View(List.of(new Lock.Holder(2, "bob", 9)), 0, 9));
            default -> new Answered<>(new Lock.Gone());
          };
        });
    assertThat(acquire("&stay=true"))
        .isEqualTo("409 {\"ticket\":7,\"error\":\"the lock is still held by another lease\"}");
    assertThat(acquire("&ticket=7")).isEqualTo("200 {\"token\":9}");
    assertThat(asked)
        .noneMatch(it -> it instanceof Lock.Release || it instanceof Requests.Withdraw);

    asked.clear();
    assertThat(acquire("")).startsWith("409").contains("has left the queue");
    assertThat(asked).last().isEqualTo(new Requests.Withdraw("door", 2, 7));
  }

  /** Lets the real state machine answer. */
  private void realGroup() {
    group(stateMachine());
  }

  private static Function<Ask<?>, Outcome<?>> stateMachine() {
    var second = Duration.ofSeconds(1);
    var state =
        new AtomicReference<>(
            Coordination.group(new CoordinationSettings(100, 100, second, second))
                .empty()
                .atFeatureLevel(FeatureLevel.NEWEST));
    return ask -> {
      if (!(ask instanceof Change<?> change)) {
        return state
            .get()
            .answer(ask)
            .<Outcome<?>>map(Answered::new)
            .orElse(new NotDone<>("no answer yet"));
      }
      var step = state.get().apply(change, 1);
      state.set(step.state());
      return step.reply() instanceof Ask.Refusal(String why)
          ? new Refused<>(why)
          : new Answered<>(step.reply());
    };
  }

  private String send(String request, String body, String... key) {
    String[] line = request.split(" ");
    byte[] json = body.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    var answer =
        endpoints
            .call(line[0], line[1])
            .with(json, Stream.of(key).findFirst())
            .toCompletableFuture()
            .join();
    return answer.status() + " " + Json.tree(answer).toString().replace('"', '\'');
  }

  @Test
  void retryWithTheSameIdempotencyKeyEnqueuesOneJob() {
    realGroup();
    assertThat(send("POST /jobs/bills", "{'payload':'Ada'}", "\"k1\"")).isEqualTo("200 {'job':1}");
    assertThat(send("POST /jobs/bills", "{'payload':'Ada'}", "k1")).isEqualTo("200 {'job':1}");
    assertThat(send("POST /jobs/bills", "{'payload':'Bob'}", "k1")).startsWith("422");
    assertThat(send("GET /jobs/bills", "")).containsOnlyOnce("'payload'");
  }

  @Test
  void nestedAcquisitionKeepsTheLockAtItsInnerRelease() {
    realGroup();
    send("POST /leases", "{'owner':'me','millis':1000}");
    send("PUT /locks/door", "{'lease':1,'note':''}");
    send("PUT /locks/door", "{'lease':1,'note':''}");
    assertThat(send("DELETE /locks/door?lease=1", "")).isEqualTo("200 {'left':1}");
    assertThat(send("GET /locks/door", "")).contains("'lease':1");
  }

  @Test
  void retriedAcquisitionCountsOnceWithAKeyOrWithoutReentrancy() {
    realGroup();
    send("POST /leases", "{'owner':'me','millis':1000}");
    for (int attempt = 0; attempt < 2; attempt++) {
      assertThat(send("PUT /locks/a", "{'lease':1,'note':''}", "k1")).startsWith("200");
      assertThat(send("PUT /locks/b?reentrant=false", "{'lease':1,'note':''}")).startsWith("200");
    }
    assertThat(send("DELETE /locks/a?lease=1", "")).isEqualTo("200 {'left':0}");
    assertThat(send("DELETE /locks/b?lease=1", "")).isEqualTo("200 {'left':0}");
  }

  @Test
  void unknownOutcomeSaysWhatMakesARetrySafe() {
    group(ask -> new Outcome.Unknown<>("the leader changed"));
    assertThat(acquire("")).startsWith("504").contains("Idempotency-Key", "reentrant=false");
  }

  /** The client's retry on another node may have been told that it holds the lock. */
  @Test
  void waitThatTimesOutWhileItsTicketIsServedDoesNotReleaseTheLock() {
    var machine = stateMachine();
    group(
        ask -> {
          if (ask instanceof Lock.AwaitTurn) {
            machine.apply(new Lock.Release("door", 1));
            return new NotDone<>("this node is cut off");
          }
          return machine.apply(ask);
        });
    send("POST /leases", "{'owner':'ada','millis':1000}");
    send("POST /leases", "{'owner':'bob','millis':1000}");
    send("PUT /locks/door", "{'lease':1,'note':''}");
    String response = acquire("");
    assertThat(send("GET /locks/door", "")).contains("'lease':2");
    assertThat(response).startsWith("200");
  }

  @Test
  void ticketWithStayFalseLeavesTheQueue() {
    realGroup();
    send("POST /leases", "{'owner':'ada','millis':1000}");
    send("POST /leases", "{'owner':'bob','millis':1000}");
    send("PUT /locks/door", "{'lease':1,'note':''}");
    assertThat(acquire("&stay=true")).contains("\"ticket\":2");
    assertThat(acquire("&ticket=2&stay=false")).contains("has left the queue");
    assertThat(send("GET /locks/door", "")).contains("'waiting':0");
  }

  @Test
  void groupThatIsBeingUpgradedServesOnlyReentrantAcquisitions() {
    var asked = new ConcurrentLinkedQueue<Ask<?>>();
    group(
        ask -> {
          asked.add(ask);
          return switch (ask) {
            case Lock.Acquire any -> new Answered<>(new Lock.Queued(7, 1));
            case Lock.AwaitTurn any -> new NotDone<>("no turn yet");
            case Lock.Release any -> new Answered<>(new Lock.Released(0));
            default -> new Refused<>("upgrade all members");
          };
        });
    assertThat(acquire("")).contains("has left the queue");
    assertThat(asked).last().isEqualTo(new Lock.Release("door", 2));
    assertThat(acquire("&reentrant=false")).startsWith("409").contains("upgrade all members");
  }

  @Test
  void ticketOfAnotherLeaseDoesNotAcquireTheLock() {
    realGroup();
    for (int lease = 1; lease <= 3; lease++) {
      send("POST /leases", "{'owner':'me','millis':1000}");
    }
    send("PUT /locks/door", "{'lease':1,'note':''}");
    assertThat(send("PUT /locks/door?stay=true", "{'lease':2,'note':''}")).contains("'ticket':2");
    send("DELETE /leases/1", "");
    assertThat(send("PUT /locks/door?ticket=2", "{'lease':3,'note':''}")).startsWith("409");
    assertThat(send("PUT /locks/door?ticket=2", "{'lease':2,'note':''}")).startsWith("200");
  }

  @Test
  void conditionWithANullValueMeansAbsent() {
    realGroup();
    String write =
        "{'lease':0,'when':[{'key':'owner','value':null}],'then':[{'key':'owner','value':'me'}]}";
    assertThat(send("POST /keys", write)).startsWith("200");
    assertThat(send("POST /keys", write)).startsWith("409");
  }

  @Test
  void jobIsNotDeletedThroughAnotherQueue() {
    realGroup();
    send("POST /jobs/bills", "{'payload':'Ada'}");
    assertThat(send("DELETE /jobs/mails/1", "")).startsWith("404");
    assertThat(send("DELETE /jobs/bills/1", "")).startsWith("200");
  }

  @Test
  void watchWithoutAQuorumIsUnavailable() {
    group(
        ask ->
            ask instanceof Key.Watch
                ? new Answered<>(new Key.Events(List.of(), 4))
                : new NotDone<>("no leader"));
    assertThat(send("GET /changes?after=4", "")).startsWith("503");
  }

  @Test
  void quietWatchWithAQuorumHasNoEvents() {
    realGroup();
    assertThat(send("GET /changes", "")).isEqualTo("200 {'events':[],'up_to':0}");
  }

  @Test
  void groupThatDoesNotAnswerIsNotAskedAgain() {
    group(ask -> new NotDone<>("nobody leads: " + ask.getClass().getSimpleName()));
    assertThat(look()).startsWith("503").contains("nobody leads: Browse");
  }
}
