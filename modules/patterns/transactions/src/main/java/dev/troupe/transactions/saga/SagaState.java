package dev.troupe.transactions.saga;

import dev.troupe.core.Wire;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.idempotent.Sessions;
import dev.troupe.journal.rows.WithRows;
import dev.troupe.transactions.passivation.ItemsMoved;
import dev.troupe.transactions.passivation.Pages;
import dev.troupe.transactions.saga.Saga.AlreadyStarted;
import dev.troupe.transactions.saga.Saga.Conflict;
import dev.troupe.transactions.saga.Saga.DeadlinePassed;
import dev.troupe.transactions.saga.Saga.Event;
import dev.troupe.transactions.saga.Saga.NoSuchDefinition;
import dev.troupe.transactions.saga.Saga.Overloaded;
import dev.troupe.transactions.saga.Saga.SagaParked;
import dev.troupe.transactions.saga.Saga.SagaStarted;
import dev.troupe.transactions.saga.Saga.Start;
import dev.troupe.transactions.saga.Saga.StartExpired;
import dev.troupe.transactions.saga.Saga.StartReply;
import dev.troupe.transactions.saga.Saga.Started;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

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

  private final SagaSettings settings;
  private final Definitions definitions;
  private final PlanCache plans;
  private String client;
  private final Optional<SagaHost> host;
  private final ShardEnvironment environment;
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
    this(
        settings,
        definitions,
        client,
        host,
        host.<ShardEnvironment>map(it -> new HostedEnvironment(it, settings))
            .orElse(ShardEnvironment.LOW_LEVEL));
  }

  SagaState(
      SagaSettings settings,
      Definitions definitions,
      String client,
      Optional<SagaHost> host,
      ShardEnvironment environment) {
    this.environment = environment;
    this.settings = settings;
    this.definitions = definitions;
    this.plans = new PlanCache(definitions, this::fits);
    this.client = client;
    this.host = host;
    this.finished = new FinishedSagas(settings.sessions(), host);
    this.table = new SagaTable(settings.mostEnded(), finished);
    this.starts = new Sessions<>(settings.sessions());
  }

  ShardEnvironment environment() {
    return environment;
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
    if (choice.filter(it -> wouldBeLate(command.definition(), it)).isPresent()) {
      return Decision.of(
          new Overloaded(id, "the backlog that its steps can serve within the timeout"));
    }
    // A handle has checked the level itself, and may have learned it before this shard.
    var problem = sizes().problemOfLevel(command.facts()).filter(any -> choice.isEmpty());
    if (problem.isPresent()) {
      return Decision.of(new Overloaded(id, problem.get()));
    }
    Outline definition = outline.get();
    var started =
        new SagaStarted(
            id,
            command.definition(),
            definition.version(),
            command.facts(),
            definition.steps(),
            definition.deadline().map(Timers::bounded).map(now::plus),
            now);
    List<Event> events =
        choice
            .flatMap(Choice::signal)
            .map(it -> withSignal(started, it, now))
            .orElseGet(() -> followed(started, Progress.of(started), now));
    return new Decision<>(events, new Started(id, definition.version()));
  }

  private List<Event> withSignal(SagaStarted started, Choice.FirstSignal signal, Instant now) {

    var events = new ArrayList<Event>(List.of(started));
    events.addAll(
        new Signals(this, now)
            .stored(
                Progress.of(started), signal.step(), signal.value(), signal.fingerprint(), now));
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

  private boolean wouldBeLate(String name, Choice choice) {
    var patience = Duration.ofMillis(choice.patienceMillis());
    var queued = Duration.ofMillis(choice.queuedMillis());
    return patience.isPositive()
        && definitions
            .find(name, choice.outline().version())
            .filter(it -> host.orElseThrow().calls().wouldBeLate(it, patience, queued))
            .isPresent();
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

  /** Returns the events of a sleep or a wait whose time has passed. */
  List<Event> endOfWait(PendingRequest wait, Instant now) {
    boolean isRequired = definition(wait.saga()).orElseThrow().requiresSignal(wait.name());
    return followed(
        isRequired ? wait.refused("it did not arrive in time", now) : wait.done(Facts.NONE, now),
        wait.saga(),
        now);
  }

  Step stepOf(PendingRequest asked) {
    return definition(asked.saga()).orElseThrow().step(asked.name());
  }

  /** Returns the action or compensation that has a request's retry policy and timeout. */
  Step.Action actionOf(PendingRequest asked) {
    Step step = stepOf(asked);
    if (asked.isAction()) {
      return step.action();
    }
    return switch (environment.receiverOf(asked.request())) {
      case LOCAL_CALL, REMOTE_SERVICE -> step.inheritingCompensation();
      case HOSTED_PARTICIPANT, EXTERNAL_PARTICIPANT -> step.undo().orElseThrow();
    };
  }

  /** The low-level orchestrator has no feature level. */
  SagaSize sizes() {
    return new SagaSize(host.map(SagaHost::allowsLargeValues).orElse(true));
  }

  boolean isPivot(PendingRequest asked) {
    return definition(asked.saga()).filter(it -> it.place(asked.name()) == 0).isPresent();
  }

  /** Returns false for a step that is declared to leave nothing. */
  boolean mayLeaveEffect(PendingRequest asked) {
    return definition(asked.saga()).filter(it -> it.step(asked.name()).leavesNothing()).isEmpty();
  }

  boolean isOverdue(PendingRequest asked) {
    return asked.saga().pastDeadline() && isOutcomeIrrelevant(asked);
  }

  /** Returns whether this is an action whose reversal depends on its outcome. */
  boolean needsOutcome(PendingRequest asked) {
    return asked.isAction()
        && definition(asked.saga()).filter(it -> doubts(it).needsOutcome(asked.name())).isPresent();
  }

  /** Returns whether a further attempt could not change what its saga does. */
  boolean isOutcomeIrrelevant(PendingRequest asked) {
    return isCompensatedAnyway(asked) && !needsOutcome(asked);
  }

  Doubts doubts(Plan plan) {
    return new Doubts(plan, environment.defaultAttempts());
  }

  /** Returns whether the request goes to a function or a service of this node. */
  boolean isCall(Request request) {
    return environment.receiverOf(request) == Receiver.LOCAL_CALL;
  }

  /**
   * Returns whether this is an action before the pivot whose saga is compensated whatever the
   * reply: it was cancelled, is overdue, or a parallel step has failed.
   */
  boolean isCompensatedAnyway(PendingRequest asked) {
    Progress saga = asked.saga();
    return asked.isAction()
        && definition(saga)
            .filter(it -> it.place(asked.name()) < 0)
            .filter(
                it -> saga.turned() || saga.pastDeadline() || doubts(it).hasDecidingFailure(saga))
            .isPresent();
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
                    .map(definition -> continued(saga, now))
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

  List<Event> followed(Event event, Progress before, Instant now) {
    return followed(List.of(event), before, now);
  }

  /** Returns the events and their consequences. A parked saga only records them. */
  List<Event> followed(List<Event> decided, Progress before, Instant now) {
    var events = new ArrayList<>(decided);
    if (decided.getLast() instanceof Saga.StepDone end
        && Rounds.isEndedBy(end)
        && !before.turned()) {
      Predicate<String> isStrict =
          wait ->
              definition(before)
                  .filter(it -> it.hasReversal() && !it.mayDropSignal(wait))
                  .isPresent();
      events.addAll(0, Rounds.discardsBefore(before, end, isStrict));
      events.addAll(IdleRounds.after(before, end, now));
    }
    events.addAll(new Signals(this, now).afterComputedTime(before, decided.getLast()));
    Progress after = before;
    for (Event event : events) {
      after = after.apply(event);
    }
    // After an outage, other timers and replies can come before the timer of the deadline.
    if (after.status() == SagaStatus.RUNNING
        && !after.pastDeadline()
        && after.deadline().filter(it -> !now.isBefore(it)).isPresent()) {
      events.addAll(followed(new DeadlinePassed(after.id(), now), after, now));
    } else {
      events.addAll(planned(after, now));
    }
    return events;
  }

  private List<Event> continued(Progress saga, Instant now) {
    List<Event> late = new Signals(this, now).afterDeploy(saga);
    return late.isEmpty() ? planned(saga, now) : followed(late, saga, now);
  }

  private List<Event> planned(Progress saga, Instant now) {
    return definition(saga).map(it -> planner(it, now).from(saga)).orElse(List.of());
  }

  void useClient(String name) {
    client = name;
  }

  private Planner planner(Plan definition, Instant now) {
    return new Planner(doubts(definition), client, table.sequence(), this::isCall, sizes(), now);
  }

  Optional<Plan> definition(Progress saga) {
    return plans.find(saga);
  }

  /** Returns empty also if the saga's steps cannot be known from its definition. */
  Optional<Plan> definition(Saga.Standing evicted) {
    return definitions
        .find(evicted.definition(), evicted.version())
        .filter(it -> !LocalStep.changesSteps(it))
        .map(Plan::of);
  }

  /** Returns the steps with which a saga of this version starts. */
  Optional<List<String>> declaredSteps(Progress saga) {
    return definitions.find(saga.definition(), saga.version()).map(SagaDefinition::steps);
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
    String asked =
        progress.request().isPresent()
            ? progress.request().get().participant()
            : step.participant();
    return step.name().equals(progress.name())
        && (step.undo().isPresent() || !needsUndo)
        && (asked.equals(step.participant())
            || (step.hasReversal() && asked.equals(step.compensator()))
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
