package dev.troupe.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.state.Ask;
import dev.troupe.consensus.state.Outcome;
import dev.troupe.consensus.state.Outcome.Answered;
import dev.troupe.consensus.state.Outcome.NotDone;
import dev.troupe.consensus.state.StateClient;
import dev.troupe.coordination.jobs.Job;
import dev.troupe.coordination.lease.Lease;
import dev.troupe.coordination.lock.Lock;
import dev.troupe.core.node.NodeContext;
import dev.troupe.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node's backlog of ordinary changes does not block its renewals and releases. */
@Tag("slow")
@Tag("sweep")
class ClientBacklogTest {

  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final Job.Enqueue ORDINARY = new Job.Enqueue("mail", "x", 0, 0, 1);

  /** An ordinary change that takes a place in the window of its own. */
  private static final Job.Revive UNBATCHED = new Job.Revive(0);

  /** The replies, and the outcomes without one, in order of arrival. */
  private final List<Object> received = new ArrayList<>();

  private Simulation sim;
  private Coordination coordination;
  private ActorRef<Outcome<?>> receiver;
  private long lease;

  private Behavior<Outcome<?>> guardian(NodeContext node) {
    return Behaviors.setup(
        context -> {
          coordination = Coordination.start(context, node);
          receiver = context.getSelf();
          return Behaviors.receiveMessage(
              outcome -> {
                received.add(outcome instanceof Answered<?> answered ? answered.reply() : outcome);
                return Behaviors.same();
              });
        });
  }

  @BeforeEach
  void start() {
    sim =
        Simulation.seeded(1)
            .config("troupe.replicated-log.voters = [n1]")
            .nodes(1, this::guardian)
            .start();
    sim.runFor(Duration.ofSeconds(1));
    send(1, new Lease.Grant("me", TIMEOUT.toMillis()));
    lease = await(Lease.Granted.class).lease();
  }

  @AfterEach
  void stop() {
    sim.close();
  }

  private <R> void send(Ask<R> request, Duration timeout) {
    ActorRef<Outcome<R>> replyTo = receiver.narrow();
    coordination.group().tell(new StateClient.Asked<>(request, timeout, replyTo));
  }

  private void send(int times, Ask<?> request) {
    for (int i = 0; i < times; i++) {
      send(request, TIMEOUT);
    }
  }

  private <R> R await(Class<R> type) {
    for (int i = 0; i < 1_000 && received.stream().noneMatch(type::isInstance); i++) {
      sim.runFor(Duration.ofMillis(10));
    }
    return received.stream().filter(type::isInstance).map(type::cast).findFirst().orElseThrow();
  }

  private void assertLockIsFree() {
    send(1, new Lock.Look("door"));
    assertThat(await(Lock.View.class).holders()).isEmpty();
  }

  @Test
  void renewalOvertakesTheBacklog() {
    send(300, UNBATCHED);
    send(1, new Lease.Renew(List.of(lease)));
    assertThat(received.indexOf(await(Lease.Renewed.class))).isLessThan(150);
  }

  @Test
  void batchesKeepTheOrderOfTheirChangesAndARenewalOvertakesThem() {
    send(5_000, ORDINARY);
    send(1, new Lease.Renew(List.of(lease)));
    sim.runFor(Duration.ofSeconds(2));
    assertThat(received.indexOf(await(Lease.Renewed.class))).isLessThan(1_200);
    assertThat(received)
        .filteredOn(Job.Enqueued.class::isInstance)
        .map(it -> ((Job.Enqueued) it).job())
        .hasSize(5_000)
        .isSorted();
  }

  @Test
  void renewalsDoNotStarveOtherChanges() {
    send(300, new Lease.Renew(List.of(lease)));
    send(1, ORDINARY);
    assertThat(received.indexOf(await(Job.Enqueued.class))).isLessThan(150);
  }

  @Test
  void changeThatTimesOutInTheBacklogIsNeverApplied() {
    send(300, UNBATCHED);
    send(new Lock.Acquire("door", lease, ""), Duration.ofNanos(1));
    sim.runFor(Duration.ofSeconds(1));
    assertThat(received).filteredOn(Job.Lost.class::isInstance).hasSize(300);
    assertThat(received).filteredOn(NotDone.class::isInstance).hasSize(1);
    assertLockIsFree();
  }

  @Test
  void fullBacklogAcceptsRenewalsAndKeepsReleasesInOrder() {
    send(200, ORDINARY);
    send(1, new Lock.Acquire("door", lease, ""));
    send(11_000, new Job.Revive(0));
    send(1, new Lease.Renew(List.of(lease)));
    send(1, Requests.Once.of("key", new Lock.Release("door", lease)));
    assertThat(await(Lease.Renewed.class).ended()).isEmpty();
    assertThat(await(NotDone.class).toString()).contains("already pending");
    await(Lock.Acquired.class);
    await(Lock.Released.class);
    assertLockIsFree();
  }
}
