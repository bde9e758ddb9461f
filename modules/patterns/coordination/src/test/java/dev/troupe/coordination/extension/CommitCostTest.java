package dev.troupe.coordination.extension;

import static dev.troupe.coordination.extension.Nodes.await;
import static dev.troupe.coordination.extension.Nodes.call;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofNanos;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.extension.Troupe;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.SimulationBuilder;
import dev.troupe.simulation.disk.DiskSettings;
import dev.troupe.simulation.network.Latency;
import dev.troupe.simulation.network.LinkSettings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Commits cost few messages, and yet no query on a follower waits for a timer. */
@Tag("slow")
class CommitCostTest {
  private static final int COMMITS = 100;

  /** Simulated time for a few network hops. It is shorter than an fsync and than any timer. */
  private static final Duration HOPS = ofNanos(100_000);

  /** The value that each node's watch has seen last. */
  private final Map<String, Integer> watched = new TreeMap<>();

  private Simulation sim;

  private void start(String settings) {
    start(Nodes.of(1, 3).config(settings));
  }

  private void start(SimulationBuilder nodes) {
    sim =
        nodes
            .disks(DiskSettings.INSTANT.withForce(Latency.fixed(ofMillis(1))))
            .links(LinkSettings.LOCAL_NETWORK.withLatency(Latency.fixed(ofNanos(10_000))))
            .start()
            .runFor(ofSeconds(3));
  }

  @AfterEach
  void close() {
    sim.close();
  }

  private String leader() {
    var elections = sim.events().stream().filter(it -> it.what().equals("leader-elected"));
    return elections.toList().getLast().node();
  }

  private List<String> followers() {
    return Stream.of("n1", "n2", "n3").filter(it -> !it.equals(leader())).toList();
  }

  private void put(String key, int value) {
    await(sim, leader(), it -> it.keys(Integer.class).put(key, value));
  }

  private void watchOn(String node) {
    var watch =
        call(
            sim,
            node,
            it ->
                it.keys(Integer.class)
                    .watch("watched/")
                    .runForeach(
                        all -> watched.put(node, all.getOrDefault("key", -1)),
                        it.protocol().system()));
    sim.runFor(ofMillis(50));
    assertThat(watch).isNotDone();
  }

  private double messagesPerPut(String key) {
    var messages = new AtomicInteger();
    sim.trace().listen(it -> messages.addAndGet(it.kind().equals("arrived") ? 1 : 0));
    for (int value = 0; value < COMMITS; value++) {
      put(key, value);
    }
    return messages.doubleValue() / COMMITS;
  }

  private void assertWatchesFollowAtOnce() {
    for (int value = 0; value < 20; value++) {
      put("watched/key", value);
      sim.runFor(HOPS);
      for (String follower : followers()) {
        assertThat(watched).containsEntry(follower, value);
      }
    }
  }

  @Test
  void commitThatNoFollowerAwaitsCostsLittleMoreThanOneRoundTrip() {
    start("");
    followers().forEach(this::watchOn);
    assertThat(messagesPerPut("other/key")).isBetween(2.0, 2.4);
  }

  @Test
  void roleHasTheSameCostAndItsWatchesDoNotLag() {
    Behavior<Void> role =
        Behaviors.setup(
            context -> {
              var system = context.getSystem();
              Troupe.get(system).startUnder(context::spawn, () -> CoordinationService.get(system));
              return Behaviors.empty();
            });
    start(Simulation.seeded(1).config("troupe.voters = [n1, n2, n3]").nodes(3, node -> role));
    followers().forEach(this::watchOn);
    assertThat(messagesPerPut("other/key")).isBetween(2.0, 2.4);
    assertWatchesFollowAtOnce();
  }

  @Test
  void commitThatBothFollowersAwaitCostsThreeRoundTrips() {
    start("");
    followers().forEach(this::watchOn);
    assertThat(messagesPerPut("watched/key")).isLessThanOrEqualTo(6.2);
  }

  @Test
  void watchesOnFollowersSeeEachCommitAtOnce() {
    start("");
    followers().forEach(this::watchOn);
    assertWatchesFollowAtOnce();
    sim.runFor(ofSeconds(5));
    assertWatchesFollowAtOnce();
  }

  @Test
  void followersThatCannotReportTheirQueriesLearnOfEachCommitAtOnce() {
    start("troupe.replicated-log.max-feature-level = 3");
    followers().forEach(this::watchOn);
    assertWatchesFollowAtOnce();
  }

  @Test
  void newLeaderLearnsWhatItsFollowersAwait() {
    start("");
    List.of("n1", "n2", "n3").forEach(this::watchOn);
    String former = leader();
    sim.node(former).pause();
    sim.eventually(ofSeconds(5), "another node leads", () -> !leader().equals(former));
    sim.node(former).resume();
    sim.runFor(ofMillis(150));
    assertWatchesFollowAtOnce();
  }

  @Test
  void readsOnFollowersDoNotWaitForEntriesThatWereHeldBack() {
    start("");
    for (String follower : followers()) {
      for (int value = 0; value < 3; value++) {
        put("key", value);
      }
      var read = call(sim, follower, it -> it.keys(Integer.class).get("key"));
      sim.runFor(HOPS);
      assertThat(read).isCompletedWithValueMatching(KeyValues.Versioned.class::isInstance);
    }
  }

  @Test
  void waiterOnAFollowerGetsAReleasedLockWithinTwoCommits() {
    start("");
    for (String follower : followers()) {
      var release = new CompletableFuture<String>();
      var held = call(sim, leader(), it -> it.withLock("lock", ofSeconds(9), lock -> release));
      sim.runFor(ofMillis(20));
      var granted = new CompletableFuture<String>();
      var waiter =
          call(
              sim,
              follower,
              it ->
                  it.withLock(
                      "lock",
                      ofSeconds(9),
                      lock -> granted.completeAsync(() -> "", Runnable::run)));
      sim.runFor(ofMillis(20));
      assertThat(granted).isNotDone();

      sim.node(leader()).call("release", system -> release.complete(""));
      sim.runFor(ofMillis(2).plus(HOPS));
      assertThat(granted).isDone();
      sim.runFor(ofMillis(20));
      assertThat(List.of(held, waiter)).allMatch(CompletableFuture::isDone);
    }
  }

  @Test
  void idleWorkerOnAFollowerStartsAJobAfterTwoCommits() {
    start("");
    for (String follower : followers()) {
      var started = new CompletableFuture<Integer>();
      sim.node(follower)
          .call(
              "work",
              system ->
                  CoordinationService.get(system)
                      .jobQueue(follower, Integer.class)
                      .process(job -> started.completeAsync(job::payload, Runnable::run)));
      sim.runFor(ofMillis(200));
      await(sim, leader(), it -> it.jobQueue(follower, Integer.class).enqueue(7));
      sim.runFor(ofMillis(2).plus(HOPS));
      assertThat(started).isCompletedWithValue(7);
    }
  }
}
