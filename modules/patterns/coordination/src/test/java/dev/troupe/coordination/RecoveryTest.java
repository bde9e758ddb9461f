package dev.troupe.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.state.Ask;
import dev.troupe.consensus.state.Outcome.Answered;
import dev.troupe.coordination.config.Key;
import dev.troupe.coordination.config.Key.Operation;
import dev.troupe.coordination.config.Watcher;
import dev.troupe.coordination.jobs.Job;
import dev.troupe.coordination.jobs.Worker;
import dev.troupe.coordination.lease.Lease;
import dev.troupe.coordination.lock.Exclusive;
import dev.troupe.coordination.lock.Lock;
import dev.troupe.coordination.ratelimit.Limit;
import dev.troupe.coordination.ratelimit.RateLimiter;
import dev.troupe.coordination.registry.Election;
import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.node.NodeContext;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.UserCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.coordination.lease.javadsl.LeaseProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The client actors recover from failures of the application and of the network. */
@Tag("slow")
class RecoveryTest {

  private record Task(BiConsumer<ActorContext<?>, Coordination> action) {}

  private final Map<String, Coordination> nodes = new TreeMap<>();
  private final List<String> events = new ArrayList<>();

  private Behavior<Task> guardian(NodeContext node) {
    return Behaviors.setup(
        context -> {
          var coordination = Coordination.start(context, node);
          nodes.put(node.id().name(), coordination);
          return Behaviors.receiveMessage(
              task -> {
                task.action().accept(context, coordination);
                return Behaviors.same();
              });
        });
  }

  /** One voter, n1, and two nodes that only use the group. */
  private Simulation start(String config) {
    return Simulation.seeded(1)
        .config("troupe.replicated-log.voters = [n1]\n" + config)
        .allowFailure(IllegalStateException.class)
        .allowFailure(UserCode.InjectedFailure.class)
        .nodes(3, this::guardian)
        .start()
        .runFor(Duration.ofSeconds(3));
  }

  private static void spawn(
      Simulation sim, String node, Function<Coordination, Behavior<?>> actor) {
    sim.node(node).tell(new Task((context, it) -> context.spawnAnonymous(actor.apply(it))));
  }

  private <R> R ask(Simulation sim, Ask<R> request) {
    var outcome = nodes.get("n1").ask(request).toCompletableFuture();
    sim.eventually(Duration.ofSeconds(15), "a reply", outcome::isDone);
    return ((Answered<R>) outcome.join()).reply();
  }

  private Behavior<Void> note(String event) {
    events.add(event);
    return Behaviors.empty();
  }

  @Test
  void candidateRestartedByItsSupervisorLeadsAgain() {
    try (var sim = start("")) {
      var code = UserCode.of(sim.node("n2"));
      spawn(
          sim,
          "n2",
          it -> code.supervised(Election.campaign(it, "boss", "n2", held -> note("led"))));
      sim.eventually(Duration.ofSeconds(5), "it leads", () -> events.size() == 1);
      code.failActor(0);
      sim.eventually(Duration.ofSeconds(5), "it leads again", () -> events.size() == 2);
      assertThat(ask(sim, new Lease.Browse(0, 10)).total()).isEqualTo(1);
    }
  }

  @Test
  void failedWorkHandsOverALockThatWasAcquiredTwice() {
    try (var sim = start("")) {
      var failing = new ArrayList<ActorRef<String>>();
      var held = new ArrayList<Exclusive.Held>();
      Behavior<String> work =
          Behaviors.setup(
              context -> {
                failing.add(context.getSelf());
                return Behaviors.receiveMessage(
                    reason -> {
                      throw new IllegalStateException(reason);
                    });
              });
      spawn(
          sim,
          "n2",
          it ->
              Exclusive.create(
                  it,
                  "door",
                  "n2",
                  lock -> {
                    held.add(lock);
                    return work;
                  }));
      sim.eventually(Duration.ofSeconds(5), "n2 works", () -> !failing.isEmpty());
      // What a retry after an unknown outcome does.
      ask(sim, new Lock.Acquire("door", held.getFirst().lease().number(), "n2"));
      spawn(sim, "n3", it -> Exclusive.create(it, "door", "n3", lock -> note("n3")));
      sim.runFor(Duration.ofSeconds(2));
      failing.getFirst().tell("on purpose");
      sim.eventually(Duration.ofSeconds(5), "n3 works", () -> events.contains("n3"));
    }
  }

  @Test
  void hangingJobTimesOutAndIsRetried() {
    try (var sim = start("troupe.coordination.job-timeout = 5s")) {
      spawn(
          sim,
          "n2",
          it ->
              Worker.create(
                  it,
                  "mails",
                  job ->
                      Callbacks.stage(() -> new CompletableFuture<CompletionStage<Void>>().get())));
      ask(sim, new Job.Enqueue("mails", "Ada", 5, 0, 2));
      sim.runFor(Duration.ofSeconds(20));
      assertThat(ask(sim, new Job.Browse("mails", true, 0, 10)).jobs())
          .singleElement()
          .matches(job -> job.attempt() == 2 && job.why().contains("job timeout of 5000 ms"));
    }
  }

  @Test
  void watcherSeesAWriteToTheLastKeyOfAPage() {
    try (var sim = start("")) {
      for (String key : List.of("a", "b")) {
        ask(sim, new Key.Write(0, List.of(), List.of(Operation.put(key, "x".repeat(50_001)))));
      }
      var views = new TreeMap<Integer, String>();
      for (int i = 0; i < 20; i++) {
        int watcher = i;
        sim.after(
            Duration.ofNanos(i * 250_000L),
            () ->
                spawn(
                    sim, "n2", it -> Watcher.all(it, "", all -> views.put(watcher, all.get("a")))));
      }
      sim.runFor(Duration.ofMillis(2));
      ask(sim, new Key.Write(0, List.of(), List.of(Operation.put("a", "new"))));
      sim.runFor(Duration.ofSeconds(2));
      assertThat(views.values().stream().filter("new"::equals).count()).isEqualTo(20);
    }
  }

  @Test
  void observersOfAnInvalidNameDoNotSpin() {
    try (var sim = start("")) {
      spawn(sim, "n2", it -> Watcher.all(it, "\uD800", all -> events.add("keys")));
      spawn(sim, "n2", it -> Election.observe(it, "\uD800", leader -> events.add("leader")));
      long steps = sim.steps();
      sim.runUntil(Duration.ofSeconds(5), () -> sim.steps() - steps > 5_000);
      assertThat(sim.steps() - steps).isLessThan(5_000);
    }
  }

  @Test
  void rareCallerIsAdmittedAndHoldsNothingWhileIdle() {
    try (var sim = start("")) {
      var limiter = RateLimiter.start(nodes.get("n2"), "bank", 100);
      for (int i = 0; i < 2; i++) {
        sim.runFor(Duration.ofSeconds(16));
        assertThat(ask(sim, new Limit.Look("bank")).shares()).isEmpty();
        int leases = ask(sim, new Lease.Browse(0, 10)).total();
        assertThat(limiter.tryAcquire()).isTrue();
        assertThat(limiter.tryAcquire()).isFalse();
        assertThat(leases).isZero();
      }
    }
  }

  @Test
  void firstCallWaitsForTheShare() {
    try (var sim = start("")) {
      var admitted =
          RateLimiter.start(nodes.get("n2"), "bank", 100).acquire().toCompletableFuture();
      sim.runFor(Duration.ofSeconds(2));
      assertThat(admitted).isCompletedWithValue(true);
    }
  }

  private org.apache.pekko.coordination.lease.javadsl.Lease acquirePekkoLease(Simulation sim) {
    var lease = LeaseProvider.get(nodes.get("n2").system()).getLease("x", "troupe.lease", "n2");
    var acquired = lease.acquire().toCompletableFuture();
    sim.runFor(Duration.ofSeconds(2));
    assertThat(acquired).isCompletedWithValue(true);
    return lease;
  }

  @Test
  void pekkoLeaseUsesTheHeartbeatTimeoutIfItIsSet() {
    Map<String, Long> ttls =
        new TreeMap<>(Map.of("", 10_000L, "troupe.lease.heartbeat-timeout = 120s", 120_000L));
    ttls.forEach(
        (config, ttl) -> {
          try (var sim = start(config)) {
            acquirePekkoLease(sim);
            assertThat(ask(sim, new Lease.Browse(0, 10)).leases())
                .extracting(Lease.Details::millis)
                .containsExactly(ttl);
          }
        });
  }

  @Test
  void pekkoLeaseDoesNotReportAnUnconfirmedRelease() {
    try (var sim = start("")) {
      var lease = acquirePekkoLease(sim);
      sim.node("n1").kill();
      for (int i = 0; i < 2; i++) {
        var released = lease.release().toCompletableFuture();
        sim.runFor(Duration.ofSeconds(6));
        assertThat(released).isCompletedExceptionally();
      }
      sim.node("n1").restart();
      sim.runFor(Duration.ofSeconds(10));
      var released = lease.release().toCompletableFuture();
      sim.runFor(Duration.ofSeconds(4));
      assertThat(released).isCompletedWithValue(true);
    }
  }
}
