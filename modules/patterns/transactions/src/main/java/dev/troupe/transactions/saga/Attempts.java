package dev.troupe.transactions.saga;

import dev.troupe.core.extension.RetryPolicy;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.runner.OwnKey;
import dev.troupe.transactions.saga.Attempt.Phase;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.DoubleSupplier;

/**
 * Decides when a request is sent, sent again, and given up. It has one {@link Attempt} for each
 * request that the {@link Planner} has made, and that has no outcome yet.
 *
 * <p>A request is sent again, always under its key, in three cases:
 *
 * <ol>
 *   <li><b>Its attempt has failed</b>: the function threw, or a participant did not reply in time.
 *       The next attempt follows after a backoff; see {@link #failed}.
 *   <li><b>Its attempt has had no chance</b>: the receiver is moving, shutting down or not
 *       deployed, or a service on another node has not finished. The same attempt is resent after 2
 *       s or more; see {@link #resendLater}.
 *   <li><b>Its row is missing</b>: the shard has restarted or moved, or an operator has resumed a
 *       request that was given up. It is resent without a backoff; see {@link #attemptOf}.
 * </ol>
 *
 * <p>It is given up after the last attempt of its policy, or instead of a further attempt if its
 * saga is compensated whatever its outcome. That outcome is then unknown, unless it was never
 * called. The planner decides what follows. Too many {@link Crashes} during a call park its saga.
 */
final class Attempts {
  private static final Duration RESEND_DELAY = Duration.ofSeconds(2);

  /** Limits a shard to 100 resends a second, however many sagas wait for a deploy. */
  private static final Duration RESEND_SPACING = Duration.ofMillis(10);

  /** Spreads the calls after repeated crashes, so that they do not die with the one to blame. */
  private static final Duration CRASH_SPREAD = Duration.ofSeconds(30);

  private record LastReply(long sequence, Instant at) {}

  private final SagaState state;
  private final ShardEnvironment environment;
  private final AttemptRows rows;
  private final Crashes crashes;
  private final DoubleSupplier jitter;

  private final Map<String, LastReply> byParticipant = new TreeMap<>();

  Attempts(SagaState state, AttemptRows rows, DoubleSupplier jitter) {
    this.state = state;
    this.environment = state.environment();
    this.rows = rows;
    this.crashes = new Crashes(environment);
    this.jitter = jitter;
  }

  // Sending

  /**
   * Brings a saga's rows in line with its state. This is the only place from which requests are
   * sent.
   */
  void follow(RequestKey saga, boolean maySend, Output out) {
    List<RequestKey> awaited = state.table().awaited(saga);
    for (Attempt row : rows.of(saga)) {
      if (!awaited.contains(row.request())) {
        rows.remove(saga, row.request(), out);
        out.perform(new Action.Withdraw(row.request()));
      }
    }
    for (RequestKey request : awaited) {
      state
          .table()
          .asked(request)
          .filter(it -> it.step().status().inFlight() && state.definition(it.saga()).isPresent())
          .ifPresent(it -> follow(it, attemptOf(it, out), maySend, out));
    }
  }

  private void follow(PendingRequest pending, Attempt attempt, boolean maySend, Output out) {
    boolean isActive = pending.saga().isActive();
    // A call is needless if its saga is compensated anyway. Not so a resent one, which reveals what
    // its predecessor has done, nor a message, which can still be answered during its backoff.
    boolean isNeedless =
        isActive
            && !attempt.isResent()
            && state.isCompensatedAnyway(pending)
            && !(state.needsOutcome(pending) && mayHaveRun(pending, attempt))
            && state.isCall(pending.request());
    if (!isActive || (isNeedless && attempt.phase() == Phase.CALLED)) {
      out.perform(new Action.Withdraw(attempt.request()));
    }
    if (isNeedless && !attempt.isOpen()) {
      giveUp(pending, attempt, out);
    } else if (attempt.phase() == Phase.READY && isActive && maySend) {
      send(pending, attempt, out);
    } else if (attempt.phase() == Phase.READY) {
      rows.put(pending.id(), attempt, out);
      postpone(pending, attempt, out);
    }
  }

  /** Returns a request's row. Without one, any request but a new one may have been sent before. */
  private Attempt attemptOf(PendingRequest pending, Output out) {
    RequestKey key = pending.request().key();
    return rows.find(pending.id(), key)
        .orElseGet(
            () -> new Attempt(key, Phase.READY, !out.hasCreated(key) && !pending.isPostponed()));
  }

  private void send(PendingRequest pending, Attempt attempt, Output out) {
    Optional<Instant> end = pending.request().waitsUntil();
    if (end.isPresent()) {
      rows.put(
          pending.id(), attempt.in(Phase.WAITING), Duration.between(out.now(), end.get()), out);
      return;
    }
    if (pending.isPostponed()) {
      out.persist(List.of(pending.nextAttempt(out.now())));
    } else if (attempt.isResent()
        && state.isCall(pending.request())
        && !mayCallAgain(pending, attempt, out)) {
      return;
    }
    Receiver receiver = environment.receiverOf(pending.request());
    out.perform(
        new Action.Send(receiver, pending.invocation(state.stepOf(pending), attempt.isResent())));
    if (receiver == Receiver.LOCAL_CALL) {
      rows.put(pending.id(), attempt.in(Phase.CALLED), out);
    } else {
      awaitReply(pending, attempt, state.actionOf(pending).timeout(), out);
    }
  }

  private boolean mayCallAgain(PendingRequest pending, Attempt attempt, Output out) {
    if (crashes.hasTooMany(pending)) {
      out.persist(crashes.park(pending, out.now()));
      return false;
    } else if (crashes.count(pending) > 2 && rows.find(pending.id(), attempt.request()).isEmpty()) {
      long millis = 1 + (long) (jitter.getAsDouble() * CRASH_SPREAD.toMillis());
      rows.put(pending.id(), attempt.in(Phase.AWAITING_RESEND), Duration.ofMillis(millis), out);
      return false;
    }
    out.persist(crashes.beforeResend(pending, out.now()));
    return true;
  }

  /** Withdraws every request, and stores that the interruption which follows is no crash. */
  void drain(Output out) {
    for (Attempt row : rows.all().toList()) {
      out.perform(new Action.Withdraw(row.request()));
      state
          .table()
          .asked(row.request())
          .ifPresent(it -> out.persist(crashes.handOver(it, out.now())));
    }
  }

  /**
   * Stores that an action has not been called, as in a shutdown. Otherwise the next node could not
   * trust its refusal, and would park the saga at a pivot, or compensate a step without an effect.
   */
  private void postpone(PendingRequest pending, Attempt attempt, Output out) {
    boolean hasCompensation = pending.isAction() && state.stepOf(pending).undo().isPresent();
    if (!mayHaveRun(pending, attempt)
        && !pending.isPostponed()
        && (state.isPivot(pending) || hasCompensation)
        && environment.hasLevel5()) {
      out.persist(List.of(pending.postponed(out.now())));
    }
  }

  // Outcomes

  void handle(PendingRequest pending, CallOutcome reported, Output out) {
    CallOutcome outcome =
        pending.isAction()
            ? state.sizes().checked(pending.saga(), pending.name(), reported)
            : reported;
    Attempt attempt = attemptOf(pending, out);
    String reason = outcome.reason();
    switch (outcome.kind()) {
      case DONE -> end(pending, attempt, pending.done(outcome.result(), out.now()), out);
      case REFUSED -> end(pending, attempt, refusal(pending, attempt, outcome, out.now()), out);
      case EXPIRED -> end(pending, attempt, pending.expired(out.now()), out);
      case UNSTORABLE ->
          end(
              pending,
              attempt,
              pending.unstorable(reason, state.needsOutcome(pending), out.now()),
              out);
      case OPEN -> note(pending, new Setback(Setback.Kind.FAILED, reason));
      case FAILED ->
          setBack(pending, attempt.delivered(), new Setback(Setback.Kind.FAILED, reason), out);
      case UNREADABLE -> setBack(pending, attempt.delivered(), pending.unreadable(reason), out);
      case NOT_DEPLOYED ->
          setBack(
              pending, attempt.delivered(), new Setback(Setback.Kind.NOT_DEPLOYED, reason), out);
      case ACKNOWLEDGED ->
          setBack(pending, attempt.delivered(), new Setback(Setback.Kind.DRAINING, reason), out);
      case NOT_STARTED ->
          setBack(pending, attempt, new Setback(Setback.Kind.DRAINING, reason), out);
    }
  }

  private void end(PendingRequest pending, Attempt attempt, Saga.Event event, Output out) {
    rows.remove(pending.id(), attempt.request(), out);
    if (attempt.phase() != Phase.CALLED) {
      out.perform(new Action.Withdraw(attempt.request())); // A copy may still be buffered.
      byParticipant.put(
          pending.request().participant(), new LastReply(attempt.request().sequence(), out.now()));
    }
    out.persist(state.followed(event, pending.saga(), out.now()));
  }

  /**
   * A function that checks before it acts may refuse because of its own earlier attempt, such as a
   * debit that has lowered the balance. Such a refusal leaves the outcome unknown.
   */
  private Saga.Event refusal(
      PendingRequest pending, Attempt attempt, CallOutcome outcome, Instant now) {
    boolean isInDoubt =
        !outcome.isConclusive() && mayHaveRun(pending, attempt) && state.mayLeaveEffect(pending);
    return isInDoubt
        ? pending.refusedInDoubt(
            outcome.reason(), state.isPivot(pending) || state.needsOutcome(pending), now)
        : pending.refused(outcome.reason(), now);
  }

  /** Returns whether anything but the open attempt may have reached the receiver. */
  private static boolean mayHaveRun(PendingRequest pending, Attempt attempt) {
    return attempt.isResent()
        || attempt.phase() == Phase.BACKING_OFF
        || pending.step().attempts() > 1;
  }

  private void setBack(PendingRequest pending, Attempt attempt, Setback setback, Output out) {
    boolean isFailure = setback.kind() == Setback.Kind.FAILED;
    // Otherwise it concerns an attempt that has ended, and must not disturb the backoff.
    boolean isCurrent = attempt.isOpen() || attempt.phase() == Phase.AWAITING_RESEND;
    if (isCurrent || (isFailure && attempt.phase() == Phase.BACKING_OFF)) {
      note(pending, setback);
    }
    if (!isCurrent) {
      return;
    }
    if (isFailure && !environment.isShuttingDown()) {
      failed(pending, setback.reason(), out);
    } else if (setback.needsDeploy() && state.isOverdue(pending)) {
      giveUp(pending, attempt, out);
    } else {
      resendLater(pending, attempt, out);
    }
  }

  private void failed(PendingRequest pending, String reason, Output out) {
    RetryPolicy policy = state.actionOf(pending).policy();
    int attempts = pending.step().attempts();
    var next = new Attempt(pending.request().key(), Phase.BACKING_OFF, false);
    // A step that needs its outcome outlasts the deadline, which is the limit of unlimited
    // attempts.
    boolean isUnlimited = policy.maxAttempts() == Integer.MAX_VALUE;
    int limit =
        isUnlimited && pending.saga().pastDeadline()
            ? environment.defaultAttempts()
            : policy.maxAttempts();
    if (attempts < limit && !state.isOutcomeIrrelevant(pending)) {
      rows.put(pending.id(), next, policy.delay(attempts, jitter.getAsDouble()), out);
    } else {
      giveUp(pending, next, out);
    }
    if (OwnKey.isReuse(reason) && mayBeCalledAgain(pending)) {
      stopForReusedKey(pending, out);
    }
  }

  private boolean mayBeCalledAgain(PendingRequest pending) {
    return state.table().awaited(pending.id()).contains(pending.request().key())
        || state
            .table()
            .find(pending.id())
            .filter(it -> it.status() == SagaStatus.PARKED)
            .isPresent();
  }

  /** Resuming all sagas must skip this one, since each attempt would lose another request. */
  private static void stopForReusedKey(PendingRequest pending, Output out) {
    String reason =
        "'%s' has used one key for different jobs or sagas, and only the first exists. Give each its own key before you resume"
            .formatted(LocalStep.label(pending.request().what()));
    out.persist(List.of(new Saga.SagaParked(pending.id(), StopNotes.byTroupe(reason), out.now())));
  }

  private void resendLater(PendingRequest pending, Attempt attempt, Output out) {
    Duration spacing = RESEND_SPACING.multipliedBy(state.table().setbacks().deadLetters());
    rows.put(pending.id(), attempt.in(Phase.AWAITING_RESEND), RESEND_DELAY.plus(spacing), out);
    postpone(pending, attempt, out);
  }

  private void giveUp(PendingRequest pending, Attempt attempt, Output out) {
    Saga.Event event;
    if (!mayHaveRun(pending, attempt)) {
      event = pending.neverCalled(out.now());
    } else if (state.isOverdue(pending)) {
      event = pending.overdue(out.now());
    } else {
      event = pending.unanswered(state.table().setbacks().of(pending.id()), out.now());
    }
    out.persist(state.followed(event, pending.saga(), out.now()));
  }

  /** Sets what a query says about the saga. A parked one keeps the reason for that. */
  private void note(PendingRequest pending, Setback setback) {
    if (pending.saga().isActive()) {
      state.table().setbacks().add(pending.saga(), setback);
    }
  }

  // Timers

  void elapsed(PendingRequest pending, Output out) {
    Attempt attempt = attemptOf(pending, out);
    switch (attempt.phase()) {
      case SENT -> unanswered(pending, attempt, out);
      case AWAITING_RESEND -> rows.put(pending.id(), attempt.in(Phase.READY), out);
      case BACKING_OFF -> retry(pending, attempt, out);
      case WAITING -> out.persist(state.endOfWait(pending, out.now()));
      case READY, CALLED -> {} // These have no timer.
    }
  }

  private void retry(PendingRequest pending, Attempt attempt, Output out) {
    if (state.isOutcomeIrrelevant(pending)) {
      giveUp(pending, attempt, out);
    } else {
      out.persist(List.of(pending.nextAttempt(out.now())));
      rows.put(pending.id(), attempt.in(Phase.READY), out);
    }
  }

  /** A long timeout runs in parts, so that a request whose receiver has gone is resent promptly. */
  private void awaitReply(PendingRequest pending, Attempt attempt, Duration timeout, Output out) {
    boolean isWatched = environment.receiverOf(pending.request()) != Receiver.EXTERNAL_PARTICIPANT;
    Duration part = isWatched ? Timers.shorter(timeout, RESEND_DELAY) : timeout;
    rows.put(
        pending.id(),
        new Attempt(attempt.request(), Phase.SENT, attempt.isResent(), timeout.minus(part)),
        part,
        out);
  }

  private void unanswered(PendingRequest pending, Attempt attempt, Output out) {
    Optional<Setback> obstacle = environment.obstacleTo(pending.request());
    if (isQueued(pending, out.now())) {
      awaitReply(pending, attempt, state.actionOf(pending).timeout(), out);
    } else if (obstacle.isPresent()) {
      out.perform(new Action.Log(pending.saga(), obstacle.get()));
      setBack(pending, attempt.delivered(), obstacle.get(), out);
    } else if (attempt.timeLeft().isPositive()) {
      awaitReply(pending, attempt, attempt.timeLeft(), out);
    } else {
      var timeout = new Setback(Setback.Kind.FAILED, pending.request().describeTimeout());
      out.perform(new Action.Log(pending.saga(), timeout));
      // The failure of a function that outlasted its attempt says more than this timeout.
      var earlier =
          state.table().setbacks().of(pending.id()).filter(it -> it.kind() == Setback.Kind.FAILED);
      setBack(pending, attempt.delivered(), earlier.orElse(timeout), out);
    }
  }

  /**
   * Returns whether a participant is still answering earlier requests, so that a retry would only
   * lengthen its backlog. Those are finite, so a lost request still times out.
   */
  private boolean isQueued(PendingRequest pending, Instant now) {
    Step.Action action = state.actionOf(pending);
    LastReply last = byParticipant.get(pending.request().participant());
    return last != null
        && action.hasDefaultRetry()
        && environment.receiverOf(pending.request()) == Receiver.HOSTED_PARTICIPANT
        && last.sequence() < pending.request().key().sequence()
        && Duration.between(last.at(), now).abs().compareTo(action.timeout()) < 0;
  }
}
