package dev.troupe.core.idempotent;

import com.typesafe.config.Config;
import dev.troupe.core.effects.GroupCommit;
import dev.troupe.core.idempotent.FirstAnswer.Stored;
import dev.troupe.core.idempotent.Keyed.Refusal;
import dev.troupe.core.node.WallClock;
import dev.troupe.core.retention.PersistentActor;
import dev.troupe.core.retention.Retention;
import dev.troupe.pekko.EffectParts;
import dev.troupe.pekko.ReplyCapture;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.PreRestart;
import org.apache.pekko.actor.typed.Signal;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.persistence.typed.EventAdapter;
import org.apache.pekko.persistence.typed.SnapshotAdapter;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EffectBuilder;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.Recovery;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;
import scala.Tuple2;

/**
 * The event-sourced actor behind {@link IdempotentReceiver}. It delegates to the wrapped behavior.
 *
 * @param <C> the wrapped actor's commands
 * @param <E> its events; the journal also has a {@link FirstAnswer} for each keyed command
 * @param <S> its state
 */
final class ReceiverActor<C, E, S> extends EventSourcedBehavior<C, Object, S> {

  /** The first reply to this request has arrived after the command handler returned. */
  private record Late(RequestKey key) {}

  /** Completes a stop that was postponed until the replies are persisted. */
  private enum Postponed {
    STOP
  }

  /**
   * A request that was executed and whose reply is not persisted yet.
   *
   * @param duplicates the senders of duplicates that arrived meanwhile
   */
  private record Waiting(
      FirstAnswer taken, ReplyCapture<?> replyTo, List<ActorRef<Object>> duplicates) {
    void release() {
      var reply = replyTo.first();
      replyTo.release();
      reply.ifPresent(first -> duplicates.forEach(client -> client.tell(first)));
    }
  }

  private final EventSourcedBehavior<C, E, S> receiver;
  private final CommandHandler<C, E, S> commands;
  private final S empty;
  private final EventHandler<S, E> events;
  private final ActorContext<C> context;
  private final WallClock clock;
  private final SessionSettings settings;

  /**
   * Replaces the retention of a {@link PersistentActor}, which sees neither the cached replies nor
   * their snapshot. Other actors keep their own {@code RetentionCriteria}.
   */
  private final Optional<Retention> retention;

  private final Optional<GroupCommit<Object, S>> group;

  private Sessions<FirstAnswer> sessions;
  private final SequencedMap<RequestKey, Waiting> waiting = new LinkedHashMap<>();

  /**
   * The states computed ahead for events about to be persisted. The state may be mutable, so no
   * event may be applied twice.
   */
  private Iterator<S> ahead = Collections.emptyIterator();

  /** The wrapped actor's last event. */
  private E newest;

  /** Whether the wrapped actor has stopped, and only its last replies remain to be persisted. */
  private boolean isStopping;

  ReceiverActor(
      EventSourcedBehavior<C, E, S> receiver,
      ActorContext<C> context,
      WallClock clock,
      SessionSettings settings,
      boolean groupsCommits) {
    super(receiver.persistenceId(), EffectParts.onPersistFailure(receiver));
    this.receiver = receiver;
    this.commands = receiver.commandHandler();
    this.empty = receiver.emptyState();
    this.events = protectingEmptyState(empty, receiver);
    this.context = context;
    this.clock = clock;
    this.settings = settings;
    this.sessions = new Sessions<>(settings);
    this.retention =
        receiver instanceof PersistentActor<C, E, S> own
            ? Optional.of(own.newRetention())
            : Optional.empty();
    this.group =
        groupsCommits
            ? Optional.of(new GroupCommit<>(context, Effect(), applyEvent()))
            : Optional.empty();
  }

  /**
   * After a backoff, Pekko replays all events onto the original empty state. That may be mutable,
   * so events are applied to a fresh one instead.
   */
  private static <E, S> EventHandler<S, E> protectingEmptyState(
      S empty, EventSourcedBehavior<?, E, S> receiver) {
    var own = receiver.eventHandler();
    return EffectParts.onPersistFailure(receiver).isEmpty()
        ? own
        : (state, event) -> own.apply(state == empty ? receiver.emptyState() : state, event);
  }

  @Override
  public CommandHandler<C, Object, S> commandHandler() {
    return group.map(it -> it.commandHandler(handleCommand())).orElseGet(this::handleCommand);
  }

  private CommandHandler<C, Object, S> handleCommand() {
    return (state, command) ->
        switch ((Object) command) {
          case Object any when isStopping -> stop(any);
          case Postponed beforeRestart -> Effect().none();
          case Late(var key) -> persistReplies(waiting.containsKey(key) ? List.of(key) : List.of());
          case Keyed<?> keyed -> once(state, keyed);
          default -> postponingStop(own(commands.apply(state, command)));
        };
  }

  @SuppressWarnings("unchecked") // its events are objects
  private Effect<Object, S> own(Effect<E, S> effect) {
    return (Effect<Object, S>) (Effect<?, S>) effect;
  }

  private <R> Effect<Object, S> once(S state, Keyed<R> command) {
    Instant now = clock.now();
    return switch (sessions.find(command.key(), now)) {
      case Sessions.Unseen<FirstAnswer> unseen -> execute(state, command, now);
      case Sessions.Answered<FirstAnswer>(FirstAnswer first) -> repeat(command, first);
      case Sessions.Expired<FirstAnswer> expired -> refuse(command, Refusal.EXPIRED);
      case Sessions.Full<FirstAnswer> full -> refuse(command, Refusal.FULL);
    };
  }

  private <R> Effect<Object, S> refuse(Keyed<R> command, Refusal why) {
    return Effect().reply(command.replyTo(), command.refusal(why));
  }

  @SuppressWarnings("unchecked") // the cached reply has the command's reply type
  private <R> Effect<Object, S> repeat(Keyed<R> command, FirstAnswer first) {
    if (first.checksum() != FirstAnswer.none(command, first.at()).checksum()) {
      return refuse(command, Refusal.OTHER);
    }
    if (!first.answer().isNone()) {
      return Effect().reply(command.replyTo(), (R) first.answer().value(system()));
    }
    var others = waiting.get(command.key());
    if (others == null) {
      return refuse(command, Refusal.EXPIRED);
    }
    others.duplicates().add(command.replyTo().unsafeUpcast());
    return Effect().none();
  }

  @SuppressWarnings("unchecked") // withReplyTo returns the same command type
  private <R> Effect<Object, S> execute(S state, Keyed<R> command, Instant now) {
    var replyTo = new ReplyCapture<>(command.replyTo(), system(), settings.window());
    var effect = own(commands.apply(state, (C) command.withReplyTo(replyTo)));
    var parts = EffectParts.of(effect);
    if (parts.isStashedOrUnhandled()) {
      replyTo.release();
      return postponingStop(effect);
    }
    S last = applyAhead(state, parts.events());
    // Only a reply to the client may be computed early: nobody sees it until it is released.
    boolean isEarly = replyTo.first().isEmpty() && parts.runReply(replyTo, last);
    Optional<R> answer = replyTo.first();
    var taken = FirstAnswer.none(command, now);
    var all = new ArrayList<>(parts.events());
    all.add(answer.map(it -> taken.with(it, now, system())).orElse(taken));
    var persist = Effect().persist(all);
    if (isEarly && answer.isPresent()) {
      replyTo.discard(); // It is sent in its place among the side effects.
      parts = parts.replacingReply(replyTo, () -> replyTo.tell(answer.get()));
    }
    if (answer.isPresent()) {
      persist = persist.thenRun(replyTo::release);
    } else {
      await(taken, replyTo);
    }
    return postponingStop(parts.after(persist));
  }

  /** A reply that the effect sends would be lost if the actor stopped before persisting it. */
  private Effect<Object, S> postponingStop(Effect<Object, S> effect) {
    if (waiting.isEmpty() || !EffectParts.of(effect).stops()) {
      return effect;
    }
    return EffectParts.of(effect)
        .insteadOfStopping(
            () -> {
              isStopping = true;
              self().tell(Postponed.STOP);
            })
        .effect();
  }

  /** Any message completes the stop, because a full stash may have dropped the one meant to. */
  private Effect<Object, S> stop(Object message) {
    if (!(message instanceof Late || message instanceof Postponed)) {
      system().deadLetters().tell(message);
    }
    return persistReplies(List.copyOf(waiting.keySet())).thenStop();
  }

  /** Returns the state after these events, and keeps each step for the event handler. */
  @SuppressWarnings("unchecked") // these are the wrapped actor's events
  private S applyAhead(S state, List<Object> coming) {
    var states = new ArrayList<S>();
    S last = state;
    for (Object event : coming) {
      last = events.apply(last, (E) event);
      states.add(last);
    }
    ahead = states.iterator();
    return last;
  }

  private void await(FirstAnswer taken, ReplyCapture<?> replyTo) {
    while (!waiting.isEmpty()
        && !(sessions.find(waiting.firstEntry().getKey()) instanceof Sessions.Answered)) {
      waiting.pollFirstEntry().getValue().release(); // Its key expired before any reply came.
    }
    waiting.put(taken.key(), new Waiting(taken, replyTo, new ArrayList<>()));
    var self = self();
    replyTo.onFirstReply(() -> self.tell(new Late(taken.key())));
  }

  /** Persists the replies that have arrived for these waiting requests, then sends them. */
  private EffectBuilder<Object, S> persistReplies(List<RequestKey> keys) {
    var answered =
        keys.stream().filter(key -> waiting.get(key).replyTo().first().isPresent()).toList();
    var replies = new ArrayList<Object>();
    for (RequestKey key : answered) {
      Waiting request = waiting.get(key);
      replies.add(
          request.taken().with(request.replyTo().first().orElseThrow(), clock.now(), system()));
    }
    return Effect()
        .persist(replies)
        .thenRun(() -> answered.forEach(key -> waiting.remove(key).release()));
  }

  /** The wrapped actor's replies reach their clients even if they can no longer be cached. */
  private void releaseAll() {
    waiting.values().forEach(Waiting::release);
    waiting.clear();
  }

  private ActorRef<Object> self() {
    return context.getSelf().unsafeUpcast();
  }

  private ActorSystem<?> system() {
    return context.getSystem();
  }

  @Override
  public EventHandler<S, Object> eventHandler() {
    var handler = group.map(GroupCommit::eventHandler).orElseGet(this::applyEvent);
    return retention.map(own -> own.counting(handler)).orElse(handler);
  }

  @SuppressWarnings("unchecked") // every other event is the wrapped actor's
  private EventHandler<S, Object> applyEvent() {
    return (state, event) -> {
      if (event instanceof FirstAnswer first) {
        sessions.answered(first.key(), first, first.at());
        return state;
      }
      newest = (E) event;
      return ahead.hasNext() ? ahead.next() : events.apply(state, newest);
    };
  }

  @Override
  public S emptyState() {
    return empty;
  }

  @Override
  public SnapshotAdapter<S> snapshotAdapter() {
    return snapshotAdapter(restored -> sessions = restored);
  }

  private SnapshotAdapter<S> snapshotAdapter(Consumer<Sessions<FirstAnswer>> onRestored) {
    var own = receiver.snapshotAdapter();
    return new SnapshotAdapter<>() {
      @Override
      public Object toJournal(S state) {
        return new FirstAnswer.Snapshot(
            Stored.of(own.toJournal(state), system()),
            sessions.entries().stream().map(it -> it.answer().stampedAt(it.at())).toList(),
            sessions.floors());
      }

      @Override
      public S fromJournal(Object saved) {
        if (saved instanceof FirstAnswer.Snapshot(var state, var answers, var floors)) {
          var entries =
              answers.stream().map(it -> new Sessions.Entry<>(it.key(), it, it.at())).toList();
          onRestored.accept(Sessions.restore(settings, entries, floors));
          return own.fromJournal(state.value(system()));
        }
        return own.fromJournal(saved); // It was written before the actor was wrapped.
      }
    };
  }

  @Override
  @SuppressWarnings("unchecked") // it sees only the wrapped actor's events
  public EventAdapter<Object, ?> eventAdapter() {
    return new ReceiverEventAdapter((EventAdapter<Object, Object>) receiver.eventAdapter());
  }

  @Override
  @SuppressWarnings("unchecked") // every other event is the wrapped actor's
  public Set<String> tagsFor(Object event) {
    return event instanceof FirstAnswer ? Collections.emptySet() : receiver.tagsFor((E) event);
  }

  /**
   * A cached reply counts as the event before it, or an actor that snapshots by sequence number
   * could miss its turn.
   */
  @Override
  public boolean shouldSnapshot(S state, Object event, long sequenceNr) {
    boolean isAllowed =
        receiver instanceof PersistentActor<C, E, S> own
            ? own.isSnapshotDue(sequenceNr, sessions.size())
            : newest != null;
    return isAllowed && receiver.shouldSnapshot(state, newest, sequenceNr);
  }

  /** After a failed write Pekko may recover with this same instance, so its state is reset. */
  @Override
  public SignalHandler<S> signalHandler() {
    var own = receiver.signalHandler().handler();
    BiConsumer<S, Signal> releaseAndPassOn =
        (state, signal) -> {
          releaseAll();
          var both = new Tuple2<>(state, signal);
          if (own.isDefinedAt(both)) {
            own.apply(both);
          }
        };
    var signals = newSignalHandlerBuilder();
    retention.ifPresent(it -> it.on(signals, snapshotAdapter(readBack -> {}), verified -> {}));
    signals.onSignal(
        PreRestart.instance(),
        state -> {
          sessions = new Sessions<>(settings);
          isStopping = false;
          releaseAndPassOn.accept(state, PreRestart.instance());
        });
    signals.onSignal(
        PostStop.instance(), state -> releaseAndPassOn.accept(state, PostStop.instance()));
    return new SignalHandler<>(signals.build().handler().orElse(own));
  }

  @Override
  public RetentionCriteria retentionCriteria() {
    return receiver.retentionCriteria();
  }

  @Override
  public Recovery recovery() {
    return receiver.recovery();
  }

  @Override
  public Optional<Integer> stashCapacity() {
    return receiver.stashCapacity();
  }

  @Override
  public String journalPluginId() {
    return receiver.journalPluginId();
  }

  @Override
  public String snapshotPluginId() {
    return receiver.snapshotPluginId();
  }

  @Override
  public Optional<Config> journalPluginConfig() {
    return receiver.journalPluginConfig();
  }

  @Override
  public Optional<Config> snapshotPluginConfig() {
    return receiver.snapshotPluginConfig();
  }
}
