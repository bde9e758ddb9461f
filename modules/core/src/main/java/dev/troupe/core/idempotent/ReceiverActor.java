package dev.troupe.core.idempotent;

import com.typesafe.config.Config;
import dev.troupe.core.idempotent.FirstAnswer.Stored;
import dev.troupe.core.idempotent.Keyed.Refusal;
import dev.troupe.core.node.WallClock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.BackoffSupervisorStrategy;
import org.apache.pekko.actor.typed.PreRestart;
import org.apache.pekko.actor.typed.Signal;
import org.apache.pekko.actor.typed.internal.adapter.ActorRefAdapter;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.persistence.typed.EventAdapter;
import org.apache.pekko.persistence.typed.EventSeq;
import org.apache.pekko.persistence.typed.SnapshotAdapter;
import org.apache.pekko.persistence.typed.internal.EventSourcedBehaviorImpl;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.Recovery;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;
import scala.Tuple2;

/**
 * An event-sourced actor that executes each {@link Keyed} command once.
 *
 * @param <C> commands of the actor within
 * @param <E> its events; beside them the journal has a {@link FirstAnswer} for each keyed command
 * @param <S> its state
 */
final class ReceiverActor<C, E, S> extends EventSourcedBehavior<C, Object, S> {

  /** An answer that did not come by {@code thenReply}. From the actor to itself. */
  private record Late(RequestKey key, Object answer) {}

  /** Who asked for what is executed, and not answered yet. */
  private record Waiting(FirstAnswer taken, List<ActorRef<Object>> clients) {}

  private final EventSourcedBehavior<C, E, S> receiver;
  private final CommandHandler<C, E, S> commands;
  private final S empty;
  private final EventHandler<S, E> events;
  private final ActorContext<C> context;
  private final WallClock clock;
  private final SessionSettings settings;
  private Sessions<FirstAnswer> sessions;
  private final SequencedMap<RequestKey, Waiting> waiting = new LinkedHashMap<>();

  /** States after events that are about to be persisted: the receiver's may be mutable. */
  private Iterator<S> ahead = Collections.emptyIterator();

  /** The receiver's newest. */
  private E newest;

  ReceiverActor(
      EventSourcedBehavior<C, E, S> receiver,
      ActorContext<C> context,
      WallClock clock,
      SessionSettings settings) {
    super(receiver.persistenceId(), onPersistFailure(receiver));
    this.receiver = receiver;
    this.commands = receiver.commandHandler();
    this.empty = receiver.emptyState();
    this.events = sparing(empty, receiver);
    this.context = context;
    this.clock = clock;
    this.settings = settings;
    this.sessions = new Sessions<>(settings);
  }

  /**
   * After a back-off Pekko replays all events onto the empty state that it was given at first. So
   * that one, which may be mutable, gets none of them.
   */
  private static <E, S> EventHandler<S, E> sparing(
      S empty, EventSourcedBehavior<?, E, S> receiver) {
    var own = receiver.eventHandler();
    return onPersistFailure(receiver).isEmpty()
        ? own
        : (state, event) -> own.apply(state == empty ? receiver.emptyState() : state, event);
  }

  private static Optional<BackoffSupervisorStrategy> onPersistFailure(
      EventSourcedBehavior<?, ?, ?> receiver) {
    var described = (EventSourcedBehaviorImpl<?, ?, ?>) receiver.createEventSourcedBehavior();
    return described.supervisionStrategy() instanceof BackoffSupervisorStrategy backoff
        ? Optional.of(backoff)
        : Optional.empty();
  }

  @Override
  public CommandHandler<C, Object, S> commandHandler() {
    return (state, command) ->
        switch ((Object) command) {
          case Late late -> answered(late);
          case Keyed<?> keyed -> once(state, keyed);
          default -> own(commands.apply(state, command));
        };
  }

  @SuppressWarnings("unchecked") // an event of the receiver is an object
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

  @SuppressWarnings("unchecked") // the key had an answer of that type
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
    others.clients().add(command.replyTo().unsafeUpcast());
    return Effect().none();
  }

  @SuppressWarnings("unchecked") // the same command
  private <R> Effect<Object, S> execute(S state, Keyed<R> command, Instant now) {
    var replyTo = new FirstReply<>(command.replyTo(), command.key(), context.getSelf());
    var effect = own(commands.apply(state, (C) command.withReplyTo(replyTo)));
    var intent = Intent.of(effect);
    if (intent.isPutOff()) {
      replyTo.passOn();
      return effect;
    }
    S last = foresee(state, intent.events());
    intent.replies().forEach(reply -> reply.sideEffect().apply(last));
    Optional<R> answer = replyTo.soFar();
    var taken = FirstAnswer.none(command, now);
    var all = new ArrayList<>(intent.events());
    all.add(answer.map(it -> taken.with(it, now, system())).orElse(taken));
    if (answer.isEmpty()) {
      await(command, taken);
    }
    return intent.after(
        Effect().persist(all).thenRun(() -> answer.ifPresent(command.replyTo()::tell)));
  }

  /** The state after these events, each of which is applied once. */
  @SuppressWarnings("unchecked") // the receiver's own
  private S foresee(S state, List<Object> coming) {
    var states = new ArrayList<S>();
    S last = state;
    for (Object event : coming) {
      last = events.apply(last, (E) event);
      states.add(last);
    }
    ahead = states.iterator();
    return last;
  }

  private void await(Keyed<?> command, FirstAnswer taken) {
    while (!waiting.isEmpty()
        && waiting
            .firstEntry()
            .getValue()
            .taken()
            .at()
            .plus(settings.window())
            .isBefore(taken.at())) {
      waiting.pollFirstEntry(); // never answered
    }
    var clients = new ArrayList<ActorRef<Object>>();
    clients.add(command.replyTo().unsafeUpcast());
    waiting.put(command.key(), new Waiting(taken, clients));
  }

  private Effect<Object, S> answered(Late late) {
    var asked = waiting.remove(late.key());
    if (asked == null) {
      return Effect().none(); // from before a restart, or too late
    }
    return Effect()
        .persist(asked.taken().with(late.answer(), clock.now(), system()))
        .thenRun(() -> asked.clients().forEach(client -> client.tell(late.answer())));
  }

  private ActorSystem<?> system() {
    return context.getSystem();
  }

  /** The client's address, by which the first answer is noticed before it is sent. */
  private static final class FirstReply<R> extends ActorRefAdapter<R> {

    private final transient RequestKey key;
    private final transient ActorRef<Object> self;
    private transient R first;
    private transient boolean isLate;
    private transient boolean isPassed;

    FirstReply(ActorRef<R> client, RequestKey key, ActorRef<?> self) {
      super(ActorRefAdapter.toClassic(client));
      this.key = key;
      this.self = self.unsafeUpcast();
    }

    /** What comes now is late. */
    synchronized Optional<R> soFar() {
      isLate = true;
      return Optional.ofNullable(first);
    }

    /** Nothing is kept. */
    synchronized void passOn() {
      isPassed = true;
      soFar().ifPresent(super::tell);
    }

    @Override
    public synchronized void tell(R answer) {
      if (isPassed || first != null) {
        super.tell(answer); // not the first that is kept
        return;
      }
      first = answer;
      if (isLate) {
        self.tell(new Late(key, answer));
      }
    }
  }

  @Override
  @SuppressWarnings("unchecked") // what is no answer is the receiver's
  public EventHandler<S, Object> eventHandler() {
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
    var own = receiver.snapshotAdapter();
    return new SnapshotAdapter<>() {
      @Override
      public Object toJournal(S state) {
        return new FirstAnswer.Snapshot(
            Stored.of(own.toJournal(state), system()),
            sessions.entries().stream().map(Sessions.Entry::answer).toList(),
            sessions.floors());
      }

      @Override
      public S fromJournal(Object saved) {
        if (saved instanceof FirstAnswer.Snapshot(var state, var answers, var floors)) {
          var entries =
              answers.stream().map(it -> new Sessions.Entry<>(it.key(), it, it.at())).toList();
          sessions = Sessions.restore(settings, entries, floors);
          return own.fromJournal(state.value(system()));
        }
        return own.fromJournal(saved); // from the time when the receiver was alone
      }
    };
  }

  @Override
  @SuppressWarnings("unchecked") // what is no answer is the receiver's
  public EventAdapter<Object, ?> eventAdapter() {
    var own = (EventAdapter<E, Object>) receiver.eventAdapter();
    return new EventAdapter<Object, Object>() {
      @Override
      public Object toJournal(Object event) {
        return event instanceof FirstAnswer ? event : own.toJournal((E) event);
      }

      @Override
      public String manifest(Object event) {
        return event instanceof FirstAnswer ? "" : own.manifest((E) event);
      }

      @Override
      public EventSeq<Object> fromJournal(Object saved, String manifest) {
        return saved instanceof FirstAnswer
            ? EventSeq.single(saved)
            : (EventSeq<Object>) own.fromJournal(saved, manifest);
      }
    };
  }

  @Override
  @SuppressWarnings("unchecked") // what is no answer is the receiver's
  public Set<String> tagsFor(Object event) {
    return event instanceof FirstAnswer ? Collections.emptySet() : receiver.tagsFor((E) event);
  }

  /** An answer counts as the event before it, or a receiver that counts could miss its turn. */
  @Override
  public boolean shouldSnapshot(S state, Object event, long sequenceNr) {
    return newest != null && receiver.shouldSnapshot(state, newest, sequenceNr);
  }

  /** After a write that failed Pekko may read the journal anew, and not make a new one of these. */
  @Override
  public SignalHandler<S> signalHandler() {
    var own = receiver.signalHandler().handler();
    return new SignalHandler<>(
        newSignalHandlerBuilder()
            .onSignal(
                PreRestart.instance(),
                state -> {
                  sessions = new Sessions<>(settings);
                  waiting.clear();
                  var signal = new Tuple2<S, Signal>(state, PreRestart.instance());
                  if (own.isDefinedAt(signal)) {
                    own.apply(signal);
                  }
                })
            .build()
            .handler()
            .orElse(own));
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
