package dev.troupe.benchmarks.elections;

import com.typesafe.config.ConfigFactory;
import dev.troupe.benchmarks.load.CountingMachine;
import dev.troupe.consensus.replicatedlog.Entry;
import dev.troupe.consensus.replicatedlog.Letter;
import dev.troupe.consensus.replicatedlog.Members;
import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Command;
import dev.troupe.consensus.replicatedlog.ReplicatedLogSettings;
import dev.troupe.consensus.replicatedlog.ReplicatedLogSettings.Timing;
import dev.troupe.consensus.replicatedlog.Replicator;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.disk.DiskSettings;
import dev.troupe.simulation.network.LinkSettings;
import dev.troupe.simulation.network.Messages;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * One leader crash, with four real members and a script for the fifth, their leader. The script
 * gives each member a log of a different length, sends heartbeats, and stops at a random point of
 * the heartbeat interval (§9.3).
 */
final class Trial {

  private static final NodeId LEADER = new NodeId("n5");
  private static final int SURVIVORS = 4;
  private static final String GROUP = "elections";

  /** How long heartbeats are sent before the crash, so that the members discover each other. */
  private static final Duration QUIET = Duration.ofMillis(100);

  private final Range range;
  private final SplittableRandom random;
  private final Simulation simulation;

  /** The members' journal identities. The log must record them, or the members do not vote. */
  private final TreeMap<NodeId, Long> journals = new TreeMap<>();

  private boolean elected;

  private Trial(Range range, boolean preVote, long seed) {
    this.range = range;
    this.random = new SplittableRandom(seed);
    var settings = settings(range, preVote);
    this.simulation =
        Simulation.seeded(seed)
            .nodes(
                SURVIVORS, node -> Replicator.create(node, GROUP, CountingMachine::new, settings))
            .node(LEADER.name(), this::listener)
            .links(LinkSettings.LOCAL_NETWORK.withLatency(Broadcast.LATENCY))
            .disks(DiskSettings.INSTANT)
            .messages(Messages.COPIED)
            .onEvent(event -> elected |= event.what().equals("leader-elected"))
            .start();
  }

  private Behavior<Command> listener(NodeContext node) {
    return Behaviors.setup(
        context -> {
          node.discovery().announce(ReplicatedLog.key(GROUP), context.getSelf());
          return Behaviors.receive(Command.class)
              .onMessage(
                  Letter.class,
                  letter -> {
                    journals.put(letter.from(), letter.identity());
                    return Behaviors.same();
                  })
              .build();
        });
  }

  /** Bypasses validation, because the paper's first range has no randomness. */
  private static ReplicatedLogSettings settings(Range range, boolean preVote) {
    var shipped =
        ReplicatedLogSettings.from(
            ConfigFactory.parseString("troupe.replicated-log.voters = [n1, n2, n3, n4, n5]")
                .withFallback(ConfigFactory.load()),
            GROUP);
    var shortest = Duration.ofMillis(range.shortest());
    var timing =
        new Timing(
            range.heartbeat(),
            0,
            shortest,
            Duration.ofMillis(range.longest()).plusNanos(1), // the upper bound is exclusive
            shortest,
            0,
            preVote);
    return new ReplicatedLogSettings(
        shipped.founders(),
        shipped.quorum(),
        timing,
        shipped.pipeline(),
        shipped.waiting(),
        shipped.snapshots(),
        shipped.clients(),
        false);
  }

  /**
   * Returns the milliseconds from the crash until a member has a majority of the votes.
   *
   * @return empty if there is no leader within {@code cap}
   */
  static OptionalDouble run(Range range, boolean preVote, long seed, Duration cap) {
    var trial = new Trial(range, preVote, seed);
    try (trial.simulation) {
      return trial.run(cap);
    }
  }

  private OptionalDouble run(Duration cap) {
    simulation.eventually(
        Duration.ofSeconds(5), "all introduce themselves", () -> journals.size() == SURVIVORS);
    beat(true);
    long beat = range.heartbeat().toNanos();
    for (long passed = 0; passed <= QUIET.toNanos(); passed += beat) {
      simulation.runFor(Duration.ofNanos(beat));
      beat(false);
    }
    simulation.runFor(Duration.ofNanos(random.nextLong(beat)));
    if (elected) {
      throw new IllegalStateException(
          "a member was elected while the leader was still sending heartbeats: " + range);
    }
    Duration crash = simulation.time();
    return simulation.runUntil(cap, () -> elected)
        ? OptionalDouble.of(simulation.time().minus(crash).toNanos() / 1e6)
        : OptionalDouble.empty();
  }

  /** Broadcasts a heartbeat. The first one carries the log, with a different length per member. */
  private void beat(boolean first) {
    for (int i = 1; i <= SURVIVORS; i++) {
      var entries = LongStream.rangeClosed(1, i).mapToObj(this::entry).toList();
      long now = simulation.time().toNanos();
      var append =
          first
              ? new Letter.Append(0, 0, entries, 0, now, Letter.Append.NEVER)
              : new Letter.Append(i, 1, List.of(), 0, now, Letter.Append.NEVER);
      var letter = new Letter(GROUP, LEADER, 1, append);
      var node = simulation.node("n" + i);
      simulation.after(Duration.ofNanos(Broadcast.LATENCY.nanos(random)), () -> node.tell(letter));
    }
  }

  private Entry entry(long index) {
    var all = new ArrayList<>(journals.keySet());
    all.add(LEADER);
    var members =
        new Members(all, List.of(), List.of(), journals, Optional.empty(), Optional.empty());
    return new Entry(index, 1, index == 1 ? new Entry.NewMembers(members) : new Entry.Blank());
  }
}
