package dev.troupe.replication.store;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.node.NodeId;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;
import org.apiguardian.api.API;

/** Finds out whether a node's store has ever run on the default journal. */
@API(status = API.Status.INTERNAL)
public final class StoreSearch {

  /** The outcome of a search. */
  public enum Result {
    FOUND,
    NOT_FOUND,
    TIMED_OUT
  }

  private StoreSearch() {}

  /**
   * Returns an actor that reports the result and stops. It retries while the journal fails.
   *
   * @param timeout after which it gives up; empty to wait indefinitely
   */
  public static Behavior<?> inDefaultJournal(
      NodeId node, Optional<Duration> timeout, Consumer<Result> report) {
    return Actors.<Result>withTimers(
        (context, timers) -> {
          timeout.ifPresent(it -> timers.startSingleTimer(Result.TIMED_OUT, it));
          Actors.spawnWatched(context, new RingReader(node, context.getSelf()), "ring");
          return Behaviors.receiveMessage(
              result -> {
                report.accept(result);
                return Behaviors.stopped();
              });
        });
  }

  /** A store persists its ring before it starts any replica. This actor only reads that event. */
  private static final class RingReader
      extends EventSourcedBehavior<Void, RingKeeper.Event, Result> {
    private final ActorRef<Result> replyTo;

    RingReader(NodeId node, ActorRef<Result> replyTo) {
      super(
          RingKeeper.idOf(node),
          SupervisorStrategy.restartWithBackoff(Duration.ofSeconds(1), Duration.ofSeconds(10), 0));
      this.replyTo = replyTo;
    }

    @Override
    public Result emptyState() {
      return Result.NOT_FOUND;
    }

    @Override
    public EventHandler<Result, RingKeeper.Event> eventHandler() {
      return (before, event) -> Result.FOUND;
    }

    @Override
    public SignalHandler<Result> signalHandler() {
      return newSignalHandlerBuilder()
          .onSignal(RecoveryCompleted.instance(), replyTo::tell)
          .build();
    }

    @Override
    public CommandHandler<Void, RingKeeper.Event, Result> commandHandler() {
      return (state, none) -> Effect().none();
    }

    /** It receives no commands. */
    @Override
    public Optional<Integer> stashCapacity() {
      return Optional.of(1);
    }
  }
}
