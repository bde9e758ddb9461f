package dev.troupe.membership.gossip;

import dev.troupe.core.node.NodeId;
import dev.troupe.membership.gossip.Gossip.Alive;
import dev.troupe.membership.gossip.Gossip.Exchange;
import dev.troupe.membership.gossip.Gossip.PeerMessage;
import dev.troupe.membership.gossip.Gossip.Plain;
import dev.troupe.membership.gossip.Gossip.Probe;
import dev.troupe.membership.gossip.Gossip.ProbeFor;
import dev.troupe.membership.gossip.Gossip.Traffic;
import java.util.List;
import java.util.random.RandomGenerator;
import org.apiguardian.api.API;

/**
 * The protocol state of a gossip member. It authenticates each message, and routes it to one of the
 * parts of SWIM:
 *
 * <ul>
 *   <li>{@code FailureDetector} finds members that do not respond;
 *   <li>{@code Suspicions} gives those the chance to refute, and then removes them;
 *   <li>{@code Dissemination} spreads every change;
 *   <li>{@code Lifecycle} joins and leaves.
 * </ul>
 *
 * <p>The parts share the table {@code Members}, and write their effects to one buffer, which each
 * method here empties and returns. Any call can change {@link #wakeAt}.
 *
 * <p>The state has no clock or randomness of its own: callers pass the time, in nanoseconds of one
 * monotonic clock, and a generator. Not thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class GossipState {

  /** The deadline of a part that has nothing to wait for. */
  static final long NEVER = Long.MAX_VALUE;

  private final MessageAuthenticator authenticator;
  private final Verifier verifier;
  private final EffectBuffer output;
  private final Members members;
  private final FailureDetector detector;
  private final Suspicions suspicions;
  private final Dissemination dissemination;
  private final Lifecycle lifecycle;

  /**
   * Creates a starting member.
   *
   * @param signer signs and verifies
   * @param incarnation should be higher than all earlier incarnations of this node
   * @param known members that are already known; usually none
   */
  public GossipState(
      NodeId self,
      GossipSettings settings,
      Signer signer,
      long incarnation,
      Profile profile,
      View known,
      long now,
      RandomGenerator random) {
    var rumours = new Rumours();
    var former = new FormerMembers();
    Entry first = Entry.joining(self, incarnation, profile);
    authenticator = new MessageAuthenticator(self, signer);
    verifier = new Verifier(settings, signer);
    output = new EffectBuffer(settings, authenticator, now);
    members = new Members(first, known, settings, verifier, rumours, output);
    suspicions = new Suspicions(settings, members, rumours, verifier, output);
    detector = new FailureDetector(settings, members, suspicions, verifier, output, now, random);
    dissemination =
        new Dissemination(
            settings, members, former, rumours, suspicions, verifier, output, now, random);
    lifecycle = new Lifecycle(settings, members, former, output, now);
  }

  /** Returns when {@link #wakeup} must be called next. */
  public long wakeAt() {
    return Math.min(
        Math.min(detector.dueAt(), suspicions.dueAt()),
        Math.min(dissemination.roundAt(), dissemination.pushAt()));
  }

  /** Returns this node's view of the members. */
  public View view() {
    return members.view();
  }

  /** Returns the members that this one has failed to reach, or that two others accuse. */
  public List<NodeId> suspects(long now) {
    return suspicions.suspects(now);
  }

  /** Returns this member's own entry. */
  public Entry me() {
    return members.me();
  }

  /** Returns the traffic counters since the start. */
  public Traffic traffic() {
    return output.traffic();
  }

  /** Runs the parts that are due. */
  public List<Effect> wakeup(long now, RandomGenerator random) {
    if (now >= detector.dueAt()) {
      detector.onDue(now, random);
    }
    if (now >= suspicions.dueAt()) {
      suspicions.onDue(now);
    }
    if (now >= dissemination.roundAt()) {
      members.onRound(now);
      suspicions.onRound(now);
      lifecycle.onRound(now);
      dissemination.onRound(now, random);
      output.report(now);
    }
    if (now >= dissemination.pushAt()) {
      dissemination.push(now, random);
    }
    return effects(now);
  }

  public List<Effect> receive(PeerMessage message, long now) {
    authenticator
        .check(message)
        .ifPresentOrElse(
            reason -> output.refuse(reason, message.from(), message.from(), now),
            () -> route(message.plain(), now));
    return effects(now);
  }

  private void route(Plain message, long now) {
    suspicions.onAlive(message.from(), now); // any message proves that its sender is alive
    switch (message) {
      case Probe ping -> detector.onPing(ping, now);
      case ProbeFor request -> detector.onPingRequest(request, now);
      case Alive ack -> detector.onAck(ack, now);
      case Exchange exchange -> dissemination.onExchange(exchange, now);
    }
  }

  /** Takes the result of an {@link Effect.CheckConnection}, if the connection was refused. */
  List<Effect> connectionRefused(Entry member, long now) {
    suspicions.onConnectionRefused(member, now);
    return effects(now);
  }

  /** Replaces this member's profile. */
  public List<Effect> describe(Profile profile, long now) {
    members.write(me().with(profile));
    return effects(now);
  }

  /** Gossips that this member will leave, but keeps it in the cluster. */
  List<Effect> announceLeaving(long now) {
    lifecycle.announceLeaving(now);
    return effects(now);
  }

  /** Starts to leave the cluster. */
  public List<Effect> leave(long now) {
    lifecycle.leave(now);
    return effects(now);
  }

  /** Switches to other keys, and signs this member's entry again. */
  public List<Effect> use(Signer other, long now) {
    authenticator.use(other);
    verifier.use(other);
    suspicions.signAgain(now);
    return effects(now);
  }

  /** Applies what earlier incarnations have stored. */
  List<Effect> recover(Remembered stored, long now) {
    lifecycle.recover(stored, now);
    return effects(now);
  }

  /** Returns what to store for the next incarnation. */
  Remembered remembered() {
    return lifecycle.remembered();
  }

  private List<Effect> effects(long now) {
    dissemination.scheduleNewRumours(now);
    return output.take();
  }
}
