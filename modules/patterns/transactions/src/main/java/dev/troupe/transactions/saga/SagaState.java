package dev.troupe.transactions.saga;

import dev.troupe.core.Wire;
import dev.troupe.core.extension.RetryPolicy;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.idempotent.Sessions;
import dev.troupe.journal.rows.WithRows;
import dev.troupe.transactions.passivation.ItemsMoved;
import dev.troupe.transactions.passivation.Pages;
import dev.troupe.transactions.saga.Saga.Abandon;
import dev.troupe.transactions.saga.Saga.Accepted;
import dev.troupe.transactions.saga.Saga.AlreadyStarted;
import dev.troupe.transactions.saga.Saga.Conflict;
import dev.troupe.transactions.saga.Saga.DeadlinePassed;
import dev.troupe.transactions.saga.Saga.Event;
import dev.troupe.transactions.saga.Saga.NoSuchDefinition;
import dev.troupe.transactions.saga.Saga.NoSuchSaga;
import dev.troupe.transactions.saga.Saga.NotParked;
import dev.troupe.transactions.saga.Saga.NotRegistered;
import dev.troupe.transactions.saga.Saga.OperatorReply;
import dev.troupe.transactions.saga.Saga.Overloaded;
import dev.troupe.transactions.saga.Saga.Resume;
import dev.troupe.transactions.saga.Saga.SagaAbandoned;
import dev.troupe.transactions.saga.Saga.SagaParked;
import dev.troupe.transactions.saga.Saga.SagaResumed;
import dev.troupe.transactions.saga.Saga.SagaStarted;
import dev.troupe.transactions.saga.Saga.Start;
import dev.troupe.transactions.saga.Saga.StartExpired;
import dev.troupe.transactions.saga.Saga.StartReply;
import dev.troupe.transactions.saga.Saga.Started;
import dev.troupe.transactions.saga.Saga.StepRetried;
import dev.troupe.transactions.saga.scheduling.SagaTimers;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The state of a shard. The deciding methods change nothing; {@link #apply} does, so an instance
 * belongs to one actor.
 */
final class SagaState {

  /** The events to persist for a command, and the reply to send afterwards. */
  record Decision<R>(List<Event> events, R reply) {
    static <R> Decision<R> of(R reply) {
      return new Decision<>(List.of(), reply);
    }
  }

  /** What to do after an attempt has timed out. */
  sealed interface RetryDecision {
    /** Retry after this delay. */
    record RetryAfterDelay(Duration delay) implements RetryDecision {}

    /** That was the last attempt: persist these events. */
    record Exhausted(List<Event> events) implements RetryDecision {}

    /** Nothing: the reply has arrived, or a later attempt is in flight. */
    record Obsolete() implements RetryDecision {}
  }

  private final SagaSettings settings;
  private final Definitions definitions;
  private final PlanCache plans;
  private String client;
  private final Optional<SagaHost> host;
  private final FinishedSagas finished;
  private final SagaTable table;
  private Sessions<Integer> starts;

  /**
   * Creates an empty state.
   *
   * @param client the client name in the keys of new requests
   */
  SagaState(
      SagaSettings settings, Definitions definitions, String client, Optional<SagaHost> host) {
    this.settings = settings;
    this.definitions = definitions;
    this.plans = new PlanCache(definitions);
    this.client = client;
    this.host = host;
    this.finished = new FinishedSagas(settings.sessions(), host);
    this.table = new SagaTable(settings.mostEnded(), finished);
    this.starts = new Sessions<>(settings.sessions());
  }

  SagaTable table() {
    return table;
  }

  /** Returns whether this shard has the saga or, for a start, may have had it. */
  boolean knows(Saga.Input command) {
    RequestKey id = SpreadOrchestrator.idOf(command);
    if (finished.contains(id)) {
      return true;
    }
    var start = starts.find(id);
    boolean wasHere = start instanceof Sessions.Answered || start instanceof Sessions.Expired;
    return table.find(id).isPresent() || command instanceof Start && wasHere;
  }

  Decision<StartReply> start(Start command, Instant now) {
    return start(command, Optional.empty(), now);
  }

  /**
   * @param choice empty for the version that this build starts
   */
  Decision<StartReply> start(Start command, Optional<Choice> choice, Instant now) {
    RequestKey id = command.id();
    Optional<Progress> known = table.find(id);
    if (known.isPresent()) {
      return Decision.of(again(command, known.get()));
    }
    if (finished.hadOtherData(id, command.facts())) {
      return Decision.of(new Conflict(id, command.definition(), Facts.NONE));
    }
    return switch (lookUp(id, now)) {
      case Sessions.Answered<Integer>(var version) -> Decision.of(new AlreadyStarted(id, version));
      case Sessions.Expired<Integer>() -> Decision.of(new StartExpired(id));
      case Sessions.Full<Integer>() ->
          Decision.of(overloaded(id, "sessions.max-clients", settings.sessions().maxClients()));
      case Sessions.Unseen<Integer>() -> begin(command, choice, now);
    };
  }

  private Sessions.Lookup<Integer> lookUp(RequestKey id, Instant now) {
    if (!finished.covers(id)) {
      return starts.find(id, now);
    }
    if (!finished.contains(id)) {
      return finished.isFull(now) && !table.rows().inUse()
          ? new Sessions.Full<>()
          : new Sessions.Unseen<>();
    }
    return finished
        .find(id)
        .<Sessions.Lookup<Integer>>map(it -> new Sessions.Answered<>(it.version()))
        .orElseGet(Sessions.Expired::new);
  }

  private static StartReply again(Start command, Progress first) {
    boolean same =
        command.definition().equals(first.definition()) && command.facts().equals(first.facts());
    return same
        ? new AlreadyStarted(first.id(), first.version())
        : new Conflict(first.id(), first.definition(), first.facts());
  }

  private Decision<StartReply> begin(Start command, Optional<Choice> choice, Instant now) {
    RequestKey id = command.id();
    Optional<Outline> outline = outline(command.definition(), choice);
    if (outline.isEmpty()) {
      return Decision.of(new NoSuchDefinition(id, command.definition()));
    }
    if (load() >= settings.mostRunning()) {
      return Decision.of(overloaded(id, "max-running", settings.mostRunning()));
    }
    Outline definition = outline.get();
    var started =
        new SagaStarted(
            id,
            command.definition(),
            definition.version(),
            command.facts(),
            definition.steps(),
            definition.deadline().map(SagaTimers::bounded).map(now::plus),
            now);
    List<Event> events =
        choice
            .flatMap(Choice::signal)
            .map(it -> withSignal(started, it, now))
            .orElseGet(() -> followed(started, Progress.of(started), now));
    return new Decision<>(events, new Started(id, definition.version()));
  }

  private List<Event> withSignal(SagaStarted started, Choice.FirstSignal signal, Instant now) {
    var done = new Saga.StepDone(started.saga(), signal.step(), signal.value(), now);
    var events = new ArrayList<Event>(List.of(started));
    events.addAll(
        new Interventions(this, now)
            .signalled(Progress.of(started), signal.step(), signal.fingerprint(), done));
    return events;
  }

  /** A saga of a version that this build lacks is stored, and waits for a build that has it. */
  private Optional<Outline> outline(String name, Optional<Choice> choice) {
    if (choice.isEmpty()) {
      return definitions
          .forNewSagas(name)
          .filter(any -> host.filter(SagaHost::isRefused).isEmpty())
          .map(Outline::of);
    }
    Outline chosen = choice.get().outline();
    return definitions
        .find(name, chosen.version())
        .map(Outline::of)
        .filter(own -> own.steps().equals(chosen.steps()))
        .or(() -> Optional.of(chosen));
  }

  /** Waiting sagas count only if they come faster than they can be passivated. */
  private long load() {
    int failing = Math.min(table.setbacks().size(), host.map(SagaHost::maxFailing).orElse(0));
    int waiting =
        Math.min(table.setbacks().waiting().size(), 4 * host.map(SagaHost::maxResident).orElse(0));
    return table.running() + (table.rows().inUse() ? table.unstored() : 0) - failing - waiting;
  }

  /** Sagas that wake up leave the other half to new ones. */
  boolean isHalfEmpty() {
    return load() <= settings.mostRunning() / 2;
  }

  private static Overloaded overloaded(RequestKey id, String key, int limit) {
    return new Overloaded(id, "troupe.saga.%s = %d".formatted(key, limit));
  }

  /** Handles a participant's reply. Returns no events for a duplicate or for {@code Overloaded}. */
  List<Event> answered(Participant.Reply reply, Instant now) {
    Optional<PendingRequest> awaited = table.asked(reply.key());
    if (awaited.isEmpty()) {
      return List.of();
    }
    PendingRequest asked = awaited.get();
    return switch (reply) {
      case Participant.Done(var key, var results) -> follow(asked, asked.done(results, now));
      case Participant.Refused(var key, var reason) -> follow(asked, asked.refused(reason, now));
      case Participant.Expired(var key) -> follow(asked, asked.expired(now));
      case Participant.Overloaded(var key) -> List.of();
    };
  }

  /**
   * Handles an attempt that timed out or got {@code Overloaded}.
   *
   * @param attempt its number
   * @param jitter the jitter, a random number in [0, 1)
   */
  RetryDecision attemptTimedOut(RequestKey key, int attempt, double jitter, Instant now) {
    Optional<PendingRequest> awaited =
        table.asked(key).filter(asked -> asked.step().attempts() == attempt);
    Optional<RetryPolicy> policy = awaited.flatMap(this::action).map(Step.Action::policy);
    if (policy.isEmpty()) {
      return new RetryDecision.Obsolete();
    }
    return attempt < policy.get().maxAttempts() && !isCompensatedAnyway(awaited.get())
        ? new RetryDecision.RetryAfterDelay(policy.get().delay(attempt, jitter))
        : new RetryDecision.Exhausted(giveUp(awaited.get(), now));
  }

  List<Event> giveUp(PendingRequest asked, Instant now) {
    boolean isOverdue = asked.saga().pastDeadline() && isCompensatedAnyway(asked);
    return follow(
        asked,
        isOverdue ? asked.overdue(now) : asked.unanswered(table.setbacks().of(asked.id()), now));
  }

  /** Handles the end of a backoff, or of a wait. */
  List<Event> retry(RequestKey key, Instant now) {
    Optional<PendingRequest> awaited = table.asked(key).filter(asked -> action(asked).isPresent());
    if (awaited.isEmpty()) {
      return List.of();
    }
    PendingRequest asked = awaited.get();
    if (action(asked).orElseThrow().request() instanceof LocalStep.Wait it) {
      return follow(
          asked,
          it.isRequired()
              ? asked.refused("it did not arrive in time", now)
              : asked.done(Facts.NONE, now));
    }
    return isCompensatedAnyway(asked)
        ? giveUp(asked, now)
        : List.of(new StepRetried(asked.id(), asked.name(), asked.step().attempts() + 1, now));
  }

  /**
   * Returns the definition of a request; empty if its saga is parked, so that it must not be sent.
   */
  Optional<Step.Action> action(PendingRequest asked) {
    return definition(asked.saga())
        .filter(definition -> asked.saga().status() != SagaStatus.PARKED)
        .map(definition -> definition.step(asked.name()))
        .map(step -> asked.isAction() ? step.action() : compensation(step, asked));
  }

  private Step.Action compensation(Step step, PendingRequest asked) {
    return isCall(asked.request()) || isRemoteService(asked.request().participant())
        ? step.inheritingCompensation()
        : step.undo().orElseThrow();
  }

  private boolean isRemoteService(String name) {
    return hostOf(name)
        .filter(it -> it.placement().hadRemoteInstance(Participant.key(name).name()))
        .isPresent();
  }

  private Optional<SagaHost> hostOf(String participant) {
    return host.filter(it -> it.id().equals(settings.homes().get(participant)));
  }

  /** Returns whether the request goes to a function or a service of this node. */
  boolean isCall(Request request) {
    String to = request.participant();
    return hostOf(to).filter(it -> it.calls().serves(to)).isPresent();
  }

  /**
   * Returns whether the saga was cancelled, is overdue, or a parallel step has failed, so that the
   * saga is compensated whatever the reply.
   */
  boolean isCompensatedAnyway(PendingRequest asked) {
    return asked.isAction()
        && (asked.saga().turned()
            || asked.saga().pastDeadline()
            || asked.saga().steps().stream().anyMatch(StepProgress::failed))
        && definition(asked.saga()).filter(d -> d.place(asked.name()) < 0).isPresent();
  }

  /**
   * Handles the deadline timer of a saga. If the saga's start still lies in the future, the wall
   * clock has been set back, and the timer has run for the whole time that the saga was allowed.
   */
  List<Event> deadline(RequestKey id, Instant now) {
    return table
        .find(id)
        .filter(saga -> !saga.status().ended() && !saga.pastDeadline())
        .filter(saga -> saga.deadline().isPresent())
        .filter(saga -> !now.isBefore(saga.deadline().get()) || now.isBefore(saga.started()))
        .map(saga -> followed(new DeadlinePassed(id, now), saga, now))
        .orElse(List.of());
  }

  /**
   * Continues a saga after a restart, or parks it if its definition is missing and it has no {@link
   * SagaHost}.
   */
  List<Event> recovered(RequestKey id, Instant now) {
    return table
        .find(id)
        .filter(Progress::isActive)
        .filter(saga -> !awaitsDefinition(saga))
        .map(
            saga ->
                definition(saga)
                    .map(definition -> planner(definition, now).from(saga))
                    .orElseGet(() -> List.of(new SagaParked(id, unregistered(saga), now))))
        .orElse(List.of());
  }

  boolean awaitsDefinition(Progress saga) {
    return host.isPresent() && saga.isActive() && definition(saga).isEmpty();
  }

  private String unregistered(Progress saga) {
    String problem =
        definitions.find(saga.definition(), saga.version()).isEmpty()
            ? "version %d of '%s' is not registered on this node: register it and resume"
            : "version %d of '%s' was changed after this saga started: restore it, give the change a new version, and resume";
    return problem.formatted(saga.version(), saga.definition());
  }

  Decision<OperatorReply> resume(Resume command, Instant now) {
    return parked(command.id(), saga -> resumed(saga, command, now));
  }

  private Decision<OperatorReply> resumed(Progress saga, Resume command, Instant now) {
    Optional<Plan> definition = definition(saga);
    if (definition.isEmpty()) {
      return Decision.of(new NotRegistered(saga.id(), saga.definition(), saga.version()));
    }
    List<String> again =
        saga.steps().stream()
            .filter(
                step ->
                    saga.turned()
                        ? step.status() == StepStatus.COMPENSATION_FAILED
                        : step.failed() && definition.get().place(step.name()) >= 0)
            .map(StepProgress::name)
            .toList();
    var event = new SagaResumed(saga.id(), command.by(), again, now);
    return new Decision<>(followed(event, saga, now), new Accepted(saga.id()));
  }

  Decision<OperatorReply> abandon(Abandon command, Instant now) {
    var event = new SagaAbandoned(command.id(), command.by(), command.reason(), now);
    return parked(command.id(), saga -> new Decision<>(List.of(event), new Accepted(saga.id())));
  }

  private Decision<OperatorReply> parked(
      RequestKey id, Function<Progress, Decision<OperatorReply>> decide) {
    Optional<Progress> saga = table.find(id);
    if (saga.isEmpty()) {
      return Decision.of(new NoSuchSaga(id));
    }
    SagaStatus status = saga.get().status();
    return table.setbacks().isDeadLetter(id)
        ? decide.apply(saga.get())
        : Decision.of(new NotParked(id, status));
  }

  private List<Event> follow(PendingRequest asked, Event event) {
    return followed(event, asked.saga(), event.at());
  }

  /** Returns the event and its consequences. A parked saga only records the event. */
  List<Event> followed(Event event, Progress before, Instant now) {
    var events = new ArrayList<>(List.of(event));
    Progress after = before.apply(event);
    // After an outage, other timers and replies can come before the timer of the deadline.
    if (after.status() == SagaStatus.RUNNING
        && !after.pastDeadline()
        && after.deadline().filter(it -> !now.isBefore(it)).isPresent()) {
      events.addAll(followed(new DeadlinePassed(after.id(), now), after, now));
    } else {
      definition(after).ifPresent(d -> events.addAll(planner(d, now).from(after)));
    }
    return events;
  }

  void useClient(String name) {
    client = name;
  }

  private Planner planner(Plan definition, Instant now) {
    return new Planner(definition, client, table.sequence(), this::isCall, now);
  }

  Optional<Plan> definition(Progress saga) {
    return plans.find(saga).filter(it -> fits(it, saga));
  }

  /** Returns empty also if the saga's steps cannot be known from its definition. */
  Optional<Plan> definition(Saga.Standing evicted) {
    return definitions
        .find(evicted.definition(), evicted.version())
        .filter(it -> !LocalStep.changesSteps(it))
        .map(Plan::of);
  }

  Optional<SagaDefinition> definitionWithStep(String name, String step) {
    return definitions.newestWithStep(name, step);
  }

  boolean hadOtherData(RequestKey evicted, Facts data) {
    return finished.hadOtherData(evicted, data);
  }

  /** Detects a definition that was edited without a new version, so that the saga cannot go on. */
  private boolean fits(Plan definition, Progress saga) {
    var steps = saga.steps().iterator();
    for (Stage stage : definition.stages()) {
      for (Step step : stage.steps()) {
        if (!steps.hasNext() || !fits(step, steps.next())) {
          return false;
        }
      }
    }
    while (steps.hasNext()) {
      if (!Rounds.isKeptSignal(steps.next())) {
        return false;
      }
    }
    return true;
  }

  private boolean fits(Step step, StepProgress progress) {
    boolean needsUndo =
        progress.status() == StepStatus.COMPENSATING
            || progress.status() == StepStatus.COMPENSATION_FAILED;
    String asked = progress.request().map(Request::participant).orElse(step.participant());
    return step.name().equals(progress.name())
        && (step.undo().isPresent() || !needsUndo)
        && (asked.equals(step.participant())
            || settings.homes().containsKey(asked)
                && !LocalStep.isLocal(asked)
                && !LocalStep.isLocal(step.participant()));
  }

  // Events and snapshots

  SagaState apply(Wire event) {
    switch (WithRows.unwrap(event)) {
      case EventBatch it -> it.forEach(table::dataOf, this::apply);
      case ItemsMoved it -> table.apply(it);
      case WaitingSagas.Activated it -> table.activate(it.saga());
      case Pages.Rewritten it -> table.passivate(it);
      default -> table.apply((Event) event);
    }
    if (event instanceof SagaStarted started && !finished.covers(started.saga())) {
      starts.answered(started.saga(), started.version(), started.at());
    }
    if (event instanceof Saga.StepDecided decided) {
      finished.countRunningTime(decided);
    }
    return this;
  }

  /** Returns the size of a snapshot in events. A saga of three steps has eight. */
  long size() {
    return 8L * table.size() + starts.size() + finished.size() + table.pages().size();
  }

  SagaSnapshot snapshot() {
    return finished.snapshot(table, starts);
  }

  /** Loads a snapshot into this empty state. */
  SagaState restore(SagaSnapshot snapshot) {
    table.restore(snapshot.sequence(), snapshot.sagas(), snapshot.ended());
    finished.restore(snapshot, table);
    starts =
        Sessions.restore(
            settings.sessions(),
            snapshot.starts().stream().filter(it -> !finished.covers(it.key())).toList(),
            snapshot.startFloors().stream().filter(it -> !finished.covers(it)).toList());
    return this;
  }
}
