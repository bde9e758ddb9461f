package dev.troupe.transactions.saga;

import static dev.troupe.transactions.saga.World.require;

import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.transactions.saga.CallOutcome.Kind;
import dev.troupe.transactions.saga.World.Cost;
import dev.troupe.transactions.saga.World.Move;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The receivers of a {@link World}, which post to its {@link WorldLedger}. A function or service
 * checks before it acts, and so may refuse a step that it has performed.
 */
final class WorldReceivers {
  static final Facts RESULT = Facts.of(LocalStep.JSON, "1");

  /** A request, with the key by which the provider deduplicates it. */
  private record Work(
      RequestKey request,
      Receiver receiver,
      String step,
      String what,
      boolean undoes,
      String key,
      boolean hasSignal) {
    @Override
    public String toString() {
      return "%s%s (%s)".formatted(undoes ? "undo " : "", step, request);
    }
  }

  private record Message(Work work, boolean isFirst) {}

  private record Call(Work work, boolean isFirst) {}

  /** A call that has counted as failed, and may yet succeed. */
  private record Abandoned(Work work) {}

  /** The current shard gets the outcome of this call. */
  private record Listening(RequestKey request) {}

  private record Withdrawn(RequestKey request) {}

  /** An outcome that a tracker keeps until it is confirmed, or a participant permanently. */
  private record Kept(Work work, CallOutcome outcome) {}

  /** The latest attempt of a request on this node. */
  private record Attempted(RequestKey request, int attempt) {}

  /** A crash has ended a call of that attempt for the nth time. */
  private record Killed(RequestKey request, int nth) {}

  private WorldReceivers() {}

  static void send(World world, Action.Send send) {
    StepCalls.Invocation it = send.invocation();
    RequestKey request = it.request().key();
    String key =
        send.receiver() == Receiver.EXTERNAL_PARTICIPANT ? request.toString() : it.idempotencyKey();
    var work =
        new Work(
            request,
            send.receiver(),
            it.step().name(),
            it.request().what(),
            it.isCompensation(),
            key,
            readsSignal(it.saga(), it.step().name()));
    require(it.attempt() <= world.flow.attemptsOf(it), "a step has too many attempts");
    if (it.attempt() == WorldEnvironment.ATTEMPTS && world.flow.givesUpAfterItsAttempts(it)) {
      world.add(new WorldLedger.Decided());
    }
    if (send.receiver() == Receiver.LOCAL_CALL) {
      countCrashes(world, request, it.attempt());
      receive(world, work, it.isFirst());
    } else {
      world.add(new Message(work, it.isFirst() && send.receiver() == Receiver.REMOTE_SERVICE));
    }
  }

  private static void countCrashes(World world, RequestKey request, int attempt) {
    if (!world.has(new Attempted(request, attempt))) {
      forgetCrashes(world, request::equals);
    }
    require(
        !world.has(new Killed(request, WorldEnvironment.MAX_CRASHES)),
        "a step is called again although it has crashed its node too often");
    world.add(new Attempted(request, attempt));
  }

  /** Only the crashes in a row count. */
  static void forgetCrashes(World world, Predicate<RequestKey> requests) {
    world.all(Attempted.class).stream()
        .filter(it -> requests.test(it.request()))
        .forEach(world::remove);
    world.all(Killed.class).stream()
        .filter(it -> requests.test(it.request()))
        .forEach(world::remove);
  }

  private static boolean readsSignal(Progress saga, String step) {
    return step.startsWith(CheckedFlow.BOOK)
        && !CheckedFlow.isWaitSkipped(saga)
        && saga.step(CheckedFlow.SIGNAL).results().has(LocalStep.JSON);
  }

  /** Repeats a kept outcome, adopts an open call, or else starts one. */
  private static void receive(World world, Work work, boolean isFirst) {
    world.add(new Listening(work.request()));
    var kept = world.all(Kept.class).stream().filter(it -> it.work().equals(work)).findFirst();
    if (kept.isPresent()) {
      report(world, work, kept.get().outcome());
    } else if (!world.has(new Call(work, !isFirst))) {
      world.add(new Call(work, isFirst));
    }
  }

  static void withdraw(World world, RequestKey request) {
    if (world.all(Call.class).stream()
        .anyMatch(
            it ->
                it.work().request().equals(request)
                    && it.work().receiver() == Receiver.LOCAL_CALL)) {
      world.add(new Withdrawn(request));
    }
  }

  static void addMoves(World now, List<Move> moves) {
    for (Message it : now.all(Message.class)) {
      // Pekko keeps the order of the messages between two actors.
      if (it.isFirst() || !now.has(new Message(it.work(), true))) {
        moves.add(
            new Move("arrives:", it.work(), Cost.NONE, world -> arrive(world.remove(it), it)));
      }
      moves.add(new Move("is lost:", it.work(), Cost.FAULT, world -> world.remove(it)));
    }
    for (World.Queued it : now.all(World.Queued.class)) {
      if (sourceOf(it).filter(work -> work.receiver() != Receiver.LOCAL_CALL).isPresent()) {
        moves.add(new Move("is lost:", it.input(), Cost.FAULT, world -> world.remove(it)));
      }
    }
    now.all(Call.class).forEach(it -> addEnds(now, it, moves));
    for (Abandoned it : now.all(Abandoned.class)) {
      moves.add(
          new Move(
              "ends late:",
              it.work(),
              Cost.NONE,
              world -> {
                CallOutcome outcome = perform(world.remove(it), it.work());
                if (outcome.isSuccess()) {
                  world.add(new Kept(it.work(), outcome));
                }
              }));
    }
    for (Kept it : now.all(Kept.class)) {
      if (it.outcome().isSuccess()
          && it.work().receiver() != Receiver.EXTERNAL_PARTICIPANT
          && !isInTransit(now, it.work().request())) {
        moves.add(
            new Move(
                "is sent as a late success:", it.work(), Cost.TIME, world -> sendLate(world, it)));
      }
    }
  }

  private static void arrive(World world, Message message) {
    if (message.work().receiver() == Receiver.REMOTE_SERVICE) {
      queue(world, message.work(), CallOutcome.of(Kind.ACKNOWLEDGED, ""));
    }
    receive(world, message.work(), message.isFirst());
  }

  private static void addEnds(World now, Call call, List<Move> moves) {
    Work work = call.work();
    var failed = CallOutcome.of(Kind.FAILED, "failed");
    moves.add(new Move("is performed:", work, Cost.NONE, it -> end(it, call, perform(it, work))));
    if (now.has(new Withdrawn(work.request()))) {
      moves.add(
          new Move(
              "had not started:",
              work,
              Cost.NONE,
              it -> end(it, call, CallOutcome.of(Kind.NOT_STARTED, ""))));
    }
    if (CheckedFlow.computed(work.step()).isPresent()) {
      return;
    }
    moves.add(
        new Move(
            "is refused:",
            work,
            Cost.FAULT,
            it -> end(decided(it, work), call, CallOutcome.of(Kind.REFUSED, "no"))));
    if (now.flow.isReversed(work.step())
        && !work.undoes()
        && !call.isFirst()
        && !WorldLedger.hasPosted(now, work.step())) {
      var conclusive = CallOutcome.of(Kind.REFUSED, "no").asConclusive();
      moves.add(
          new Move(
              "is refused conclusively:",
              work,
              Cost.FAULT,
              it -> {
                WorldLedger.block(it, work.step());
                end(decided(it, work), call, conclusive);
              }));
    }
    moves.add(new Move("fails:", work, Cost.FAULT, it -> end(it, call, failed)));
    if (work.receiver() != Receiver.EXTERNAL_PARTICIPANT) {
      moves.add(
          new Move(
              "is performed, but the provider's reply is lost:",
              work,
              Cost.FAULT,
              it -> {
                perform(it, work);
                end(it, call, failed);
              }));
      moves.add(
          new Move(
              "is abandoned:",
              work,
              Cost.FAULT,
              it -> end(it.add(new Abandoned(work)), call, failed)));
    }
    if (work.receiver() == Receiver.LOCAL_CALL
        && !work.undoes()
        && !WorldLedger.isBlocked(now, work.step())) {
      moves.add(
          new Move(
              "has a result that cannot be stored:",
              work,
              Cost.FAULT,
              it -> {
                perform(it, work);
                end(it, call, CallOutcome.of(Kind.UNSTORABLE, "unstorable"));
              }));
    }
  }

  private static World decided(World world, Work refused) {
    return refused.undoes() ? world : world.add(new WorldLedger.Decided());
  }

  private static CallOutcome perform(World world, Work work) {
    Optional<Facts> computed = CheckedFlow.computed(work.step());
    if (computed.isPresent()) {
      return CallOutcome.done(computed.get());
    } else if (work.undoes() && world.flow.isReversed(work.step())) {
      WorldLedger.reverse(world, work.step(), work.key());
      return CallOutcome.done(Facts.NONE);
    } else if (work.undoes()) {
      WorldLedger.cancel(world, work.step());
      return CallOutcome.done(Facts.NONE);
    } else if (WorldLedger.isBlocked(world, work.step())) {
      return CallOutcome.of(Kind.REFUSED, "blocked");
    }
    WorldLedger.post(world, work.step(), work.key());
    if (work.hasSignal()) {
      world.add(new WorldCallers.Seen(work.step()));
    }
    return CallOutcome.done(work.receiver() == Receiver.REMOTE_SERVICE ? Facts.NONE : RESULT);
  }

  static void repairByHand(World world, String step, boolean isDone) {
    WorldLedger.repair(world, step, isDone);
    if (isDone && readsSignal(world.saga(), step)) {
      world.add(new WorldCallers.Seen(step));
    }
  }

  private static void end(World world, Call call, CallOutcome outcome) {
    Work work = call.work();
    boolean isConclusive =
        outcome.kind() == Kind.REFUSED
            && (call.isFirst() || work.receiver() == Receiver.EXTERNAL_PARTICIPANT);
    CallOutcome reported = isConclusive ? outcome.asConclusive() : outcome;
    world.remove(call).remove(new Withdrawn(work.request()));
    if (reported.settlesRequest()) {
      world.add(new Kept(work, reported));
    }
    report(world, work, reported);
  }

  private static void report(World world, Work work, CallOutcome outcome) {
    if (world.has(new Listening(work.request()))) {
      queue(world.remove(new Listening(work.request())), work, outcome);
    }
  }

  private static void queue(World world, Work work, CallOutcome outcome) {
    world.add(
        new World.Queued(new Input.Outcome(work.request(), outcome, new World.Caller<>(work))));
  }

  private static Optional<Work> sourceOf(World.Queued queued) {
    return queued.input() instanceof Input.Outcome it
        ? Optional.of((Work) ((World.Caller<?>) it.confirm()).command())
        : Optional.empty();
  }

  private static void sendLate(World world, Kept kept) {
    Work work = kept.work();
    var success =
        new LateSuccess(
            MachineImages.SAGA,
            ShardDriver.START.toEpochMilli(),
            work.request(),
            work.step(),
            work.what(),
            kept.outcome(),
            Facts.NONE,
            List.of());
    world.handle(
        new Input.Intervene(
            new Intervention.RecordSuccess(MachineImages.SAGA, success, null),
            new World.Caller<>(work)));
  }

  /**
   * A tracker drops an outcome that the shard has confirmed, once it has answered the duplicates in
   * flight.
   */
  static void replied(World world, Object command) {
    if (command instanceof Work work && work.receiver() != Receiver.EXTERNAL_PARTICIPANT) {
      world.remove(new Message(work, true)).remove(new Message(work, false));
      world.all(Kept.class).stream().filter(it -> it.work().equals(work)).forEach(world::remove);
    }
  }

  /**
   * Returns whether a timer would overtake a message, or a timeout its receiver. That counts as a
   * fault.
   */
  static boolean isHasty(World world, Timer timer) {
    return isInTransit(world, timer.subject())
        || (timer.kind() == Timer.Kind.REPLY && world.has(new Listening(timer.subject())));
  }

  private static boolean isInTransit(World world, RequestKey request) {
    return Stream.concat(
            world.all(Message.class).stream().map(Message::work),
            world.all(World.Queued.class).stream().flatMap(it -> sourceOf(it).stream()))
        .anyMatch(it -> it.request().equals(request));
  }

  /** A node's calls outlast a move of its shard, but not a crash. */
  static void shardRestarted(World world, boolean isCrash) {
    world.all(Listening.class).forEach(world::remove);
    world.all(Withdrawn.class).forEach(world::remove);
    if (isCrash) {
      for (Call it : world.all(Call.class)) {
        RequestKey request = it.work().request();
        if (world.all(Attempted.class).stream().anyMatch(one -> one.request().equals(request))) {
          world.add(new Killed(request, world.has(new Killed(request, 1)) ? 2 : 1));
        }
      }
      world.all(Call.class).stream()
          .filter(it -> it.work().receiver() == Receiver.LOCAL_CALL)
          .forEach(world::remove);
      world.all(Kept.class).stream()
          .filter(it -> it.work().receiver() == Receiver.LOCAL_CALL)
          .forEach(world::remove);
    }
  }
}
