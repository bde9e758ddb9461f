package dev.troupe.coordination.ratelimit;

import dev.troupe.consensus.state.Outcome;
import dev.troupe.consensus.state.Outcome.Answered;
import dev.troupe.consensus.state.Outcome.NotDone;
import dev.troupe.consensus.state.Outcome.Refused;
import dev.troupe.consensus.state.Outcome.Unknown;
import dev.troupe.coordination.Coordination;
import dev.troupe.coordination.lease.HeldLease;
import dev.troupe.coordination.lease.LeaseHolder;
import dev.troupe.coordination.lease.LeaseHolder.News;
import dev.troupe.coordination.ratelimit.Limit.Claim;
import dev.troupe.coordination.ratelimit.Limit.Share;
import dev.troupe.core.actor.Actors;
import dev.troupe.text.Texts;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeSet;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/** Claims this node's shares once a second. It has one lease, and only while a limit is in use. */
final class ShareClaimer {

  private static final Duration INTERVAL = Duration.ofSeconds(1);

  /** Thousands of limits must not crowd out the node's other commands, such as lease renewals. */
  private static final int MAX_IN_FLIGHT = 32;

  sealed interface Message {}

  record Activated(String name) implements Message {}

  private record Tick() implements Message {}

  private record LeaseNews(ActorRef<News> subscriber, News news) implements Message {}

  private record Claimed(
      String name, HeldLease lease, Buckets.Demand demand, Outcome<Share> outcome)
      implements Message {}

  /**
   * Repeats a claim that got too little, while calls may still be waiting for their first share.
   */
  private record Repeat(Claimed claimed) implements Message {}

  private final ActorContext<Message> context;
  private final TimerScheduler<Message> timers;
  private final Coordination coordination;
  private final Buckets buckets;
  private final SequencedSet<String> due = new LinkedHashSet<>();
  private final Set<String> inFlight = new TreeSet<>();
  private Optional<ActorRef<News>> subscriber = Optional.empty();
  private Optional<HeldLease> lease = Optional.empty();

  /** So that a series of rejections for one reason is logged once. */
  private String lastRejection = "";

  static Behavior<Message> create(Coordination coordination, Buckets buckets) {
    return Actors.withTimers(
        (context, timers) ->
            Behaviors.receiveMessage(
                new ShareClaimer(context, timers, coordination, buckets)::receive));
  }

  private ShareClaimer(
      ActorContext<Message> context,
      TimerScheduler<Message> timers,
      Coordination coordination,
      Buckets buckets) {
    this.context = context;
    this.timers = timers;
    this.coordination = coordination;
    this.buckets = buckets;
  }

  private Behavior<Message> receive(Message message) {
    switch (message) {
      case Activated(String name) -> {
        due.add(name);
        if (subscriber.isEmpty()) {
          subscriber =
              Optional.of(LeaseHolder.subscribe(context, coordination.leases(), LeaseNews::new));
          timers.startTimerWithFixedDelay(new Tick(), INTERVAL);
        }
      }
      case Tick tick -> tick();
      case LeaseNews(var from, var news) when subscriber.equals(Optional.of(from)) ->
          lease = news instanceof LeaseHolder.Held(var held) ? Optional.of(held) : Optional.empty();
      case LeaseNews stale -> {
        // That lease was given up since.
      }
      case Claimed claimed -> onReply(claimed);
      case Repeat(Claimed it) -> {
        if (lease.equals(Optional.of(it.lease())) && inFlight.size() < MAX_IN_FLIGHT) {
          claim(it.name(), it.lease(), it.demand());
        }
      }
    }
    lease.ifPresent(this::claimDue);
    return Behaviors.same();
  }

  private void tick() {
    List<String> names = buckets.activeNames();
    due.addAll(names);
    if (names.isEmpty()) {
      subscriber.ifPresent(context::stop);
      subscriber = Optional.empty();
      lease = Optional.empty();
      timers.cancelAll();
    }
  }

  private void claimDue(HeldLease held) {
    while (!due.isEmpty() && inFlight.size() < MAX_IN_FLIGHT) {
      String name = due.removeFirst();
      if (!inFlight.contains(name)) {
        buckets.nextDemand(name).ifPresent(demand -> claim(name, held, demand));
      }
    }
  }

  private void claim(String name, HeldLease held, Buckets.Demand demand) {
    if (demand.wanted() == 0) {
      buckets.setShare(name, held, 0); // The group does not reserve a share that is returned.
    }
    timers.cancel(name);
    inFlight.add(name);
    context.pipeToSelf(
        coordination.ask(new Claim(name, held.number(), demand.perSecond(), demand.wanted())),
        (outcome, never) -> new Claimed(name, held, demand, outcome));
  }

  private void onReply(Claimed claimed) {
    inFlight.remove(claimed.name());
    switch (claimed.outcome()) {
      case Answered<Share>(Share(long share)) -> {
        long previous = buckets.setShare(claimed.name(), claimed.lease(), share);
        if (share < previous * 3 / 4) {
          // The next claim frees the difference for the other nodes.
          claim(claimed.name(), claimed.lease(), claimed.demand());
        } else if (claimed.demand().exceeds(share) && buckets.isWarmingUp(claimed.name())) {
          timers.startSingleTimer(claimed.name(), new Repeat(claimed), INTERVAL.dividedBy(2));
        }
      }
      case NotDone<Share> unchanged -> {
        // The group still has the previous share.
      }
      // The claim may have lowered the share, and the group may have reassigned the rest.
      case Unknown<Share> unknown -> buckets.setShare(claimed.name(), claimed.lease(), 0);
      case Refused<Share>(String reason) -> {
        buckets.setShare(claimed.name(), claimed.lease(), 0);
        if (claimed.lease().isValid() && !reason.equals(lastRejection)) {
          context
              .getLog()
              .warn(
                  "Rate limit {} has no share: {}",
                  Texts.oneLine(claimed.name()),
                  Texts.oneLine(reason));
        }
        lastRejection = reason;
      }
    }
  }
}
