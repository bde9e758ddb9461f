package dev.troupe.consensus.replicatedlog.raft;

import dev.troupe.consensus.replicatedlog.Entry;
import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.consensus.replicatedlog.Members;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Propose;
import dev.troupe.consensus.replicatedlog.StateMachine;
import dev.troupe.core.Bytes;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;
import org.apiguardian.api.API;

/**
 * Keeps a group from repeating the fencing tokens that its disks have forgotten.
 *
 * <p>Members that all start from older copies of their disks cannot tell that from an ordinary
 * restart. So a member doubts its log until it has seen a running leader commit an entry. If it is
 * elected before that, its first entry lifts the tokens to the clock, at one per microsecond. Later
 * leaders have that entry, or doubt their logs too.
 */
@API(status = API.Status.INTERNAL)
public final class TokenFloor {

  public static final String SETTING = "troupe.tokens-follow-clock";

  /** Tokens stay exact in JSON, until the year 2219. */
  public static final long MAX = 1L << 53;

  private Optional<Supplier<Instant>> clock = Optional.empty();
  private boolean isInDoubt = true;

  TokenFloor() {}

  /**
   * Returns the token with which a group continues after a cold start or a restore at this time.
   */
  public static long at(Instant time) {
    return Seed.FIRST_TERM + Math.max(0, time.toEpochMilli()) * 1000;
  }

  /** Without this call, the member lifts no tokens. */
  public void follow(Supplier<Instant> wallClock) {
    clock = Optional.of(wallClock);
  }

  void doubt() {
    isInDoubt = true;
  }

  void trust() {
    isInDoubt = false;
  }

  /** Returns the command that a new leader must commit before it issues any token. */
  Optional<Entry.Payload> lift(Members members, StateMachine user) {
    if (!isInDoubt || members.featureLevel() < FeatureLevel.LEVEL_4) {
      return Optional.empty();
    }
    return clock.map(it -> at(it.get())).filter(it -> it < MAX).map(it -> command(it, user));
  }

  private static Entry.Command command(long floor, StateMachine user) {
    return user.commandThatLiftsTokens(floor)
        .map(own -> new Entry.Command(Propose.NO_SESSION, 0, new Bytes(own)))
        .orElseGet(() -> Machine.liftingTokens(floor));
  }
}
