package dev.troupe.consensus.replicatedlog.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.replicatedlog.Effect;
import dev.troupe.consensus.replicatedlog.Entry;
import dev.troupe.consensus.replicatedlog.GroupProbe;
import dev.troupe.consensus.replicatedlog.Letter;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Applied;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Propose;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Role;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.TransferLeadership;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Transferred;
import dev.troupe.consensus.replicatedlog.Replicator;
import dev.troupe.consensus.replicatedlog.Settings;
import dev.troupe.consensus.replicatedlog.StateMachine;
import dev.troupe.core.Bytes;
import dev.troupe.core.node.NodeId;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.junit.SimulationTest;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Group time advances no faster than real time, and still advances when leaders change. */
class GroupTimeSimulationTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  /** Holds one lease. A command grants it for the given number of milliseconds. */
  private static final class OneLease implements StateMachine {

    private final Runnable expired;
    private long moment;
    private long due = Long.MAX_VALUE;

    OneLease(Runnable expired) {
      this.expired = expired;
    }

    @Override
    public byte[] apply(long index, byte[] command) {
      due = moment + Long.parseLong(new Bytes(command).text());
      return new byte[0];
    }

    @Override
    public boolean needsTime() {
      return true;
    }

    @Override
    public void timeIs(long now) {
      moment = now;
      if (now >= due) {
        due = Long.MAX_VALUE;
        expired.run();
      }
    }

    @Override
    public long nextDue() {
      return due;
    }

    @Override
    public byte[] query(byte[] query) {
      return snapshot();
    }

    @Override
    public byte[] snapshot() {
      return ByteBuffer.allocate(Long.BYTES).putLong(due).array();
    }

    @Override
    public void restore(byte[] snapshot) {
      due = ByteBuffer.wrap(snapshot).getLong();
    }
  }

  /** Three members. Each new entry of a leader is compared with the entry before it. */
  private static final class Group implements Observer, AutoCloseable {

    final Simulation sim;
    final GroupProbe probe;
    boolean expired;
    private final Map<Entry, Long> appendedAtMillis = new HashMap<>();
    private final List<String> jumps = new ArrayList<>();

    Group(long seed) {
      var settings = Settings.of("voters = [n1, n2, n3]");
      sim =
          Simulation.seeded(seed)
              .nodes(
                  3,
                  node ->
                      Replicator.create(
                          node, "test", () -> new OneLease(() -> expired = true), settings, this))
              .start();
      probe = new GroupProbe(sim);
    }

    @Override
    public void received(Letter letter) {
      // Only appended entries matter.
    }

    @Override
    public void stepped(ReplicatedLogState protocol, List<Effect> effects) {
      Log log = protocol.server().log;
      if (protocol.role().name() != Role.LEADER) {
        return;
      }
      Entry entry = log.get(log.lastIndex());
      long now = sim.time().toMillis();
      if (appendedAtMillis.putIfAbsent(entry, now) == null && entry.index() > 1) {
        Entry before = log.get(entry.index() - 1);
        long realTime = now - appendedAtMillis.get(before);
        long groupTime = entry.moment() - before.moment();
        if (groupTime < 0 || groupTime > realTime + 2) { // both are rounded to milliseconds
          jumps.add("entry %d: %d ms in %d ms".formatted(entry.index(), groupTime, realTime));
        }
      }
    }

    void grant(Duration ttl) {
      var command = Bytes.of(Long.toString(ttl.toMillis()));
      probe.retryUntil(
          Applied.class, TIMEOUT, to -> new Propose(Propose.NO_SESSION, 1, command, to));
      expired = false;
    }

    void transferTo(String node) {
      probe.retryUntil(
          Transferred.class, TIMEOUT, to -> new TransferLeadership(1, new NodeId(node), to));
    }

    long entriesAppendedIn(Duration time) {
      long before = appendedAtMillis.size();
      sim.runFor(time);
      return appendedAtMillis.size() - before;
    }

    @Override
    public void close() {
      sim.close();
      assertThat(jumps).as("group time that ran ahead of real time").isEmpty();
    }
  }

  /** Members that were down, or led before, know different amounts of the unwritten time. */
  @Tag("slow")
  @SimulationTest(seeds = 4)
  void groupTimeNeverAdvancesMoreThanRealTime(long seed) {
    var random = new SplittableRandom(seed);
    try (var group = new Group(seed)) {
      for (int round = 0; round < 6; round++) {
        group.grant(Duration.ofMillis(random.nextInt(1, 300)));
        group.sim.runFor(Duration.ofMillis(500)); // so that all members have the same log
        String first = group.probe.leader().orElseThrow();
        String away = first.equals("n3") ? "n2" : "n3";
        group.sim.node(away).crash();
        group.sim.runFor(Duration.ofMillis(random.nextInt(1_000, 3_000)));
        group.sim.node(first).crash();
        group.sim.node(away).restart();
        group.grant(Duration.ofSeconds(1));
        group.sim.node(first).restart();
        group.sim.runFor(Duration.ofMillis(random.nextInt(500)));
        for (String node : List.of("n1", "n2", "n3")) {
          if (!node.equals(first) && !node.equals(away)) {
            group.transferTo(node);
          }
        }
      }
    }
  }

  @SimulationTest(seeds = 2)
  void leaseExpiresAlthoughEveryTermIsShorterThanItsTtl(long seed) {
    try (var group = new Group(seed)) {
      group.grant(Duration.ofSeconds(3));
      for (int term = 0; term < 16 && !group.expired; term++) {
        group.transferTo("n" + (1 + term % 3));
        group.sim.runFor(Duration.ofMillis(500));
      }
      assertThat(group.expired).isTrue();
    }
  }

  @Test
  void quietGroupExpiresOnTimeAndAppendsOnlyWhileSomethingIsDue() {
    try (var group = new Group(1)) {
      group.grant(Duration.ofSeconds(10));
      assertThat(group.entriesAppendedIn(Duration.ofMillis(9_900))).isLessThan(16);
      assertThat(group.expired).isFalse();
      group.sim.runFor(Duration.ofMillis(200));
      assertThat(group.expired).isTrue();
      assertThat(group.entriesAppendedIn(Duration.ofSeconds(20))).isZero();
      group.grant(Duration.ofDays(365));
      assertThat(group.entriesAppendedIn(Duration.ofSeconds(60))).isBetween(1L, 2L);
    }
  }
}
