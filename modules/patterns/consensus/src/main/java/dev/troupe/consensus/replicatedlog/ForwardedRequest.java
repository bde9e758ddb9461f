package dev.troupe.consensus.replicatedlog;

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
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Routes one request to a member that can answer it. At most one member has the request at a time,
 * except for a hedged read, where the first reply wins.
 */
final class ForwardedRequest {

  /** Not a divisor of a second, so that a retry does not start just as the timeout expires. */
  private static final Duration PAUSE = Duration.ofMillis(49);

  sealed interface Step {}

  private record Answered(Reply reply) implements Step {}

  private record Again() implements Step {}

  private record Probe() implements Step {}

  private record TooLate() implements Step {}

  private final Request request;
  private final FrameLimit frame;
  private final Route route;
  private final TimerScheduler<Step> timers;
  private final ActorRef<Reply> answers;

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
   * @param tracker lets the request end before its timeout, if its member is silent and a witness
   *     names another leader. Nothing is resent to a leader that is merely slow
   */
  record Route(
      Supplier<Optional<ActorRef<Command>>> firstContact,
      Peers<Command> members,
      Duration timeout,
      Optional<Duration> hedge,
      Optional<LeaderTracker<ActorRef<Command>>> tracker) {}

  static Behavior<Step> create(Request request, FrameLimit frame, Route route) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers ->
                    Behaviors.receiveMessage(
                        new ForwardedRequest(request, frame, route, context, timers)::receive)));
  }

  private ForwardedRequest(
      Request request,
      FrameLimit frame,
      Route route,
      ActorContext<Step> context,
      TimerScheduler<Step> timers) {
    this.request = request;
    this.frame = frame;
    this.route = route;
    this.timers = timers;
    timers.startSingleTimer(new TooLate(), route.timeout);
    this.answers = context.messageAdapter(Reply.class, Answered::new);
    tryFirstContact();
  }

  private Behavior<Step> receive(Step step) {
    return switch (step) {
      case Answered(NotLeader(long id, var leader)) -> {
        presumeLeader(Optional.empty());
        goOn(leader);
        yield Behaviors.same();
      }
      case Answered(Refused no) when route.hedge.isPresent() && !refused && !no.lasting() -> {
        refused = true; // the member may lag, and another may not
        tryFirstContact();
        yield Behaviors.same();
      }
      case Answered(Status witness) when asksWitnesses() -> {
        var other =
            witness.leader().flatMap(route.members::find).filter(it -> sent && !it.equals(asked));
        yield other.isPresent() ? giveUp(other) : Behaviors.same();
      }
      case Answered(Reply reply) -> {
        if (reply instanceof Applied) {
          presumeLeader(Optional.of(asked));
        }
        yield end(reply);
      }
      case Probe probe -> {
        witnesses().forEach(witness -> witness.tell(new GetStatus(request.id(), answers)));
        yield Behaviors.same();
      }
      case Again again -> {
        tryFirstContact();
        yield Behaviors.same();
      }
      case TooLate late -> giveUp(Optional.empty());
    };
  }

  /** Not for operators' requests: nobody retries them, and their reply can be a status too. */
  private boolean asksWitnesses() {
    return route.tracker.isPresent()
        && (request instanceof Propose
            || request instanceof Read
            || request instanceof OpenSession);
  }

  private List<ActorRef<Command>> witnesses() {
    return route
        .tracker
        .filter(it -> sent && asksWitnesses())
        .map(it -> it.witnessesOf(asked))
        .orElse(List.of());
  }

  private void presumeLeader(Optional<ActorRef<Command>> leader) {
    route.tracker.ifPresent(it -> it.presume(leader));
  }

  private Behavior<Step> giveUp(Optional<ActorRef<Command>> leader) {
    presumeLeader(leader);
    return end(noAnswer());
  }

  private void tryFirstContact() {
    route.firstContact.get().ifPresentOrElse(this::ask, this::pause);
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
      timers.startTimerWithFixedDelay(new Probe(), route.tracker.orElseThrow().interval);
    }
    member.tell(answeredHere());
    route.hedge.ifPresent(silence -> timers.startSingleTimer(new Again(), silence));
  }

  /** Follows one redirect to the leader. After a second redirect, it pauses and starts over. */
  private void goOn(Optional<NodeId> leader) {
    sent = false;
    var found = leader.filter(any -> named.isEmpty()).flatMap(route.members::find);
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

  static int payloadBytes(Request request) {
    return switch (request) {
      case Propose propose -> propose.command().length();
      case Read read -> read.query().length();
      case ForceNewCluster force -> force.command().length();
      default -> 0;
    };
  }
}
