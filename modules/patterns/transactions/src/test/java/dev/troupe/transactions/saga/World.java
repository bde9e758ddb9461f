package dev.troupe.transactions.saga;

import dev.troupe.core.idempotent.RequestKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * One state of the exhaustive check, while a move changes it: the real machine, the clock, and a
 * set of records for all that surrounds the machine. Those are the timers and messages on their
 * way, and what {@link WorldReceivers} and {@link WorldCallers} know.
 */
final class World {
  /** A world as a value. */
  record State(int image, Instant now, int faultsLeft, int timersStashed, List<Integer> records) {
    /** The default collides too often for lists of small numbers. */
    @Override
    public int hashCode() {
      int hash = Objects.hash(faultsLeft, timersStashed, now) + image * 0x85EBCA6B;
      for (int number : records) {
        hash = (hash + number) * 0x9E3779B1;
      }
      return hash;
    }

    State withFaultsOf(State other) {
      return new State(image, now, other.faultsLeft, timersStashed, records);
    }
  }

  /** What the worlds of one check share. */
  record Setup(CheckedFlow flow, MachineImages machine, Numbering<Record> records) {}

  enum Cost {
    /** It happens by itself, in no time. */
    NONE,
    /** It takes time, or a person who follows the manual. */
    TIME,
    /** It counts towards the bound, and no saga may depend on it. */
    FAULT
  }

  record Move(String name, Object subject, Cost cost, Consumer<World> change) {
    @Override
    public String toString() {
      return name + " " + subject;
    }
  }

  /** Receives the machine's replies to a command. Unlike a lambda, it is a value. */
  record Caller<R>(Object command) implements Consumer<R> {
    @Override
    public void accept(R reply) {
      throw new AssertionError("The machine has replied before its events were stored");
    }
  }

  /** An input on its way to the shard. */
  record Queued(Input input) {}

  private record Running(Timer timer, Instant due) {}

  /** No time has passed since the request was sent, or its latest timer started. */
  private record Recent(RequestKey request) {}

  private record Draining() {}

  /** The process that runs the shard, unless it has the number 0. */
  private record Incarnation(int number) {}

  final CheckedFlow flow;
  private final Setup setup;
  private final SortedSet<Integer> records;
  private int image;
  private Instant now;
  private int faultsLeft;
  private int timersStashed;

  World(Setup setup, State state) {
    this.setup = setup;
    this.flow = setup.flow();
    this.records = new TreeSet<>(state.records());
    this.image = state.image();
    this.now = state.now();
    this.faultsLeft = state.faultsLeft();
    this.timersStashed = state.timersStashed();
  }

  static State started(Setup setup, int faults) {
    var world = new World(setup, new State(0, ShardDriver.START, faults, 0, List.of()));
    var start =
        new Saga.Start(MachineImages.SAGA, setup.flow().definition().name(), Facts.NONE, null);
    world.handle(new Input.Open());
    world.handle(new Input.Start(start, Optional.empty(), new Caller<>(start)));
    return world.state();
  }

  /** Makes a move, and fails if it breaks a promise. */
  State after(Move move) {
    faultsLeft -= move.cost() == Cost.FAULT ? 1 : 0;
    move.change().accept(this);
    WorldLedger.audit(this);
    WorldCallers.audit(this);
    return state();
  }

  private State state() {
    return new State(image, now, faultsLeft, timersStashed, List.copyOf(records));
  }

  /** Returns everything that can happen next. */
  List<Move> moves() {
    var moves = new ArrayList<Move>();
    for (Queued it : all(Queued.class)) {
      moves.add(
          new Move(
              "the shard handles",
              it.input(),
              Cost.NONE,
              world -> world.remove(it).handle(it.input())));
    }
    addTimers(moves);
    if (has(new Draining())) {
      moves.add(
          new Move("the shard", "restarts on another node", Cost.TIME, it -> it.restart(false)));
    } else if (!saga().status().ended()) {
      moves.add(new Move("the shard", "is drained", Cost.FAULT, World::drain));
    }
    moves.add(new Move("the node", "crashes", Cost.FAULT, it -> it.restart(true)));
    WorldReceivers.addMoves(this, moves);
    WorldCallers.addMoves(this, moves);
    moves.removeIf(it -> it.cost() == Cost.FAULT && faultsLeft == 0);
    return moves;
  }

  /**
   * Timeouts and backoffs are short, and elapse in any order. Only waits and deadlines move the
   * clock.
   */
  private void addTimers(List<Move> moves) {
    for (Running it : all(Running.class)) {
      var elapsed = new Input.Elapsed(it.timer());
      if (!it.due().isAfter(now)) {
        boolean isHasty = WorldReceivers.isHasty(this, it.timer());
        moves.add(
            new Move(
                "elapses:",
                it.timer(),
                isHasty ? Cost.FAULT : Cost.TIME,
                world -> world.elapse(it).handle(elapsed)));
        moves.add(
            new Move(
                "elapses, and is stashed:",
                it.timer(),
                Cost.FAULT,
                world -> world.elapse(it).add(new Queued(elapsed)).timersStashed++));
      }
    }
    boolean isSleeping =
        saga().waiting().filter(it -> !it.name().equals(CheckedFlow.SIGNAL)).isPresent();
    Stream.of(
            saga().deadline(),
            flow.signalDue(),
            saga().inFlight().stream().findFirst().flatMap(StepProgress::waitsUntil))
        .flatMap(Optional::stream)
        .filter(it -> it.isAfter(now) && !saga().status().ended())
        .min(Instant::compareTo)
        .ifPresent(
            due ->
                moves.add(
                    new Move(
                        "the clock reaches",
                        due,
                        isSleeping ? Cost.TIME : Cost.FAULT,
                        it -> it.reach(due, isSleeping))));
  }

  /** Any time but the end of a sleep or of an optional wait may turn the saga back. */
  private void reach(Instant due, boolean isSleeping) {
    now = due;
    boolean isDeadline = saga().deadline().filter(due::equals).isPresent();
    if (isDeadline || (!isSleeping && flow.requiresSignal())) {
      add(new WorldLedger.Decided());
    }
  }

  private void drain() {
    WorldReceivers.forgetCrashes(this, any -> true);
    add(new Draining()).handle(new Input.Drain());
  }

  private World elapse(Running timer) {
    return remove(timer).remove(new Recent(timer.timer().subject()));
  }

  /** Lets the next request follow at once, as after a restart or an operator's command. */
  void allowResends() {
    all(Recent.class).forEach(this::remove);
  }

  private void restart(boolean isCrash) {
    all(Running.class).forEach(this::remove);
    all(Queued.class).forEach(this::remove);
    remove(new Draining()).allowResends();
    WorldReceivers.shardRestarted(this, isCrash);
    WorldCallers.shardRestarted(this);
    image = setup.machine().recovered(image);
    changeProcess();
    handle(new Input.Open());
  }

  /** Takes the lowest number that the saga has not stored, so that equal states are equal. */
  private void changeProcess() {
    all(Incarnation.class).forEach(this::remove);
    int number = 0;
    while (saga().toString().contains(WorldEnvironment.nameOf(number))) {
      number++;
    }
    if (number > 0) {
      add(new Incarnation(number));
    }
  }

  /** Does what the shard does with an input, and returns the events. */
  List<Saga.Event> handle(Input input) {
    int process = all(Incarnation.class).stream().mapToInt(Incarnation::number).sum();
    MachineImages.Result result = setup.machine().handle(image, input, now, timersStashed, process);
    image = result.image();
    result.actions().forEach(this::perform);
    for (Recent it : all(Recent.class)) {
      if (saga().awaitingReply().stream()
          .noneMatch(step -> step.request().orElseThrow().key().equals(it.request()))) {
        remove(it);
      }
    }
    WorldReceivers.forgetCrashes(
        this,
        request ->
            saga().inFlight().stream()
                .noneMatch(it -> it.request().orElseThrow().key().equals(request)));
    return result.events();
  }

  private void perform(Action action) {
    switch (action) {
      case Action.Send it -> {
        var recent = new Recent(it.invocation().request().key());
        require(!has(recent), "a request is repeated without time passing");
        require(!has(new Draining()), "a shard that is drained sends a request");
        WorldReceivers.send(add(recent), it);
      }
      case Action.Withdraw it -> WorldReceivers.withdraw(this, it.request());
      case Action.StartTimer(var timer, var delay) -> {
        boolean isLong = timer.kind() == Timer.Kind.WAIT || timer.kind() == Timer.Kind.DEADLINE;
        require(isLong || delay.isPositive(), "a timer repeats without time passing");
        add(new Running(timer, isLong ? now.plus(delay) : Instant.EPOCH));
        if (!isLong && timer.kind() != Timer.Kind.PERMIT) {
          add(new Recent(timer.subject()));
        }
      }
      case Action.CancelTimer(var timer) ->
          all(Running.class).stream().filter(it -> it.timer().equals(timer)).forEach(this::remove);
      case Action.Reply<?> it -> {
        Object command = ((Caller<?>) it.caller()).command();
        WorldReceivers.replied(this, command);
        WorldCallers.replied(this, command, it.reply());
      }
      case Action.Enqueue it -> add(new Queued(it.input()));
      case Action.Log it -> {}
      case Action.LogEqualSignal it -> {}
      case Action.Drained it -> {} // A drain can also time out, so the shard moves at any time.
    }
  }

  Progress saga() {
    return setup.machine().saga(image);
  }

  long deadLetters() {
    return setup.machine().deadLetters(image);
  }

  Remedies remedies() {
    return setup.machine().remedies(image, now);
  }

  Instant now() {
    return now;
  }

  World add(Record record) {
    records.add(setup.records().of(record));
    return this;
  }

  World remove(Record record) {
    records.remove(setup.records().of(record));
    return this;
  }

  boolean has(Record record) {
    return records.contains(setup.records().of(record));
  }

  <T extends Record> List<T> all(Class<T> type) {
    var found = new ArrayList<T>();
    for (int number : records) {
      if (type.isInstance(setup.records().get(number))) {
        found.add(type.cast(setup.records().get(number)));
      }
    }
    return found;
  }

  static void require(boolean holds, String violation) {
    if (!holds) {
      throw new AssertionError(violation);
    }
  }
}
