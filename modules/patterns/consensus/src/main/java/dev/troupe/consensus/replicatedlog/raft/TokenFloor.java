package dev.troupe.consensus.replicatedlog.raft;

import dev.troupe.consensus.replicatedlog.Entry;
import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.consensus.replicatedlog.Letter;
import dev.troupe.consensus.replicatedlog.Letter.Vote;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Missing;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Propose;
import dev.troupe.core.Bytes;
import dev.troupe.core.node.NodeId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * Keeps a group from repeating the fencing tokens that its disks have forgotten.
 *
 * <p>Members that all start from older copies of their disks cannot tell that from an ordinary
 * restart. So a member doubts its log until it has seen a running leader commit an entry. If it is
 * elected before that, its first entry lifts the tokens by the clock. Later leaders have that
 * entry, or doubt their logs too. A log from below feature level 4 is raised to that level first,
 * after a {@link LevelPoll}. If that is not possible yet, the lift follows when the level rises.
 *
 * <p>A group that was replaced looks the same when it returns, and must stay fenced. So a lift
 * covers only a sixteenth of the way from the group's {@link TokenBase} to the clock, and a
 * replacement moves the base: a restore to the clock, and a forced new cluster by one such lift.
 * Two restores are ordered only by the clock, so the first one's lifts reach the second after
 * sixteen times the time between them.
 */
@API(status = API.Status.INTERNAL)
public final class TokenFloor {

  public static final String SETTING = "troupe.tokens-follow-clock";

  /** Tokens stay exact in JSON, until the year 2219. */
  public static final long MAX = 1L << 53;

  private final Server server;
  private final LevelPoll poll;

  /** The clocks in the votes for this member. */
  private final Map<NodeId, Long> voters = new TreeMap<>();

  private Optional<Supplier<Instant>> clock = Optional.empty();
  private boolean isInDoubt = true;

  /** Whether this member took part in an election whose lift depends on a higher feature level. */
  private boolean isLiftPending;

  TokenFloor(Server server) {
    this.server = server;
    this.poll = new LevelPoll(server);
  }

  /** Returns the clock as a token: the one with which a restore begins at this time. */
  public static long at(Instant time) {
    return Seed.FIRST_TERM + Math.max(0, time.toEpochMilli()) * 1000;
  }

  /** Without this call, the member lifts no tokens. */
  public void follow(Supplier<Instant> wallClock) {
    clock = Optional.of(wallClock);
  }

  /** Records that the leader of the current term has committed an entry. */
  void trust() {
    isInDoubt = false;
    isLiftPending =
        isLiftPending && (!allowsLift() || server.commit() <= server.log.membersIndex());
    if (!isLiftPending) {
      voters.clear();
    }
  }

  /** Returns whether this member must not stand for election yet. */
  boolean delaysElection(long now) {
    return needsHigherLevel() && poll.ask(now);
  }

  /** The members for which {@link #delaysElection} waits. */
  List<Missing> missing() {
    return needsHigherLevel() ? poll.missing() : List.of();
  }

  void noteLevel(Letter letter) {
    if (isInDoubt) {
      poll.hear(letter);
    }
  }

  /** Records that this member was elected, and returns whether it must raise the level first. */
  boolean elected() {
    if (!needsHigherLevel()) {
      return false;
    }
    isLiftPending = true;
    if (!poll.awaited().isEmpty()) {
      server.warn(
          "Group %s stays at feature level %d, because %s did not answer. Start or replace them. If the data volumes were rolled back, fencing tokens and job ids can repeat: then also stop all nodes, and start them together"
              .formatted(server.group, server.members().featureLevel(), poll.awaited()));
    }
    return poll.isUnanimous();
  }

  private boolean needsHigherLevel() {
    return isInDoubt
        && clock.isPresent()
        && !allowsLift()
        && server.members().rules().isPresent()
        && server.supportedLevel() >= FeatureLevel.LEVEL_4;
  }

  private boolean allowsLift() {
    return server.members().featureLevel() >= FeatureLevel.LEVEL_4;
  }

  /** Returns a vote that carries this member's clock. */
  Vote vote(boolean granted) {
    isLiftPending |= needsHigherLevel();
    return new Vote(granted, clock.map(it -> at(it.get())).orElse(0L));
  }

  void hear(Letter letter) {
    if (letter.message() instanceof Vote vote && vote.clock() > 0) {
      voters.put(letter.from(), vote.clock());
    }
  }

  /** Returns the command that a new leader must commit before it issues any token. */
  Optional<Entry.Command> ofNewLeader() {
    return isInDoubt || server.awaitsSeed() ? lift() : pending();
  }

  /** Returns the lift that has waited for the feature level, once the log has that level. */
  Optional<Entry.Command> pending() {
    return isLiftPending ? lift() : Optional.empty();
  }

  /** The first commands of a new group. One that reuses a name must outrank the deleted group. */
  List<Entry.Command> ofFirstLeader() {
    boolean usesToken = server.machine.user instanceof LeaderToken.Receiver;
    var commands = new ArrayList<Entry.Command>();
    if (usesToken && server.incarnation().number() > 0) {
      now().map(Machine::skippingTokens).ifPresent(commands::add);
    }
    if (usesToken || server.awaitsSeed()) {
      lift().ifPresent(commands::add);
    }
    return commands;
  }

  /** Returns the command that raises the tokens by the clock, if the setting and level allow it. */
  Optional<Entry.Command> lift() {
    return now().map(this::command);
  }

  private Optional<Long> now() {
    return clock
        .filter(any -> allowsLift())
        .map(it -> agreedWith(at(it.get())))
        .filter(it -> it < MAX);
  }

  /** The lower median, because a lift by a clock that is ahead cannot be taken back. */
  private long agreedWith(long own) {
    List<Long> all = Stream.concat(Stream.of(own), voters.values().stream()).sorted().toList();
    return all.get((all.size() - 1) / 2);
  }

  private Entry.Command command(long now) {
    return server
        .machine
        .user
        .commandThatLiftsTokens(now)
        .map(own -> new Entry.Command(Propose.NO_SESSION, 0, new Bytes(own)))
        .orElseGet(() -> Machine.liftingTokens(now));
  }
}
