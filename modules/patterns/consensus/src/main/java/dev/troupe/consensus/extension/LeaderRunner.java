package dev.troupe.consensus.extension;

import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Leadership;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Leading;
import dev.troupe.consensus.replicatedlog.raft.LeaderToken;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.node.MonotonicClock;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/** Runs a child while this node's member has the leader's lease. */
final class LeaderRunner {

  private static final long RESTART_DELAY = Duration.ofSeconds(1).toNanos();
  private static final long ENDED = Long.MIN_VALUE;

  private final MonotonicClock clock;
  private final Supplier<LeaderToken> newestToken;
  private final Function<LeaderLease, Behavior<?>> work;
  private ActorRef<?> child;
  private LeaderLease lease;
  private LeaderToken leased = LeaderToken.NONE;
  private long finishedTerm;
  private long notBefore = Long.MIN_VALUE;

  private LeaderRunner(
      MonotonicClock clock,
      Supplier<LeaderToken> newestToken,
      Function<LeaderLease, Behavior<?>> work) {
    this.clock = clock;
    this.newestToken = newestToken;
    this.work = work;
  }

  static Behavior<Leadership> create(
      MonotonicClock clock,
      ActorRef<ReplicatedLog.Command> member,
      Supplier<LeaderToken> newestToken,
      Function<LeaderLease, Behavior<?>> work) {
    var runner = new LeaderRunner(clock, newestToken, work);
    return Actors.withTimers(
        (context, timers) -> {
          member.tell(new ReplicatedLog.Subscribe(context.getSelf()));
          return Behaviors.receive(Leadership.class)
              .onAnyMessage(view -> runner.update(context, timers, view))
              .onSignal(Terminated.class, runner::childStopped)
              .onSignal(PostStop.class, stop -> runner.endLease())
              .build();
        });
  }

  /** The leader gets a view with each renewal, so a child that cannot start yet starts later. */
  private Behavior<Leadership> update(
      ActorContext<Leadership> context, TimerScheduler<Leadership> timers, Leadership view) {
    long now = clock.nanos();
    long until = view instanceof Leading leading ? leading.validUntil() : ENDED;
    timers.cancelAll();
    if (now < until) { // Check this view again when it expires, unless a newer one arrives.
      timers.startSingleTimer(view, Duration.ofNanos(until - now));
    }
    LeaderToken token = newestToken.get();
    boolean leads = now < until && token.term() == view.term();
    if (child == null) {
      if (leads && now >= notBefore && view.term() != finishedTerm) {
        var granted = new LeaderLease(context.getSystem(), token.value(), clock, until);
        leased = token;
        lease = granted;
        child = context.spawnAnonymous(Behaviors.setup(own -> work.apply(granted).unsafeCast()));
        context.watch(child);
      }
    } else if (leads && token.equals(leased) && lease.validUntil != ENDED) {
      lease.validUntil = until;
    } else {
      endLease();
      context.stop(child);
    }
    return Behaviors.same();
  }

  private Behavior<Leadership> childStopped(Terminated signal) {
    if (signal instanceof ChildFailed) {
      notBefore = clock.nanos() + RESTART_DELAY;
    } else if (lease.validUntil != ENDED) {
      finishedTerm = leased.term();
    }
    child = null;
    return endLease();
  }

  private Behavior<Leadership> endLease() {
    if (lease != null) {
      lease.validUntil = ENDED;
      lease.lost.complete(Done.done());
    }
    return Behaviors.same();
  }
}
