package dev.troupe.consensus.extension;

import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Leadership;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Leading;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.node.MonotonicClock;
import java.time.Duration;
import java.util.function.Function;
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
  private final Function<LeaderLease, Behavior<?>> work;
  private ActorRef<?> child;
  private LeaderLease lease;
  private long finishedTerm;
  private long notBefore = Long.MIN_VALUE;

  private LeaderRunner(MonotonicClock clock, Function<LeaderLease, Behavior<?>> work) {
    this.clock = clock;
    this.work = work;
  }

  static Behavior<Leadership> create(
      MonotonicClock clock,
      ActorRef<ReplicatedLog.Command> member,
      Function<LeaderLease, Behavior<?>> work) {
    var runner = new LeaderRunner(clock, work);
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
    if (child == null) {
      if (now < until && now >= notBefore && view.term() != finishedTerm) {
        var granted = new LeaderLease(context.getSystem(), view.term(), clock, until);
        lease = granted;
        child = context.spawnAnonymous(Behaviors.setup(own -> work.apply(granted).unsafeCast()));
        context.watch(child);
      }
    } else if (now < until && view.term() == lease.token() && lease.validUntil != ENDED) {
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
      finishedTerm = lease.token();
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
