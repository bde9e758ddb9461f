package dev.troupe.transactions.saga;

import static dev.troupe.transactions.saga.MachineImages.SAGA;
import static dev.troupe.transactions.saga.World.require;

import dev.troupe.transactions.saga.Intervention.Verdict;
import dev.troupe.transactions.saga.World.Cost;
import dev.troupe.transactions.saga.World.Move;
import java.util.List;
import java.util.Optional;

/** The clients and the operator of a {@link World}, who hold the saga to each of its replies. */
final class WorldCallers {
  private static final Facts VALUE = Facts.of(LocalStep.JSON, "50");

  /** This step has read a signal. */
  record Seen(String step) {}

  private record Unanswered(long signal) {}

  private record Answered(
      long signal, Verdict verdict, boolean isInTime, boolean isForSkippedWait) {}

  private record Cancelled() {}

  private record Stopped() {}

  private WorldCallers() {}

  static void addMoves(World now, List<Move> moves) {
    for (long id = 1; id <= now.flow.signals(); id++) {
      var signal =
          new Intervention.Signal(SAGA, CheckedFlow.SIGNAL, valueOf(now, id), id, 55_000, null);
      var unanswered = new Unanswered(id);
      boolean isResent = now.has(unanswered) || answerTo(now, id).isPresent();
      moves.add(
          new Move(
              isResent ? "is resent: signal" : "is sent: signal",
              id,
              isResent ? Cost.FAULT : Cost.TIME,
              it -> intervene(it.add(unanswered), signal)));
      if (!isResent) {
        break; // The signals are alike, so their order does not matter.
      }
    }
    if (!now.saga().status().ended()) {
      addCommands(now.remedies(), moves);
    }
  }

  /** A loop goes by the fingerprint. An id in its values would only multiply the states. */
  private static Facts valueOf(World world, long id) {
    return Rounds.isRepeated(world.saga().stepNames(), CheckedFlow.SIGNAL)
        ? VALUE
        : SignalIds.with(VALUE, "payment", id);
  }

  /**
   * A command has an effect exactly if it is offered. Abandoning is no exit, because it repairs
   * nothing.
   */
  private static void addCommands(Remedies offered, List<Move> moves) {
    moves.add(
        new Move(
            "a client",
            "cancels",
            Cost.FAULT,
            it ->
                asOffered(
                    offered.cancel(), intervene(it, new Intervention.Cancel(SAGA, "", null)))));
    moves.add(new Move("an operator", "stops", Cost.FAULT, it -> stop(it, offered)));
    var abandon = new Saga.Abandon(SAGA, "", "", null);
    moves.add(
        new Move(
            "an operator",
            "abandons",
            Cost.FAULT,
            it ->
                asOffered(
                    offered.abandon(),
                    it.handle(new Input.Abandon(abandon, new World.Caller<>(abandon))))));
    if (offered.abandon()) {
      moves.add(
          new Move(
              "an operator",
              "resumes",
              offered.resume() ? Cost.TIME : Cost.FAULT,
              it -> resume(it, offered)));
    }
    offered
        .done()
        .forEach(
            step ->
                moves.add(
                    new Move(
                        "is settled as done:", step, Cost.TIME, it -> settle(it, step, true))));
    offered
        .undone()
        .forEach(
            step ->
                moves.add(
                    new Move(
                        "is settled as undone:", step, Cost.TIME, it -> settle(it, step, false))));
  }

  private static void stop(World world, Remedies offered) {
    asOffered(offered.stop(), intervene(world, new Intervention.Stop(SAGA, "", "", null)));
    world.add(new Stopped());
  }

  private static void resume(World world, Remedies offered) {
    var resume = new Saga.Resume(SAGA, "", null);
    world.remove(new Stopped()).allowResends();
    WorldReceivers.forgetCrashes(world, any -> true);
    var events = world.handle(new Input.Resume(resume, new World.Caller<>(resume)));
    require(
        !offered.resume()
            || world.saga().status() != SagaStatus.PARKED
            || events.stream().anyMatch(Saga.StepEvent.class::isInstance),
        "resuming is offered, but does not work");
  }

  private static void settle(World world, String step, boolean isDone) {
    WorldReceivers.repairByHand(world, step, isDone);
    asOffered(
        true,
        intervene(
            world,
            new Intervention.Settle(SAGA, step, isDone, WorldReceivers.RESULT, "", "", null)));
  }

  private static List<Saga.Event> intervene(World world, Intervention command) {
    return world.handle(new Input.Intervene(command, new World.Caller<>(command)));
  }

  private static void asOffered(boolean isOffered, List<Saga.Event> events) {
    require(isOffered != events.isEmpty(), "a command does not work as offered");
  }

  static void replied(World world, Object command, Object reply) {
    if (!(reply instanceof Intervention.Reply(var verdict))) {
      return;
    }
    if (command instanceof Intervention.Cancel && verdict == Verdict.ACCEPTED) {
      world.add(new Cancelled()).add(new WorldLedger.Decided());
    } else if (command instanceof Intervention.Signal signal) {
      long id = signal.fingerprint();
      Optional<Answered> earlier = answerTo(world.remove(new Unanswered(id)), id);
      earlier.ifPresent(
          it ->
              require(
                  it.verdict() == verdict || !it.isInTime(), "a resent signal gets another reply"));
      if (earlier.isEmpty() && verdict != Verdict.TOO_EARLY) {
        world.add(
            new Answered(
                id,
                verdict,
                world.flow.signalDue().map(world.now()::isBefore).orElse(true),
                CheckedFlow.isWaitSkipped(world.saga())));
      }
    }
  }

  private static Optional<Answered> answerTo(World world, long signal) {
    return world.all(Answered.class).stream().filter(it -> it.signal() == signal).findAny();
  }

  /** The callers of the signals that the shard held send them again. */
  static void shardRestarted(World world) {
    world.all(Unanswered.class).forEach(world::remove);
  }

  static void audit(World world) {
    Progress saga = world.saga();
    require(
        !saga.isActive() || !world.has(new Stopped()),
        "a saga that was stopped continues by itself");
    require(
        !saga.status().ended() || world.all(Unanswered.class).isEmpty(), "a signal gets no reply");
    require(
        saga.status() != SagaStatus.COMPLETED || !world.has(new Cancelled()),
        "a saga that was cancelled has completed");
    auditPayments(world);
  }

  /** Each accepted signal is a payment, which must be booked, refunded, or a dead letter. */
  private static void auditPayments(World world) {
    SagaStatus status = world.saga().status();
    var accepted =
        world.all(Answered.class).stream().filter(it -> it.verdict() == Verdict.ACCEPTED).toList();
    List<Seen> seen = world.all(Seen.class);
    require(
        seen.size()
            <= accepted.stream().filter(it -> it.isInTime() && !it.isForSkippedWait()).count(),
        "a signal counts twice, or although it was late or its wait was skipped");

    // If the wait has no reversal, the compensation of the step that books a payment refunds it.
    long booked =
        seen.stream()
            .filter(
                it ->
                    !world.flow.isReversed(CheckedFlow.SIGNAL)
                        || WorldLedger.balance(world, it.step()) == 1)
            .count();
    long handled = booked - WorldLedger.balance(world, CheckedFlow.SIGNAL);
    if (status == SagaStatus.COMPLETED || status == SagaStatus.COMPENSATED) {
      require(handled <= accepted.size(), "a payment is both booked and refunded");
      // One more dead letter says that no undo has reached the first round.
      boolean hasEarlierRound =
          status == SagaStatus.COMPENSATED
              && world.has(new Seen(CheckedFlow.BOOK))
              && world.saga().findStep(CheckedFlow.BOOK).isEmpty();
      long deadLetters = world.deadLetters() - (hasEarlierRound ? 1 : 0);
      require(handled + deadLetters >= accepted.size(), "an accepted payment has vanished");
      // A saga cannot know what a cancellation by key, or an operator, has done with a payment.
      long known =
          status == SagaStatus.COMPLETED || world.flow.isReversed(CheckedFlow.SIGNAL) ? handled : 0;
      require(known + deadLetters <= accepted.size(), "a dead letter repeats a payment");
    }
  }
}
