package dev.troupe.consensus.replicatedlog;

import dev.troupe.consensus.replicatedlog.ReplicatedLog.Command;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.Peers;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apiguardian.api.API;

/**
 * The loop of every Raft client: it sends a request to a member, follows redirects, pauses while
 * there is no leader, probes for another leader while the member is silent, and times out. A
 * subclass chooses the members, and decides which replies end the request.
 *
 * <p>It runs inside its owner's actor, which may have many requests with different ids.
 *
 * @param <M> the messages of that actor
 */
@API(status = API.Status.INTERNAL)
public abstract class RoutedRequest<M> {

  /** Not a divisor of a second, so that a retry does not start just as the timeout expires. */
  private static final Duration PAUSE = Duration.ofMillis(49);

  public enum Timer {
    RETRY,
    PROBE,
    TIMEOUT
  }

  private final TimerScheduler<M> timers;
  private final Function<Timer, M> due;
  private final Peers<Command> members;
  private final Optional<Duration> resendAfter;

  /** The member that was asked last; null at first. */
  protected ActorRef<Command> asked;

  /** Whether that member has the request now. */
  protected boolean sent;

  /** The leader that the last member named. */
  protected Optional<NodeId> named = Optional.empty();

  /**
   * @param due creates the message on which the actor calls {@link #onTimer} of this request
   * @param resendAfter how long to wait for a reply before also trying the next member. Empty
   *     unless the request is idempotent
   */
  protected RoutedRequest(
      TimerScheduler<M> timers,
      Function<Timer, M> due,
      Peers<Command> members,
      Optional<Duration> resendAfter) {
    this.timers = timers;
    this.due = due;
    this.members = members;
    this.resendAfter = resendAfter.map(Actors::capped);
  }

  /** Returns the member to try next, or empty if none is known yet. */
  protected abstract Optional<ActorRef<Command>> nextContact();

  protected abstract void sendTo(ActorRef<Command> member);

  /** Returns how long the member may be silent before each probe, or empty for no probes. */
  protected abstract Optional<Duration> probeInterval();

  /** Asks other members for the leader. */
  protected abstract void probe();

  protected abstract void timedOut();

  public final void start(Duration timeout) {
    timers.startSingleTimer(due.apply(Timer.TIMEOUT), Actors.capped(timeout));
    tryNextContact();
  }

  public final void onTimer(Timer timer) {
    switch (timer) {
      case RETRY -> tryNextContact();
      case PROBE -> probe();
      case TIMEOUT -> timedOut();
    }
  }

  protected final void tryNextContact() {
    nextContact().ifPresentOrElse(this::ask, this::pause);
  }

  /** Tries the next contact after a pause. */
  protected final void pause() {
    timers.startSingleTimer(due.apply(Timer.RETRY), PAUSE);
  }

  private void ask(ActorRef<Command> member) {
    sent = true;
    asked = member;
    probeInterval().ifPresent(it -> timers.startTimerWithFixedDelay(due.apply(Timer.PROBE), it));
    sendTo(member);
    resendAfter.ifPresent(silence -> timers.startSingleTimer(due.apply(Timer.RETRY), silence));
  }

  /** Follows one redirect to the leader. After a second redirect, it pauses and starts over. */
  protected final void redirect(Optional<NodeId> leader) {
    sent = false;
    var found = leader.filter(any -> named.isEmpty()).flatMap(members::find);
    if (found.isPresent()) {
      named = leader;
      ask(found.get());
    } else {
      named = Optional.empty();
      pause();
    }
  }

  protected final void cancelTimers() {
    for (Timer timer : Timer.values()) {
      timers.cancel(due.apply(timer));
    }
  }
}
