package dev.troupe.transactions.twophase;

import dev.troupe.consensus.state.Outcome;
import dev.troupe.consensus.state.StateGroup;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.effects.GroupCommit;
import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.extension.FailureReporter;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.retention.PersistentActor;
import dev.troupe.resilience.Guard;
import dev.troupe.text.Texts;
import dev.troupe.transactions.twophase.Decision.Acknowledge;
import dev.troupe.transactions.twophase.Decision.AcknowledgeAttempts;
import dev.troupe.transactions.twophase.Decision.Applied;
import dev.troupe.transactions.twophase.Decision.AttemptsNoted;
import dev.troupe.transactions.twophase.Decision.Decided;
import dev.troupe.transactions.twophase.Decision.Noted;
import dev.troupe.transactions.twophase.Decision.Reply;
import dev.troupe.transactions.twophase.Participant.Acknowledged;
import dev.troupe.transactions.twophase.Participant.Ended;
import dev.troupe.transactions.twophase.Participant.Event;
import dev.troupe.transactions.twophase.Participant.Finish;
import dev.troupe.transactions.twophase.Participant.ListInDoubt;
import dev.troupe.transactions.twophase.Participant.Message;
import dev.troupe.transactions.twophase.Participant.No;
import dev.troupe.transactions.twophase.Participant.Prepare;
import dev.troupe.transactions.twophase.Participant.Prepared;
import dev.troupe.transactions.twophase.Participant.Yes;
import dev.troupe.transactions.twophase.Work.Impossible;
import dev.troupe.transactions.twophase.Work.Possible;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.SnapshotAdapter;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.SignalHandlerBuilder;

/**
 * The participant actor of a node. It persists a vote to commit before it sends it. After that it
 * never decides by itself: it follows the coordinator or, when in doubt, asks the group.
 */
final class ParticipantActor extends PersistentActor<Message, Event, ParticipantState> {

  /** This many acknowledgements fit into one log entry. */
  private static final int MAX_ACKNOWLEDGED = 100;

  private record GroupReplied(Outcome<Reply> outcome) implements Message {}

  /** The enlisted resource has committed or rolled back. */
  private record ResourceFinished(Prepared branch, boolean committed) implements Message {}

  /** Time to resolve in-doubt transactions and to acknowledge commits. */
  private record Tick() implements Message {}

  private final NodeContext node;
  private final TwoPhaseContext shared;
  private final Work work;
  private final Optional<EnlistedResource> resource;
  private final FailureReporter failures;
  private final ActorRef<Message> self;
  private final ActorRef<Outcome<Reply>> replies;

  private final GroupCommit<Event, ParticipantState> batch;

  /** By attempt: at how many ticks it has been prepared. */
  private SortedMap<String, Integer> ticksPrepared = new TreeMap<>();

  /**
   * Set when the group rejects {@link AcknowledgeAttempts}, as it does until all its members are
   * upgraded. The older {@link Acknowledge} is then used until the next tick. Replies do not name
   * their request, so any rejection sets it.
   */
  private boolean acknowledgesByName;

  /**
   * @param resource if present, it must vote too, and it applies the decision first
   */
  static Behavior<Message> create(
      TwoPhaseContext shared, Work work, Optional<EnlistedResource> resource) {
    return Actors.withTimers(
        (context, timers) -> {
          timers.startTimerWithFixedDelay(new Tick(), shared.settings().inDoubtAfter());
          shared.node().discovery().announce(Participant.KEY, context.getSelf());
          return new ParticipantActor(context, shared, work, resource);
        });
  }

  private ParticipantActor(
      ActorContext<Message> context,
      TwoPhaseContext shared,
      Work work,
      Optional<EnlistedResource> resource) {
    super(
        PersistenceId.of("two-phase", shared.node().id().name()),
        context,
        shared.settings().snapshotEvery());
    this.node = shared.node();
    this.shared = shared;
    this.work = work;
    this.resource = resource;
    this.batch = new GroupCommit<>(context, Effect(), ParticipantState::apply);
    this.failures =
        FailureReporter.of(context.getSystem(), FailureReporter.Kind.RESOURCE, "two-phase");
    this.self = context.getSelf();
    this.replies = StateGroup.answers(context, GroupReplied::new);
  }

  @Override
  public ParticipantState emptyState() {
    return ParticipantState.EMPTY;
  }

  @Override
  protected EventHandler<ParticipantState, Event> applyEvent() {
    return batch.eventHandler();
  }

  @Override
  protected SignalHandlerBuilder<ParticipantState> onSignals(
      SignalHandlerBuilder<ParticipantState> signals) {
    return signals.onSignal(
        RecoveryCompleted.instance(),
        state -> {
          // What was prepared before a restart is in doubt at once.
          state.prepared().values().forEach(branch -> ticksPrepared.put(branch.attempt(), 1));
          self.tell(new Tick());
        });
  }

  @Override
  public SnapshotAdapter<ParticipantState> snapshotAdapter() {
    return snapshotsAs(
        Participant.Snapshot.class, ParticipantState::snapshot, ParticipantState::restore);
  }

  @Override
  public CommandHandler<Message, Event, ParticipantState> commandHandler() {
    return batch.commandHandler(this::decide);
  }

  private Effect<Event, ParticipantState> decide(ParticipantState state, Message message) {
    return switch (message) {
      // Both report only what is durable.
      case Tick tick -> Effect().none().thenRun(this::tick);
      case ListInDoubt(var replyTo) -> Effect().none().thenReply(replyTo, this::lockedInDoubt);
      case Prepare request -> prepare(state, request);
      case Finish(var transaction, var attempt, var committed) ->
          state
              .prepared(transaction)
              .filter(branch -> branch.attempt().equals(attempt))
              .map(branch -> finish(branch, committed))
              .orElse(Effect().none());
      case GroupReplied(Outcome.Answered<Reply>(Decided decided)) ->
          state
              .prepared(decided.transaction())
              .map(branch -> finish(branch, decided.commits(branch.attempt())))
              .orElse(Effect().none());
      case ResourceFinished(var branch, var committed) ->
          state
              .prepared(branch.transaction())
              .filter(branch::equals)
              .map(same -> end(branch, committed))
              .orElse(Effect().none());
      case GroupReplied(Outcome.Answered<Reply>(AttemptsNoted(var commits))) ->
          acknowledged(
              commits.stream()
                  .filter(it -> it.equals(state.unacknowledged().get(it.transaction())))
                  .map(Applied::transaction)
                  .toList());
      case GroupReplied(Outcome.Answered<Reply>(Noted(var transactions))) ->
          acknowledged(transactions);
      case GroupReplied(Outcome.Refused<Reply> belowFeatureLevel) when !acknowledgesByName -> {
        acknowledgesByName = true;
        yield Effect().none().thenRun(this::acknowledge);
      }
      default -> Effect().none(); // the group is unavailable: the next tick asks again
    };
  }

  // Phase one

  private Effect<Event, ParticipantState> prepare(ParticipantState state, Prepare request) {
    var result =
        state
            .conflict(request.transaction(), request.keys())
            .<Work.Result>map(Impossible::new)
            .orElseGet(() -> compute(state, request));
    return switch (result) {
      case Impossible(String reason) ->
          Effect().none().thenRun(now -> request.replyTo().tell(new No(node.id(), reason)));
      case Possible(var values) ->
          Effect()
              .persist(new Prepared(request.transaction(), request.attempt(), values))
              .thenRun(
                  now -> {
                    shared.trace("transaction-prepared", request.transaction());
                    vote(request, new Yes(node.id(), values));
                  });
    };
  }

  /** A vote to commit cannot be taken back, so values that could not be stored abort here. */
  private Work.Result compute(ParticipantState state, Prepare request) {
    return Callbacks.call(
        () -> {
          var result = work.attempt(request.what(), state.values(request.keys()));
          if (!(Objects.requireNonNull(result, "the result is null")
              instanceof Possible(var values))) {
            return result;
          }
          var copy = new TreeMap<String, String>();
          values.forEach(
              (key, value) -> {
                String name = "the value of '" + key + "'";
                copy.put(key, Texts.whole(name, Objects.requireNonNull(value, name + " is null")));
              });
          return copy.keySet().equals(new TreeSet<>(request.keys()))
              ? new Possible(copy)
              : new Impossible(
                  "the result has the keys %s instead of %s"
                      .formatted(copy.keySet(), request.keys()));
        },
        e -> new Impossible("'%s' cannot be done: %s".formatted(request.what(), e)));
  }

  /**
   * Runs after {@link Prepared} is persisted, so that the resource is rolled back even if this node
   * crashes during its prepare. If the resource votes to abort, the keys stay locked until the
   * abort reaches this participant.
   */
  private void vote(Prepare request, Yes yes) {
    resource.ifPresentOrElse(
        it ->
            it.prepare(request)
                .thenApply(
                    vote ->
                        vote instanceof Resource.Abort(String reason)
                            ? new No(node.id(), reason)
                            : yes)
                .thenAccept(request.replyTo()::tell),
        () -> request.replyTo().tell(yes));
  }

  // Phase two

  /** If the resource fails, the branch stays prepared, and is resolved again at a later tick. */
  private Effect<Event, ParticipantState> finish(Prepared branch, boolean committed) {
    if (resource.isEmpty()) {
      return end(branch, committed);
    }
    BiConsumer<Object, Throwable> report =
        (done, failure) -> {
          if (failure == null) {
            self.tell(new ResourceFinished(branch, committed));
          } else {
            failures.attemptFailed(branch.transaction(), failure);
            String reason = Guard.cause(failure).toString();
            node.trace()
                .emit("resource-failed", "transaction", branch.transaction(), "why", reason);
          }
        };
    return Effect()
        .none()
        .thenRun(now -> resource.get().finish(branch.attempt(), committed).whenComplete(report));
  }

  private Effect<Event, ParticipantState> end(Prepared branch, boolean committed) {
    return Effect()
        .persist(new Ended(branch.transaction(), committed))
        .thenRun(
            now -> {
              resource.ifPresent(it -> it.release(branch.attempt()));
              shared.trace(
                  committed ? "transaction-committed" : "transaction-aborted",
                  branch.transaction());
            });
  }

  // In doubt, and acknowledgements

  private void tick(ParticipantState state) {
    var ticks = new TreeMap<String, Integer>();
    for (Prepared branch : state.prepared().values()) {
      ticks.put(branch.attempt(), ticksPrepared.getOrDefault(branch.attempt(), 0) + 1);
    }
    ticksPrepared = ticks;
    for (Prepared branch : inDoubt(state)) {
      shared.trace("transaction-in-doubt", branch.transaction());
      shared.ask(
          Decision.abort(branch.transaction(), node.id() + " timed out waiting for the decision"),
          replies);
    }
    acknowledgesByName = false;
    acknowledge(state);
  }

  private void acknowledge(ParticipantState state) {
    var commits = state.unacknowledged().values().stream().limit(MAX_ACKNOWLEDGED).toList();
    if (!commits.isEmpty()) {
      String name = node.id().name();
      shared.ask(
          acknowledgesByName
              ? new Acknowledge(name, commits.stream().map(Applied::transaction).toList())
              : new AcknowledgeAttempts(name, commits),
          replies);
    }
  }

  private Effect<Event, ParticipantState> acknowledged(List<String> transactions) {
    return Effect()
        .persist(new Acknowledged(transactions))
        .thenRun(
            now -> {
              if (transactions.size() == MAX_ACKNOWLEDGED) {
                acknowledge(now); // there may be more
              }
            });
  }

  /**
   * A branch is in doubt once it has been prepared at two consecutive ticks, which takes between
   * one and two times {@code in-doubt-after}.
   */
  private List<Prepared> inDoubt(ParticipantState state) {
    return state.prepared().values().stream()
        .filter(branch -> ticksPrepared.getOrDefault(branch.attempt(), 0) > 1)
        .toList();
  }

  private SortedMap<String, List<String>> lockedInDoubt(ParticipantState state) {
    var locked = new TreeMap<String, List<String>>();
    inDoubt(state).forEach(it -> locked.put(it.transaction(), List.copyOf(it.values().keySet())));
    return locked;
  }
}
