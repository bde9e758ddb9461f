package dev.troupe.coordination.registry;

import dev.troupe.consensus.state.Outcome;
import dev.troupe.consensus.state.Outcome.Answered;
import dev.troupe.consensus.state.Outcome.Refused;
import dev.troupe.coordination.Coordination;
import dev.troupe.coordination.config.Key;
import dev.troupe.coordination.config.Key.Condition;
import dev.troupe.coordination.config.Key.Different;
import dev.troupe.coordination.config.Key.Operation;
import dev.troupe.coordination.config.Key.Write;
import dev.troupe.coordination.config.Key.WriteReply;
import dev.troupe.coordination.lease.HeldLease;
import dev.troupe.coordination.lease.LeaseHolder;
import dev.troupe.coordination.lease.LeaseHolder.News;
import dev.troupe.coordination.registry.Services.Message;
import dev.troupe.core.ask.Asks;
import dev.troupe.core.runner.ShutdownDrain;
import dev.troupe.text.Texts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.Done;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.PreRestart;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Receive;

/** Keeps one instance's key under a lease, until the actor stops or its node shuts down. */
final class Registration extends AbstractBehavior<Message> {
  sealed interface Event extends Message {}

  private record LeaseNews(News news) implements Event {}

  private record Written(HeldLease lease, Outcome<WriteReply> outcome) implements Event {}

  private record Again(HeldLease lease) implements Event {}

  private record Withdraw(ActorRef<Done> replyTo) implements Event {}

  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);
  private static final Duration AFTER_REJECTION = Duration.ofSeconds(10);

  /** It outlasts an election, and is shorter than the timeout of the phase. */
  private static final Duration WITHDRAWAL_TIMEOUT = Duration.ofSeconds(4);

  /** The revision of a key that does not exist. */
  private static final long ABSENT = 0;

  private final Coordination coordination;
  private final String key;
  private final String address;
  private final Cancellable atShutdown;

  /** Not isValid(): a late renewal can revive a lease that has run out, without any news. */
  private final List<HeldLease> held = new ArrayList<>();

  private long ownRevision = ABSENT;
  private boolean isWithdrawn;

  Registration(
      ActorContext<Message> context, Coordination coordination, String key, String address) {
    super(context);
    this.coordination = coordination;
    this.key = key;
    this.address = address;
    var system = context.getSystem();
    ActorRef<Message> self = context.getSelf();
    this.atShutdown =
        ShutdownDrain.inPhase(
            system,
            CoordinatedShutdown.PhaseBeforeServiceUnbind(),
            "troupe-deregister",
            () -> Asks.get(system).ask(self, Withdraw::new, WITHDRAWAL_TIMEOUT));
    var news = context.messageAdapter(News.class, LeaseNews::new);
    coordination.leases().tell(new LeaseHolder.Subscribe(news));
  }

  @Override
  public Receive<Message> createReceive() {
    return newReceiveBuilder()
        .onMessage(Event.class, this::receive)
        .onSignal(PostStop.class, signal -> stopped())
        .onSignal(PreRestart.class, signal -> stopped())
        .build();
  }

  private Behavior<Message> receive(Event event) {
    switch (event) {
      case LeaseNews(LeaseHolder.Held(HeldLease lease)) -> {
        held.add(lease);
        write(lease, ABSENT);
      }
      case LeaseNews(LeaseHolder.Lost(HeldLease lease)) -> held.remove(lease);
      case Written(HeldLease lease, var outcome) -> written(lease, outcome);
      case Again(HeldLease lease) -> write(lease, ABSENT);
      case Withdraw(var replyTo) -> withdraw(replyTo);
    }
    return this;
  }

  /** A write under a lost lease may arrive last. The condition keeps it from taking the key. */
  private void write(HeldLease lease, long revision) {
    if (held.contains(lease) && !isWithdrawn) {
      var put = change(lease.number(), revision, Operation.put(key, address));
      getContext()
          .pipeToSelf(coordination.ask(put), (outcome, never) -> new Written(lease, outcome));
    }
  }

  private void written(HeldLease lease, Outcome<WriteReply> outcome) {
    if (!held.contains(lease)) {
      return; // It is registered with the next lease.
    }
    switch (outcome) {
      case Answered<WriteReply>(Key.Written(long revision)) -> ownRevision = revision;
      case Answered<WriteReply>(Different other) ->
          write(lease, other.present().getFirst().revision());
      case Refused<WriteReply>(String reason) -> {
        getContext()
            .getLog()
            .warn("Cannot register {}, will retry: {}", Texts.oneLine(key), Texts.oneLine(reason));
        getContext().scheduleOnce(AFTER_REJECTION, getContext().getSelf(), new Again(lease));
      }
      default -> getContext().scheduleOnce(RETRY_DELAY, getContext().getSelf(), new Again(lease));
    }
  }

  /** The condition spares a successor with the same name. If this fails, the lease ends the key. */
  private void withdraw(ActorRef<Done> replyTo) {
    isWithdrawn = true;
    var _ =
        coordination
            .ask(change(0, ownRevision, Operation.delete(key)))
            .whenComplete((outcome, never) -> replyTo.tell(Done.done()));
  }

  private Write change(long lease, long revision, Operation operation) {
    return new Write(lease, List.of(Condition.revision(key, revision)), List.of(operation));
  }

  private Behavior<Message> stopped() {
    atShutdown.cancel();
    return this;
  }
}
