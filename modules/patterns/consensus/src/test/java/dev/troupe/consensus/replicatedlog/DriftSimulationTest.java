package dev.troupe.consensus.replicatedlog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.replicatedlog.ReplicatedLog.Applied;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Propose;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Read;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Reply;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Value;
import dev.troupe.core.Bytes;
import dev.troupe.core.node.NodeId;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * No read is stale while clock rates differ by at most the configured drift, and some are beyond
 * it. So these reads depend on that bound, and the bound is sufficient.
 */
@Timeout(300)
@Tag("sweep")
class DriftSimulationTest {

  private static final double ALLOWED = 0.1;
  private static final Duration BOUND = Duration.ofMillis(150);
  private static final Duration TICK = Duration.ofMillis(1);
  private static final int SEEDS = 8;

  /** The longest lease that is allowed, and members that stand as soon as they may. */
  private static ReplicatedLogSettings settings(int voters) {
    return Settings.of(
        """
        voters = [%s], heartbeat-interval = 50ms, max-clock-drift = 0.1
        min-election-timeout = 200ms, max-election-timeout = 205ms, lease = 180ms
        """
            .formatted(
                IntStream.rangeClosed(1, voters)
                    .mapToObj(n -> "n" + n)
                    .collect(Collectors.joining(", "))));
  }

  /** The member that serves reads while it is partitioned from the majority. */
  private enum Reader {
    LEADER(3, ReadPolicy.LEASE, Duration.ZERO),
    FOLLOWER(3, ReadPolicy.bounded(BOUND), BOUND),
    FOLLOWER_BESIDE_THE_LEADER(5, ReadPolicy.LINEARIZABLE, Duration.ZERO);

    final int voters;
    final ReadPolicy policy;

    /** Before the read, whose writes it must see. */
    final Duration ago;

    Reader(int voters, ReadPolicy policy, Duration ago) {
      this.voters = voters;
      this.policy = policy;
      this.ago = ago;
    }
  }

  /** The reads and writes while one member was partitioned. */
  private static final class Seen {
    int answered;
    int stale;
    int writes;

    Seen and(Seen other) {
      answered += other.answered;
      stale += other.stale;
      writes += other.writes;
      return this;
    }
  }

  private record Asked(long mustSee, List<Reply> answers) {}

  /** A group with a writer at each member, and a reader at one partitioned member. */
  private static final class Cut {
    private final Simulation sim;
    private final List<List<Reply>> written = new ArrayList<>();
    private final List<Asked> reads = new ArrayList<>();
    private final TreeMap<Duration, Long> answeredAt = new TreeMap<>();
    private long id;

    Cut(Simulation sim) {
      this.sim = sim;
    }

    /**
     * Writes at every member and reads at one. The read must see the writes that were acknowledged
     * before its staleness bound.
     */
    void tick(String reader, Reader who) {
      note();
      var before = answeredAt.floorEntry(sim.time().minus(who.ago));
      long mustSee = before == null ? 0 : before.getValue();
      var probe = new GroupProbe(sim);
      reads.add(
          new Asked(mustSee, probe.ask(reader, to -> new Read(++id, who.policy, Bytes.NONE, to))));
      for (SimulatedNode node : sim.nodes()) {
        written.add(
            probe.ask(
                node.id().name(), to -> new Propose(Propose.NO_SESSION, ++id, Bytes.of("w"), to)));
      }
      sim.runFor(TICK);
    }

    private void note() {
      long highest = answeredAt.isEmpty() ? 0 : answeredAt.lastEntry().getValue();
      for (List<Reply> answers : written) {
        for (Reply answer : answers) {
          highest =
              answer instanceof Applied applied ? Math.max(highest, applied.index()) : highest;
        }
      }
      written.removeIf(answers -> !answers.isEmpty());
      answeredAt.put(sim.time(), highest);
    }

    Seen seen() {
      note();
      var seen = new Seen();
      for (Asked read : reads) {
        if (!read.answers().isEmpty() && read.answers().getFirst() instanceof Value value) {
          seen.answered++;
          seen.stale += value.index() < read.mustSee() ? 1 : 0;
        }
      }
      seen.writes = Math.toIntExact(answeredAt.lastEntry().getValue());
      return seen;
    }
  }

  /**
   * @param slower the fraction by which one clock is slower than the others: the leader's if the
   *     leader is partitioned, and otherwise the reader's
   */
  private static Seen run(long seed, Reader who, double slower) {
    try (var sim =
        Simulation.seeded(seed)
            .nodes(
                who.voters,
                node -> Replicator.create(node, "test", Words::new, settings(who.voters)))
            .start()) {
      sim.runFor(Duration.ofSeconds(2));
      String leader = new GroupProbe(sim).leader().orElseThrow();
      String follower = leader.equals("n1") ? "n2" : "n1";
      String reader = who == Reader.LEADER ? leader : follower;
      sim.node(who == Reader.FOLLOWER ? follower : leader).clocks().drift(-slower);
      var cut = new Cut(sim);
      for (long i = 0; i < 60 + seed * 7; i++) { // at another moment between two heartbeats
        cut.tick(reader, who);
      }
      var minority =
          who == Reader.FOLLOWER_BESIDE_THE_LEADER ? List.of(leader, follower) : List.of(reader);
      for (SimulatedNode other : sim.nodes()) {
        if (!minority.contains(other.id().name())) {
          for (String one : minority) {
            sim.network().cut(new NodeId(one), other.id());
            sim.network().cut(other.id(), new NodeId(one));
          }
        }
      }
      for (int i = 0; i < 400; i++) {
        cut.tick(reader, who);
      }
      return cut.seen();
    }
  }

  private static Seen sweep(Reader who, double slower) {
    var seen = new Seen();
    for (long seed = 1; seed <= SEEDS; seed++) {
      seen.and(run(seed, who, slower));
    }
    System.out.printf(
        "%s %.0f %% slower: %,d reads answered, %,d stale, beside %,d writes%n",
        who, 100 * slower, seen.answered, seen.stale, seen.writes);
    return seen;
  }

  @Tag("slow")
  @Test
  void leaderWithinTheDriftBoundServesNoStaleRead() {
    var seen = sweep(Reader.LEADER, ALLOWED);
    assertThat(seen.answered).isGreaterThan(SEEDS * 150);
    assertThat(seen.stale).isZero();
  }

  @Tag("slow")
  @Test
  void leaderBeyondTheDriftBoundServesStaleReads() {
    assertThat(sweep(Reader.LEADER, 0.3).stale).isPositive();
  }

  /** However slow the clock of the leader that a follower asks. */
  @Tag("slow")
  @Test
  void linearizableReadDependsOnNoClock() {
    var seen = sweep(Reader.FOLLOWER_BESIDE_THE_LEADER, 0.3);
    assertThat(seen.answered).isGreaterThan(SEEDS * 50);
    assertThat(seen.stale).isZero();
  }

  @Tag("slow")
  @Test
  void followerWithinTheDriftBoundKeepsTheStalenessBound() {
    var seen = sweep(Reader.FOLLOWER, ALLOWED);
    assertThat(seen.answered).isGreaterThan(SEEDS * 100);
    assertThat(seen.stale).isZero();
  }

  @Tag("slow")
  @Test
  void followerBeyondTheDriftBoundExceedsTheStalenessBound() {
    assertThat(sweep(Reader.FOLLOWER, 0.3).stale).isPositive();
  }
}
