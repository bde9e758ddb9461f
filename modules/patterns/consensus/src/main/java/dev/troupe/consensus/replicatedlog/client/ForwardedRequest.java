package dev.troupe.consensus.replicatedlog.client;

import dev.troupe.consensus.replicatedlog.FrameLimit;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Applied;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.ChangeMembers;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.ChangeRules;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Command;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.ForceNewCluster;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.FoundAnew;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.GetStatus;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.NotLeader;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.OpenSession;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Propose;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Read;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Refused;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Reply;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Request;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Status;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.TransferLeadership;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Unknown;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.Peers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apiguardian.api.API;

/**
 * Routes one request to a member that can answer it. At most one member has the request at a time,
 * except for a hedged read, where the first reply wins.
 */
@API(status = API.Status.INTERNAL)
public final class ForwardedRequest extends AbstractBehavior<ForwardedRequest.Step> {

  /** Not a divisor of a second, so that a retry does not start just as the timeout expires. */
  private static final Duration PAUSE = Duration.ofMillis(49);

  public sealed interface Step {}

  private record Answered(Reply reply) implements Step {}

  private record Again() implements Step {}

  private record Probe() implements Step {}

  private record TooLate() implements Step {}

  private final Request request;
  private final FrameLimit frame;
  private final Supplier<Optional<ActorRef<Command>>> firstContact;
  private final Peers<Command> members;
  private final TimerScheduler<Step> timers;
  private final ActorRef<Reply> answers;
  private final Optional<Duration> hedge;
  private final Optional<Failover> failover;

  /** The member that was asked last. */
  private ActorRef<Command> asked;

  /** Whether a member has the request now. */
  private boolean sent;

  /** Whether a member has already rejected this hedged read. */
  private boolean refused;

  /** The leader that the last member named. */
  private Optional<NodeId> named = Optional.empty();

  /**
   * @param firstContact supplies the member to try first, and again while there is no leader
   * @param hedge for reads only: how long to wait for a reply before also trying the next member
   */
  public static Behavior<Step> create(
      Request request,
      FrameLimit frame,
      Supplier<Optional<ActorRef<Command>>> firstContact,
      Peers<Command> members,
      Duration timeout,
      Optional<Duration> hedge,
      Optional<Failover> failover) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers -> {
                  timers.startSingleTimer(new TooLate(), timeout);
                  return new ForwardedRequest(
                      request, frame, firstContact, members, hedge, failover, context, timers);
                }));
  }

  private ForwardedRequest(
      Request request,
      FrameLimit frame,
      Supplier<Optional<ActorRef<Command>>> firstContact,
      Peers<Command> members,
      Optional<Duration> hedge,
      Optional<Failover> failover,
      ActorContext<Step> context,
      TimerScheduler<Step> timers) {
    super(context);
    this.request = request;
    this.frame = frame;
    this.firstContact = firstContact;
    this.members = members;
    this.hedge = hedge;
    this.failover = failover;
    this.timers = timers;
    this.answers = context.messageAdapter(Reply.class, Answered::new);
    tryFirstContact();
  }

  @Override
  public Receive<Step> createReceive() {
    return newReceiveBuilder().onMessage(Step.class, this::receive).build();
  }

  private Behavior<Step> receive(Step step) {
    return switch (step) {
      case Answered(NotLeader(long id, var leader)) -> {
        presumeLeader(Optional.empty());
        goOn(leader);
        yield this;
      }
      case Answered(Refused no) when hedge.isPresent() && !refused && !no.lasting() -> {
        refused = true; // the member may lag, and another may not
        tryFirstContact();
        yield this;
      }
      case Answered(Status witness) when asksWitnesses() -> {
        var other = witness.leader().flatMap(members::find).filter(it -> sent && !it.equals(asked));
        yield other.isPresent() ? giveUp(other) : this;
      }
      case Answered(Reply reply) -> {
        if (reply instanceof Applied) {
          presumeLeader(Optional.of(asked));
        }
        yield end(reply);
      }
      case Probe probe -> {
        witnesses().forEach(witness -> witness.tell(new GetStatus(request.id(), answers)));
        yield this;
      }
      case Again again -> {
        tryFirstContact();
        yield this;
      }
      case TooLate late -> giveUp(Optional.empty());
    };
  }

  /** Not for operators' requests: nobody retries them, and their reply can be a status too. */
  private boolean asksWitnesses() {
    return failover.isPresent()
        && (request instanceof Propose
            || request instanceof Read
            || request instanceof OpenSession);
  }

  private List<ActorRef<Command>> witnesses() {
    return failover
        .filter(it -> sent && asksWitnesses())
        .map(it -> it.witnessesOf(asked))
        .orElse(List.of());
  }

  private void presumeLeader(Optional<ActorRef<Command>> leader) {
    failover.ifPresent(it -> it.leader = leader);
  }

  private Behavior<Step> giveUp(Optional<ActorRef<Command>> leader) {
    presumeLeader(leader);
    return end(noAnswer());
  }

  private void tryFirstContact() {
    firstContact.get().ifPresentOrElse(this::ask, this::pause);
  }

  private void pause() {
    timers.startSingleTimer(new Again(), PAUSE);
  }

  private void ask(ActorRef<Command> member) {
    Optional<String> tooLarge = frame.checkRequest(payloadBytes(request), member);
    if (tooLarge.isPresent()) {
      answers.tell(new Refused(request.id(), tooLarge.get(), true));
      return;
    }
    sent = true;
    asked = member;
    if (!witnesses().isEmpty()) {
      timers.startTimerWithFixedDelay(new Probe(), failover.orElseThrow().interval);
    }
    member.tell(answeredHere());
    hedge.ifPresent(silence -> timers.startSingleTimer(new Again(), silence));
  }

  /** Follows one redirect to the leader. After a second redirect, it pauses and starts over. */
  private void goOn(Optional<NodeId> leader) {
    sent = false;
    var found =
        named.isEmpty() ? leader.flatMap(members::find) : Optional.<ActorRef<Command>>empty();
    if (found.isPresent()) {
      named = leader;
      ask(found.get());
    } else {
      named = Optional.empty();
      pause();
    }
  }

  private Reply noAnswer() {
    if (!sent) {
      return new NotLeader(request.id(), Optional.empty());
    }
    String why =
        named.map(NodeId::toString).orElse("the member that was asked") + " did not answer in time";
    boolean harmless = request instanceof Read || request instanceof GetStatus;
    return harmless ? new Refused(request.id(), why) : new Unknown(request.id(), why);
  }

  private Behavior<Step> end(Reply reply) {
    request.replyTo().tell(reply);
    return Behaviors.stopped();
  }

  private Request answeredHere() {
    return switch (request) {
      case Propose(long session, long id, var command, var to) ->
          new Propose(session, id, command, answers);
      case OpenSession(long id, var to) -> new OpenSession(id, answers);
      case Read(long id, var policy, var query, var to) -> new Read(id, policy, query, answers);
      case ChangeMembers(long id, var voters, var learners, var basedOn, var to) ->
          new ChangeMembers(id, voters, learners, basedOn, answers);
      case ChangeRules(long id, var rules, var to) -> new ChangeRules(id, rules, answers);
      case FoundAnew(long id, var gone, var to) -> new FoundAnew(id, gone, answers);
      case ForceNewCluster(long id, var gone, var command, int level, var to) ->
          new ForceNewCluster(id, gone, command, level, answers);
      case TransferLeadership(long id, var target, var to) ->
          new TransferLeadership(id, target, answers);
      case GetStatus(long id, var to) -> new GetStatus(id, answers);
    };
  }

  public static int payloadBytes(Request request) {
    return switch (request) {
      case Propose propose -> propose.command().length();
      case Read read -> read.query().length();
      case ForceNewCluster force -> force.command().length();
      default -> 0;
    };
  }
}
