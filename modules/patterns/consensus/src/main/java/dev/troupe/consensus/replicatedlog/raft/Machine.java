package dev.troupe.consensus.replicatedlog.raft;

import dev.troupe.consensus.replicatedlog.Deferral;
import dev.troupe.consensus.replicatedlog.Entry;
import dev.troupe.consensus.replicatedlog.Entry.Blank;
import dev.troupe.consensus.replicatedlog.Entry.Command;
import dev.troupe.consensus.replicatedlog.Entry.NewMembers;
import dev.troupe.consensus.replicatedlog.Entry.NewSession;
import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.consensus.replicatedlog.Members;
import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Propose;
import dev.troupe.consensus.replicatedlog.ReplicatedLogSettings;
import dev.troupe.consensus.replicatedlog.SizeLimits;
import dev.troupe.consensus.replicatedlog.Snapshot;
import dev.troupe.consensus.replicatedlog.StateMachine;
import dev.troupe.consensus.replicatedlog.Transcript;
import dev.troupe.consensus.replicatedlog.raft.Sessions.Done;
import dev.troupe.consensus.replicatedlog.raft.Sessions.Expired;
import dev.troupe.consensus.replicatedlog.raft.Sessions.Taken;
import dev.troupe.core.Bytes;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import org.apiguardian.api.API;

/**
 * Applies entries to the user's state machine, and uses the sessions to apply each command once.
 */
@API(status = API.Status.INTERNAL)
public final class Machine {

  /** The formats of {@link #image}, without and with the group time. */
  private static final int VERSION = 2;

  private static final int TIMED = 3;

  /** Laid out as {@link #TIMED}. Builds that predate feature levels reject it, as they must. */
  private static final int ABOVE_INITIAL_LEVEL = 4;

  /** Laid out as {@link #TIMED}, and says that the group has applied its {@link Seed}. */
  private static final int SEEDED = 5;

  /** From feature level 4, once the tokens were lifted. */
  private static final int LIFTED = 6;

  private static final long MAX_LOST_TOKENS = 1L << 32;

  /** In the seed's session, the sequence number of {@link #liftingTokens}. */
  private static final long LIFT = -1;

  /** The result of applying an entry. */
  sealed interface Outcome permits Noted, Deferred, Opened, Done, Taken, Expired {}

  /** The entry was not for a client. */
  record Noted() implements Outcome {}

  /** See {@link Deferral}. */
  record Deferred() implements Outcome {}

  record Opened(long session) implements Outcome {}

  public final StateMachine user;
  final Seed seed = new Seed();
  private final ReplicatedLogSettings.Clients limits;
  private final Sessions sessions;
  private long applied;

  /** The total size of all entries applied since the group began. */
  private long bytes;

  private long millis;
  private boolean isSeeded;
  private LeaderToken leader = LeaderToken.NONE;

  /** The last applied configuration; null before the first. */
  private Members members;

  private int featureLevel = FeatureLevel.INITIAL;

  /**
   * @param limits apply until the log sets others
   */
  Machine(StateMachine user, ReplicatedLogSettings.Clients limits) {
    this.user = user;
    this.limits = limits;
    this.sessions = new Sessions(limits.sessions(), limits.answersEach());
  }

  /** The index of the last applied entry. */
  long applied() {
    return applied;
  }

  /** The approximate total size of the applied entries. It is the same on all members. */
  long bytes() {
    return bytes;
  }

  /** The group time at the last applied entry. */
  long millis() {
    return millis;
  }

  /** The token of the leader that wrote the last applied entry. */
  LeaderToken leader() {
    return leader;
  }

  /** Applies the next entry. */
  Outcome apply(Entry entry) {
    if (entry.index() != applied + 1) {
      throw new IllegalStateException(
          "entry %d cannot be applied after %d".formatted(entry.index(), applied));
    }
    applied = entry.index();
    bytes += entry.bytes();
    leader = leader.in(entry.term());
    if (entry.moment() > millis) {
      millis = entry.moment();
      user.timeIs(millis);
    }
    return switch (entry.payload()) {
      case Blank blank -> new Noted();
      case NewMembers(Members next) -> {
        follow(next);
        user.membersAre(next);
        yield new Noted();
      }
      case NewSession session -> {
        sessions.open(entry.index());
        yield new Opened(entry.index());
      }
      case Command(long session, long sequence, Bytes bytes) when session == Propose.NO_SESSION ->
          run(entry.index(), bytes);
      case Command it
          when it.session() == Seed.SESSION
              && it.sequence() == 0
              && featureLevel >= FeatureLevel.LEVEL_3 -> {
        long floor =
            it.bytes().length() == Long.BYTES ? ByteBuffer.wrap(it.bytes().array()).getLong() : 0;
        LongUnaryOperator skip = last -> last < floor ? floor : last + MAX_LOST_TOKENS;
        user.skipTokens(skip);
        if (leader.isLifted() || floor > leader.value()) { // otherwise the term's skip suffices
          leader = leader.skippedTo(skip.applyAsLong(leader.value()));
        }
        yield new Done(entry.index(), Bytes.NONE);
      }
      case Command it when liftsTokens(it) -> {
        long clock = ByteBuffer.wrap(it.bytes().array()).getLong();
        long floor = leader.floorAt(clock);
        user.skipTokens(last -> Math.max(last, floor));
        leader = leader.liftedAt(clock);
        yield new Done(entry.index(), Bytes.NONE);
      }
      case Command part when part.session() == Seed.SESSION && entry.term() >= Seed.FIRST_TERM -> {
        if (!isSeeded) {
          seed.add(part).ifPresent(whole -> continueFrom(whole, entry.term()));
        }
        yield new Done(entry.index(), Bytes.NONE);
      }
      case Command command -> once(entry.index(), command);
    };
  }

  /**
   * Returns the command that marks a forced new cluster, from feature level 3. The parts of a seed
   * start at 1.
   *
   * @param floor see {@link ReplicatedLog.ForceNewCluster}
   */
  static Command skippingTokens(long floor) {
    return new Command(
        Seed.SESSION,
        0,
        floor == 0
            ? Bytes.NONE
            : new Bytes(ByteBuffer.allocate(Long.BYTES).putLong(floor).array()));
  }

  /** Returns the command that lifts the tokens, from feature level 4. See {@link TokenFloor}. */
  static Command liftingTokens(long clock) {
    return new Command(Seed.SESSION, LIFT, skippingTokens(clock).bytes());
  }

  private static boolean liftsTokens(Command it) {
    return it.session() == Seed.SESSION
        && it.sequence() == LIFT
        && it.bytes().length() == Long.BYTES;
  }

  boolean isSeeded() {
    return isSeeded;
  }

  /**
   * Replays another group's history into the state machine. Sessions and members stay this one's.
   */
  private void continueFrom(InputStream transcript, long firstToken) {
    var former = new Machine(user, limits);
    former.featureLevel = featureLevel;
    try {
      Transcript.read(
          transcript,
          part -> {
            part.snapshot().ifPresent(former::restore);
            part.entries().forEach(former::apply);
          });
    } catch (IOException e) {
      throw new UncheckedIOException("the restored state cannot be read", e);
    }
    featureLevel = former.featureLevel;
    follow(members);
    user.membersAre(members);
    // A wrong clock may have lifted the tokens of this group alone.
    long lifted = former.leader.value();
    long first = lifted < firstToken ? firstToken : lifted + MAX_LOST_TOKENS;
    leader = leader.seeded(first);
    user.continueAfterRestore(first);
    millis = Math.max(millis, former.millis);
    user.timeIs(millis);
    isSeeded = true;
  }

  /** Applies the feature level and the limits of a configuration. */
  private void follow(Members members) {
    this.members = members;
    if (members.featureLevel() > FeatureLevel.NEWEST) {
      throw new IllegalStateException(
          "the group has feature level %d, but this build supports only up to %d: upgrade this node"
              .formatted(members.featureLevel(), FeatureLevel.NEWEST));
    }
    if (members.featureLevel() != featureLevel) {
      featureLevel = members.featureLevel();
      user.featureLevelIs(featureLevel);
    }
    if (members.rules().isPresent()) {
      var rules = members.rules().get();
      long maxBytes =
          featureLevel >= FeatureLevel.LEVEL_1
              ? SizeLimits.of(rules.limits()).sessionBytes()
              : Long.MAX_VALUE;
      sessions.limit(rules.sessions(), rules.answersEach(), maxBytes);
      user.follow(rules.effectiveLimits());
    }
  }

  private Outcome once(long index, Command command) {
    Command sent = asSent(command);
    if (sessions.find(sent) instanceof Outcome known) {
      return known;
    }
    Outcome outcome = run(index, command.bytes());
    if (outcome instanceof Done done) {
      sessions.answered(sent, done);
    }
    return outcome;
  }

  private Outcome run(long index, Bytes command) {
    byte[] reply = user.apply(index, command.array());
    return Deferral.is(reply) ? new Deferred() : new Done(index, new Bytes(reply));
  }

  private Command asSent(Command command) {
    var bytes = new Bytes(user.asSent(command.bytes().array()));
    return new Command(command.session(), command.sequence(), bytes);
  }

  /** Looks a command up in the sessions. An unseen command may be in the log, not yet applied. */
  Sessions.Lookup peek(Command command) {
    return sessions.peek(asSent(command));
  }

  /** Returns the reason why a command must not enter the log, if there is one. */
  Optional<String> fault(Command command, int level) {
    if (command.session() == Seed.SESSION) {
      return Optional.of("a restore needs feature level 3: raise max-feature-level")
          .filter(any -> level < FeatureLevel.LEVEL_3);
    }
    return user.fault(command.bytes().array(), level);
  }

  boolean takesOver(ReplicatedLog.Request request, int level) {
    return !(request instanceof Propose it && it.session() == Seed.SESSION)
        && user.takesOver(request, level);
  }

  Bytes query(Bytes query) {
    return new Bytes(user.query(query.array()));
  }

  /**
   * Captures the sessions and the state machine. The supplier serializes them, and reads them back.
   * Format 2 has the version, the bytes applied, the sessions and the user's snapshot. Formats 3 to
   * 6 have the group time after the bytes applied. In format 6, a flag for the seed and the
   * leader's token and base follow it. Format 1 had neither number, and no fingerprints.
   */
  Supplier<Bytes> image() {
    var head = new ByteArrayOutputStream();
    try (var out = new DataOutputStream(head)) {
      int version = imageVersion();
      out.writeByte(version);
      out.writeLong(bytes);
      if (version >= TIMED) {
        out.writeLong(millis);
      }
      if (version == LIFTED) {
        out.writeBoolean(isSeeded);
        out.writeLong(leader.value());
        out.writeLong(leader.base().token());
        out.writeLong(leader.base().since());
      }
      sessions.write(out);
    } catch (IOException e) {
      throw new UncheckedIOException(e); // an in-memory stream does not fail
    }
    var state = user.beginSnapshot();
    Optional<StateMachine> copy = user.emptyCopy();
    int level = featureLevel;
    return () -> {
      try {
        byte[] all = concatenate(head, state);
        int length = all.length - head.size();
        state.verify(new ByteArrayInputStream(all, head.size(), length));
        if (copy.isPresent()) {
          copy.get().featureLevelIs(level);
          copy.get().restore(new ByteArrayInputStream(all, head.size(), length));
        }
        return new Bytes(all);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    };
  }

  /** A method of its own, so that the buffer is garbage before the snapshot is read back. */
  private static byte[] concatenate(ByteArrayOutputStream head, StateMachine.SnapshotWriter state)
      throws IOException {
    var all = new ByteArrayOutputStream();
    head.writeTo(all);
    state.writeTo(all);
    return all.toByteArray();
  }

  private int imageVersion() {
    if (leader.isLifted()) {
      return LIFTED;
    }
    if (featureLevel > FeatureLevel.INITIAL) {
      return isSeeded ? SEEDED : ABOVE_INITIAL_LEVEL;
    }
    return user.needsTime() ? TIMED : VERSION;
  }

  /** The fields at the start of an image. */
  private record Head(int version, long bytes, long millis, boolean isSeeded, LeaderToken leader) {

    static Head read(DataInputStream in, Snapshot of) throws IOException {
      int version = in.readByte();
      if (version < 1 || version > LIFTED) {
        throw new IllegalStateException(
            "the snapshot at %d has format %d, this build reads up to %d: use the build that wrote it"
                .formatted(of.index(), version, LIFTED));
      }
      return new Head(
          version,
          version > 1 ? in.readLong() : 0,
          version >= TIMED ? in.readLong() : 0,
          version == LIFTED ? in.readBoolean() : version == SEEDED,
          version == LIFTED
              ? new LeaderToken(
                  of.term(), in.readLong(), new TokenBase(in.readLong(), in.readLong()))
              : LeaderToken.NONE.in(of.term()));
    }
  }

  /** Whether {@link #restore} can take this snapshot now. It may name files to be copied first. */
  boolean isReadyFor(Snapshot snapshot) {
    try (var in = new DataInputStream(new ByteArrayInputStream(snapshot.image().array()))) {
      var head = Head.read(in, snapshot);
      new Sessions(1, 1).read(in, head.version() > 1);
      return user.isReadyFor(in);
    } catch (IOException e) {
      throw new IllegalStateException("the leader's snapshot is truncated", e);
    }
  }

  void restore(Snapshot snapshot) {
    try (var in = new DataInputStream(new ByteArrayInputStream(snapshot.image().array()))) {
      var head = Head.read(in, snapshot);
      bytes = head.bytes();
      millis = head.millis();
      isSeeded = head.isSeeded();
      leader = head.leader();
      seed.clear();
      follow(snapshot.members());
      sessions.read(in, head.version() > 1);
      user.restore(in);
      user.membersAre(snapshot.members());
      if (user.needsTime()) {
        user.timeIs(millis);
      }
      applied = snapshot.index();
    } catch (IOException e) {
      throw new IllegalStateException(
          "the snapshot at %d cannot be read (%s): restart this member with an empty disk, and it copies the state from the leader"
              .formatted(snapshot.index(), e.getMessage()),
          e);
    }
  }
}
