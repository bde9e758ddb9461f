package dev.troupe.demos.invoicing;

import dev.troupe.consensus.state.Outcome;
import dev.troupe.consensus.state.Outcome.Answered;
import dev.troupe.consensus.state.StateClient;
import dev.troupe.consensus.state.StateGroup;
import dev.troupe.coordination.fencing.FencingToken;
import dev.troupe.coordination.fencing.Ledger;
import dev.troupe.coordination.fencing.Ledger.Due;
import dev.troupe.coordination.fencing.Ledger.Invoice;
import dev.troupe.coordination.fencing.Ledger.LeaderReply;
import dev.troupe.coordination.fencing.Ledger.Raised;
import dev.troupe.coordination.fencing.Ledger.StaleToken;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.extension.Ownership;
import dev.troupe.core.node.NodeContext;
import java.util.List;
import java.util.OptionalLong;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/** The actor that {@code Consensus.runOnLeader} runs while this node leads. */
public final class InvoicingJob {
  /** The group that elects the node that runs the job. */
  public static final String GROUP = "jobs";

  /** What the job needs from its node. */
  record Setup(
      NodeContext node, InvoicingSettings settings, ActorRef<BatchSender.Command> sender) {}

  private sealed interface Message {}

  /** Time to poll for work, or to retry. */
  private record Poll() implements Message {}

  private record Replied(Outcome<LeaderReply> outcome) implements Message {}

  private final NodeContext node;
  private final InvoicingSettings settings;
  private final ActorRef<BatchSender.Command> sender;
  private final Ownership lease;
  private final FencingToken token;
  private final TimerScheduler<Message> timers;
  private final ActorRef<Outcome<LeaderReply>> replies;
  private final ActorRef<Done> whenIdle;
  private boolean isRaised;

  /** The number of the latest query for due invoices. */
  private long round;

  /** When the job first saw due invoices that are not in a batch yet. */
  private OptionalLong dueSince = OptionalLong.empty();

  static Behavior<?> create(Setup setup, Ownership lease) {
    return Actors.<Message>withTimers(
        (context, timers) ->
            Behaviors.receiveMessage(new InvoicingJob(setup, lease, context, timers)::receive));
  }

  private InvoicingJob(
      Setup setup, Ownership lease, ActorContext<Message> context, TimerScheduler<Message> timers) {
    this.node = setup.node();
    this.settings = setup.settings();
    this.sender = setup.sender();
    this.lease = lease;
    this.token = new FencingToken(lease.token());
    this.timers = timers;
    this.replies = StateGroup.answers(context, Replied::new);
    this.whenIdle = context.messageAdapter(Done.class, idle -> new Poll());
    // A lease can lapse and return within one term. The fence does not stop that earlier batch.
    sender.tell(new BatchSender.AwaitIdle(whenIdle));
  }

  private Behavior<Message> receive(Message message) {
    switch (message) {
      case Poll() -> poll();
      case Replied(Answered<LeaderReply>(Raised raised)) when !isRaised -> {
        isRaised = true;
        poll();
      }
      // A late reply to an earlier query could list invoices that have been booked since.
      case Replied(Answered<LeaderReply>(Due due)) when due.round() == round ->
          book(due.invoices());
      case Replied(Answered<LeaderReply>(StaleToken stale)) -> {
        node.trace()
            .emit("fenced-off", "generation", token.number(), "by", stale.highest().number());
        return Behaviors.stopped();
      }
      case Replied other -> {} // the timer retries
    }
    return Behaviors.same();
  }

  /** Raises the token before it reads, so that an old leader cannot change what was read. */
  private void poll() {
    Ledger.Order<LeaderReply> request =
        isRaised
            ? new Ledger.ReadDue(token, node.id(), ++round, settings.batchSize())
            : new Ledger.Raise(token, node.id());
    node.discovery()
        .peers(StateGroup.key(Ledger.GROUP))
        .tell(node.id(), new StateClient.Asked<>(request, settings.timeout(), replies));
    timers.startSingleTimer(new Poll(), settings.retryInterval());
  }

  private void book(List<Invoice> due) {
    long now = node.monotonic().nanos();
    long since = dueSince.orElse(now);
    boolean isEnough =
        due.size() >= settings.batchSize() || now - since >= settings.batchDelay().toNanos();
    // This is the only lease check. After it, only the fence protects the ledger.
    if (due.isEmpty() || !isEnough || !lease.isValid()) {
      dueSince = due.isEmpty() ? OptionalLong.empty() : OptionalLong.of(since);
      timers.startSingleTimer(new Poll(), settings.pollInterval());
    } else {
      dueSince = OptionalLong.empty();
      timers.cancelAll();
      sender.tell(new BatchSender.Batch(token, due));
      sender.tell(new BatchSender.AwaitIdle(whenIdle));
    }
  }
}
