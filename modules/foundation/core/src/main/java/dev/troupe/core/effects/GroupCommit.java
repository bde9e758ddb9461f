package dev.troupe.core.effects;

import dev.troupe.pekko.EffectParts;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EffectFactories;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import org.apiguardian.api.API;

/**
 * Lets the commands that are waiting for an event-sourced actor share one atomic write. Without it,
 * an actor that many clients share handles one command per fsync.
 *
 * <p>Each command sees the events of those before it, although they are not durable yet. Its side
 * effects, including those of a query or a duplicate, run in order once the whole batch is durable.
 * No command waits for later ones to arrive. The actor must follow these rules:
 *
 * <ul>
 *   <li>It sends only in side effects, never from the command handler.
 *   <li>Its side effects tolerate the state after the whole batch.
 *   <li>It does not stash, and a restart creates a new instance of this class.
 * </ul>
 */
@API(status = API.Status.INTERNAL)
public final class GroupCommit<E, S> {

  /** A batch ends with the command that reaches this number of events. */
  public static final int MAX_EVENTS = 256;

  /** Or this size, so that with a last event of 64 KiB it still fits into one Raft command. */
  private static final int MAX_BYTES = 32 << 10;

  /** What a journal stores beside each event, such as its manifest and its writer. */
  private static final int ENVELOPE_BYTES = 128;

  /**
   * Turns the events of a batch into those that the journal stores. The event handler must replay
   * that form.
   */
  public interface Format<E, S> {
    /** Takes an event that the state already has, and returns the number of bytes that it adds. */
    int add(S state, E event);

    /** Returns the events to persist, and starts the next batch. */
    List<E> take();
  }

  /** Stores each event as it is. */
  private static final class Unchanged<E, S> implements Format<E, S> {
    private final Serialization serialization;
    private final List<E> events = new ArrayList<>();

    Unchanged(ActorContext<?> context) {
      this.serialization = SerializationExtension.get(context.getSystem());
    }

    @Override
    public int add(S state, E event) {
      events.add(event);
      return size(serialization, event);
    }

    @Override
    public List<E> take() {
      var all = List.copyOf(events);
      events.clear();
      return all;
    }
  }

  /** Queues behind the commands that are waiting. */
  private enum Flush {
    INSTANCE
  }

  private final ActorRef<Object> self;
  private final Format<E, S> format;
  private final EffectFactories<E, S> effects;
  private final EventHandler<S, E> applyEvent;
  private final List<EffectParts<S>> handled = new ArrayList<>();
  private int events;
  private int bytes;
  private boolean isFlushQueued;

  /** The state after the events of the batch. */
  private S ahead;

  /** The number of events that Pekko is about to apply, and that {@link #ahead} already has. */
  private int appliedAhead;

  /**
   * @param effects the actor's {@code Effect()}
   */
  public GroupCommit(
      ActorContext<?> context, EffectFactories<E, S> effects, EventHandler<S, E> applyEvent) {
    this(context, effects, applyEvent, new Unchanged<>(context));
  }

  public GroupCommit(
      ActorContext<?> context,
      EffectFactories<E, S> effects,
      EventHandler<S, E> applyEvent,
      Format<E, S> format) {
    this.self = context.getSelf().unsafeUpcast();
    this.format = format;
    this.effects = effects;
    this.applyEvent = applyEvent;
  }

  /** Returns the event handler that the actor must use. */
  public EventHandler<S, E> eventHandler() {
    return (state, event) -> {
      if (appliedAhead == 0) {
        return applyEvent.apply(state, event); // a replay
      }
      appliedAhead--;
      return ahead;
    };
  }

  /** Returns the command handler that the actor must use. */
  public <C> CommandHandler<C, E, S> commandHandler(CommandHandler<C, E, S> handler) {
    return (state, command) -> {
      if (command == Flush.INSTANCE) {
        isFlushQueued = false;
        return flush();
      }
      if (events == 0) {
        ahead = state;
      }
      return add(handler.apply(ahead, command));
    };
  }

  @SuppressWarnings("unchecked") // these are the actor's events
  private Effect<E, S> add(Effect<E, S> effect) {
    var parts = EffectParts.of(effect);
    for (Object event : parts.events()) {
      ahead = applyEvent.apply(ahead, (E) event);
      events++;
      bytes += format.add(ahead, (E) event);
    }
    if (events == 0) {
      return effect;
    }
    handled.add(parts);
    if (events >= MAX_EVENTS || bytes >= MAX_BYTES || parts.stops()) {
      return flush();
    }
    if (!isFlushQueued) {
      isFlushQueued = true;
      self.tell(Flush.INSTANCE);
    }
    return effects.none();
  }

  /** An event that cannot be serialized ends the batch, which the journal then rejects. */
  public static int size(Serialization serialization, Object event) {
    var encoded = serialization.serialize(event);
    return encoded.isSuccess() ? encoded.get().length + ENVELOPE_BYTES : MAX_BYTES;
  }

  @SuppressWarnings("unchecked") // the write has only the actor's events
  private Effect<E, S> flush() {
    List<E> stored = format.take();
    var all = EffectParts.combine(effects.persist(stored), handled);
    appliedAhead = stored.size();
    events = 0;
    handled.clear();
    bytes = 0;
    return (Effect<E, S>) all;
  }
}
