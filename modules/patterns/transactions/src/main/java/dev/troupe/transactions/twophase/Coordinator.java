package dev.troupe.transactions.twophase;

import dev.troupe.consensus.state.Outcome;
import dev.troupe.consensus.state.StateGroup;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.Peers;
import dev.troupe.transactions.twophase.Decision.Commit;
import dev.troupe.transactions.twophase.Decision.Decided;
import dev.troupe.transactions.twophase.Decision.Find;
import dev.troupe.transactions.twophase.Decision.Reply;
import dev.troupe.transactions.twophase.Decision.Undecided;
import dev.troupe.transactions.twophase.Participant.No;
import dev.troupe.transactions.twophase.Participant.Prepare;
import dev.troupe.transactions.twophase.Participant.Vote;
import dev.troupe.transactions.twophase.Participant.Yes;
import dev.troupe.transactions.twophase.TwoPhase.Begin;
import dev.troupe.transactions.twophase.TwoPhase.Order;
import dev.troupe.transactions.twophase.TwoPhase.Ticket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.zip.CRC32;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Coordinates one attempt of a transaction: looks for an earlier decision, collects the votes, has
 * the group decide, and announces the decision. It persists nothing. If it is lost, the prepared
 * participants ask the group, which aborts unless the commit is already in its log.
 */
final class Coordinator {

  private static final Duration DISCOVERY_INTERVAL = Duration.ofMillis(50);

  sealed interface Message {}

  private record GroupReplied(Outcome<Reply> outcome) implements Message {}

  private record Voted(Vote vote) implements Message {}

  /** Time to look again for the participants that were not discovered yet. */
  private record Rediscover() implements Message {}

  private record VotesTimedOut() implements Message {}

  private final TwoPhaseContext shared;
  private final TimerScheduler<Message> timers;
  private final Begin request;

  /** The attempt's id: {@code NODE-RANDOM#CHECKSUM}, with a checksum of the orders. */
  private final String attempt;

  private final Peers<Participant.Message> participants;
  private final ActorRef<Outcome<Reply>> replies;
  private final ActorRef<Vote> votes;
  private final List<Order> unsent;
  private final SortedMap<NodeId, SortedMap<String, String>> prepared = new TreeMap<>();

  /** See {@link Commit#undecidedAt}. */
  private long undecidedAt;

  private boolean isDeciding;

  /**
   * Creates the actor that spawns a coordinator for each request. One that fails is like one that
   * crashed: its client times out, and its participants ask the group.
   */
  static Behavior<Begin> spawner(TwoPhaseContext shared) {
    NodeContext node = shared.node();
    RandomGenerator random = node.random("two-phase");
    return Behaviors.receive(
        (parent, request) -> {
          String attempt =
              "%s-%016x%s".formatted(node.id(), random.nextLong(), checksum(request.orders()));
          Behavior<Message> coordinator =
              Actors.withTimers(
                  (context, timers) ->
                      Behaviors.receiveMessage(
                          new Coordinator(context, timers, shared, request, attempt)::receive));
          parent.watch(parent.spawnAnonymous(coordinator));
          return Behaviors.same();
        },
        (parent, signal) ->
            signal instanceof Terminated ? Behaviors.same() : Behaviors.unhandled());
  }

  private Coordinator(
      ActorContext<Message> context,
      TimerScheduler<Message> timers,
      TwoPhaseContext shared,
      Begin request,
      String attempt) {
    this.shared = shared;
    this.timers = timers;
    this.request = request.orNamed(attempt);
    this.attempt = attempt;
    this.participants = shared.node().discovery().peers(Participant.KEY);
    this.replies = StateGroup.answers(context, GroupReplied::new);
    this.votes = context.messageAdapter(Vote.class, Voted::new);
    this.unsent = new ArrayList<>(request.orders());
    shared.ask(new Find(this.request.transaction()), replies);
  }

  /** Tells a retry from a different transaction that reuses the name. */
  private static String checksum(List<Order> orders) {
    var crc = new CRC32();
    for (Order order : orders) {
      String text = "%s %s %s\n".formatted(order.node(), order.keys(), order.what());
      crc.update(text.getBytes(StandardCharsets.UTF_8));
    }
    return "#%08x".formatted(crc.getValue());
  }

  /** Old attempt ids have no checksum, and are assumed to match. */
  private boolean hasSameOrders(String otherAttempt) {
    int mark = otherAttempt.indexOf('#');
    return mark < 0 || attempt.endsWith(otherAttempt.substring(mark));
  }

  private Behavior<Message> receive(Message message) {
    switch (message) {
      case GroupReplied(Outcome.Answered<Reply>(Undecided(long newest, long expired))) -> {
        undecidedAt = Math.min(newest, request.ticket().map(Ticket::value).orElse(newest));
        // An earlier decision on this transaction would have a number above undecidedAt. If such
        // a number has expired, Undecided does not prove that the transaction never committed.
        if (undecidedAt < expired) {
          return reply(TwoPhase.Unknown.EXPIRED);
        }
        shared.trace("transaction-began", request.transaction());
        timers.startSingleTimer(new VotesTimedOut(), shared.settings().timeout());
        prepare();
      }
      case GroupReplied(Outcome.Answered<Reply>(Decided decision)) -> {
        return finish(decision);
      }
      case GroupReplied(var failure) -> {
        return reply(new TwoPhase.Unknown(reason(failure)));
      }
      case Rediscover rediscover -> prepare();
      case Voted(Yes(NodeId by, var values)) -> {
        prepared.put(by, values);
        if (prepared.size() == request.orders().size() && !isDeciding) {
          // All voted to commit; nothing is decided yet.
          shared.trace("transaction-promised", request.transaction());
          decide(new Commit(request.transaction(), attempt, names(), undecidedAt));
        }
      }
      case Voted(No(NodeId by, String reason)) -> abort(by + ": " + reason);
      case VotesTimedOut timeout -> abort("no answer from " + missingVotes());
    }
    return Behaviors.same();
  }

  /** Sends each participant its order, exactly once. */
  private void prepare() {
    unsent.removeIf(
        order -> {
          var participant = participants.find(order.node());
          var prepare =
              new Prepare(request.transaction(), attempt, order.keys(), order.what(), votes);
          participant.ifPresent(it -> it.tell(prepare));
          return participant.isPresent();
        });
    if (!unsent.isEmpty()) {
      timers.startSingleTimer(new Rediscover(), DISCOVERY_INTERVAL);
    }
  }

  private List<String> names() {
    return request.orders().stream().map(order -> order.node().name()).toList();
  }

  private List<String> missingVotes() {
    return names().stream().filter(it -> !prepared.containsKey(new NodeId(it))).toList();
  }

  /** This attempt can no longer commit, so its locks are released before the group replies. */
  private void abort(String reason) {
    if (!isDeciding) {
      announce(false);
      decide(Decision.abort(request.transaction(), reason));
    }
  }

  private void decide(Decision.Request proposal) {
    isDeciding = true;
    timers.cancelAll();
    shared.ask(proposal, replies);
  }

  private Behavior<Message> finish(Decided decision) {
    shared.trace("transaction-ended", request.transaction());
    boolean isMine = decision.commits(attempt);
    announce(isMine);
    if (decision.aborted()) {
      return reply(new TwoPhase.Aborted(decision.reason()));
    }
    return reply(
        hasSameOrders(decision.attempt())
            ? new TwoPhase.Committed(isMine ? prepared : new TreeMap<>())
            : TwoPhase.Aborted.NAME_TAKEN);
  }

  private void announce(boolean committed) {
    var finish = new Participant.Finish(request.transaction(), attempt, committed);
    request.orders().forEach(order -> participants.tell(order.node(), finish));
  }

  static String reason(Outcome<Reply> failure) {
    return switch (failure) {
      case Outcome.Refused<Reply>(String reason) -> reason;
      case Outcome.NotDone<Reply>(String reason) -> reason;
      case Outcome.Unknown<Reply>(String reason) -> reason;
      case Outcome.Answered<Reply>(Reply other) ->
          "the decision group sent an unexpected " + other.getClass().getSimpleName();
    };
  }

  private Behavior<Message> reply(TwoPhase.End outcome) {
    request.replyTo().tell(outcome);
    return Behaviors.stopped();
  }
}
