package dev.troupe.coordination.registry;

import dev.troupe.consensus.state.Ask;
import dev.troupe.consensus.state.Outcome;
import dev.troupe.consensus.state.Outcome.Answered;
import dev.troupe.consensus.state.Outcome.NotDone;
import dev.troupe.consensus.state.Outcome.Refused;
import dev.troupe.coordination.Coordination;
import dev.troupe.coordination.lock.Exclusive;
import dev.troupe.coordination.lock.Exclusive.Held;
import dev.troupe.coordination.lock.Lock;
import dev.troupe.coordination.lock.Lock.Holder;
import dev.troupe.coordination.lock.Lock.View;
import dev.troupe.text.Texts;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Leader election for applications. An election is a lock: its holder is the leader, and the other
 * candidates wait in its queue.
 */
public final class Election {

  private static final Duration POLL_TIMEOUT = Duration.ofMinutes(1);
  private static final Duration AFTER_REJECTION = Duration.ofSeconds(10);

  private Election() {}

  /**
   * Creates an actor that campaigns for as long as it runs. Stop it to resign. The leader's actor
   * is stopped before another candidate can be elected.
   *
   * @param candidate describes the leader to observers, for example by its node or address
   * @param leader creates the leader's behavior for each term; if it stops, the candidate resigns
   */
  public static Behavior<Exclusive.Message> campaign(
      Coordination coordination,
      String election,
      String candidate,
      Function<Held, Behavior<?>> leader) {
    return Exclusive.create(coordination, election, candidate, leader);
  }

  /** The observer's internal message. */
  public record Seen(Outcome<View> outcome) {}

  /**
   * Creates an actor that reports the current leader, and then every change.
   *
   * @param listener is called in that actor, with an empty value while there is no leader
   */
  public static Behavior<Seen> observe(
      Coordination coordination, String election, Consumer<Optional<Holder>> listener) {
    return Behaviors.setup(
        context ->
            Behaviors.receiveMessage(
                new Observer(context, coordination, election, listener)::receive));
  }

  private static final class Observer {

    private final ActorContext<Seen> context;
    private final Coordination coordination;
    private final String election;
    private final Consumer<Optional<Holder>> listener;
    private Optional<View> latest = Optional.empty();
    private Seen expected;

    Observer(
        ActorContext<Seen> context,
        Coordination coordination,
        String election,
        Consumer<Optional<Holder>> listener) {
      this.context = context;
      this.coordination = coordination;
      this.election = election;
      this.listener = listener;
      poll();
    }

    private Behavior<Seen> receive(Seen seen) {
      if (seen != expected) {
        return Behaviors.same(); // a reply to the incarnation before a restart
      }
      switch (seen.outcome()) {
        case Answered<View>(View view) -> {
          latest = Optional.of(view);
          listener.accept(view.holders().stream().findFirst());
          poll();
        }
        case Refused<View>(String reason) -> {
          context
              .getLog()
              .warn("Cannot observe an election, will retry: {}", Texts.oneLine(reason));
          latest = Optional.empty();
          context.scheduleOnce(AFTER_REJECTION, context.getSelf(), expected(new NotDone<>(reason)));
        }
        default -> poll();
      }
      return Behaviors.same();
    }

    private void poll() {
      Ask<View> request =
          latest.isEmpty() ? new Lock.Look(election) : new Lock.Observe(election, latest.get());
      context.pipeToSelf(
          coordination.ask(request, POLL_TIMEOUT), (outcome, never) -> expected(outcome));
    }

    /** Marks a message as the one that this incarnation waits for. */
    private Seen expected(Outcome<View> outcome) {
      expected = new Seen(outcome);
      return expected;
    }
  }
}
