package dev.troupe.workload;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.Verdict;
import dev.troupe.checkers.history.HistoryRecorder;
import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.trace.TraceEvent;
import dev.troupe.harness.world.FailureText;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Runs the clients, the audit and the expectations of a workload. Not thread-safe.
 *
 * <p>An audit that finds nothing may have come too early, and it only reads. So a pass has to be
 * confirmed: background work must finish, each operation must succeed again, and a second audit
 * must pass. The first audit precedes those calls, because they might overwrite what is wrong. When
 * a run ends, the {@link Repeats} follow.
 */
@API(status = API.Status.INTERNAL)
public final class Driver {
  /** The name of the check that the application serves again after the faults. */
  public static final String RECOVERS = "application-recovers";

  private static final Duration POLL = Duration.ofMillis(20);
  private static final Duration AUDIT_AGAIN_AFTER = Duration.ofSeconds(1);
  private static final Duration MIN_INTERVAL = Duration.ofMillis(100);
  private static final int MAX_DEFECTS = 10;
  private static final String STILL_WAITING =
      "the audit is still waiting for %s. If that needs longer, raise the script's settle";

  private final Plan<?> plan;
  private final Transport transport;
  private final HistoryRecorder history;
  private final long seed;

  private final Duration ownInterval;

  /** Between two confirming turns. The application may sustain only the workload's own rate. */
  private final Duration interval;

  private final List<Session> clients;
  private final List<Session> busy = new ArrayList<>();
  private final List<Call<?, ?>> calls = new ArrayList<>();
  private final List<TraceEvent> events = new ArrayList<>();
  private final SequencedSet<String> defects = new LinkedHashSet<>();
  private Consumer<Call<?, ?>> listener = call -> {};
  private Optional<Audit> audit = Optional.empty();

  /** Those of the latest complete audit. */
  private Optional<List<CheckResult>> verdicts = Optional.empty();

  private Optional<Recovery> recovery = Optional.empty();
  private Optional<Repeats> repeats = Optional.empty();

  /** Whether {@link #verdicts} are a pass that the second audit has not replaced yet. */
  private boolean isUnconfirmed;

  private boolean isSettled;
  private boolean isLastAudit;
  private boolean isRepeating;
  private int lastTurn;
  private Instant settlingBegan = Instant.EPOCH;

  /** The time to settle counts from here. */
  private Instant settlingRestarted = Instant.EPOCH;

  /**
   * @param clients how many turns can be in progress at once
   * @param ownInterval the time between two turns at the workload's own rate
   */
  public Driver(
      Definition<?> workload,
      Transport transport,
      HistoryRecorder history,
      int clients,
      Duration ownInterval,
      long seed) {
    this.plan = workload.plan;
    this.transport = transport;
    this.history = history;
    this.seed = seed;
    this.ownInterval = ownInterval;
    this.interval = Collections.max(List.of(ownInterval, MIN_INTERVAL));
    this.clients =
        IntStream.range(0, clients)
            .mapToObj(i -> new Session(transport, history, this::ended))
            .toList();
  }

  /** Passes each call of a client to the listener when it ends. */
  public void onCall(Consumer<Call<?, ?>> other) {
    listener = other;
  }

  public void observe(TraceEvent event) {
    events.add(event);
  }

  /** Records an exception of the user's code, which fails the run. */
  public void addDefect(String description) {
    if (defects.size() < MAX_DEFECTS) {
      defects.add(description);
    }
  }

  /** Begins the next turn, unless all clients are busy. */
  public void turn() {
    turn(lastTurn + 1);
  }

  /** Begins a turn, unless all clients are busy. Its choices do not depend on other turns. */
  public void turn(int number) {
    lastTurn = number;
    Optional<Session> free =
        IntStream.range(0, clients.size())
            .mapToObj(i -> clients.get((number + i) % clients.size()))
            .filter(it -> !busy.contains(it))
            .findFirst();
    if (free.isEmpty()) {
      return;
    }
    Session session = free.get();
    var random = new SplittableRandom(seed * 1_000_003 + number);
    var nodes = new ArrayList<>(transport.nodes());
    Collections.shuffle(nodes, random);
    session.use(nodes);
    session.beginTurn(number);
    busy.add(session);
    recovery.ifPresent(this::furtherTurnBegan);
    var turn = plan.turns.get(random.nextInt(plan.turns.size()));
    var _ =
        Callbacks.stage(() -> turn.apply(new Client(number, random, session)).thenRun(() -> {}))
            .whenComplete((done, failure) -> turnEnded(session, failure));
  }

  private void furtherTurnBegan(Recovery operations) {
    operations.turnBegan();
    if (operations.isProgressing()) {
      settlingRestarted = transport.now();
    }
  }

  private void turnEnded(Session session, @Nullable Throwable failure) {
    busy.remove(session);
    if (failure != null && !(Callbacks.cause(failure) instanceof Session.CallFailedException)) {
      addDefect("a client threw " + Defects.describe(failure));
    }
  }

  private void ended(Call<?, ?> call) {
    calls.add(call);
    recovery.ifPresent(it -> it.ended(call));
    findDefect(call);
    listener.accept(call);
  }

  private void findDefect(Call<?, ?> call) {
    if (call.reply.kind() == Reply.Kind.DEFECT) {
      addDefect(
          "the operation '%s' failed: %s. If that is a refusal, return it as the result. If faults may cause it, use plan.allowFailure"
              .formatted(call.operation, call.reply.value()));
    }
  }

  /** Runs the audit without recording it. {@link #isSettled} says when it has succeeded. */
  public void warmUp() {
    isSettled = false;
    audit(HistoryRecorder.inMemory(() -> 0), () -> isSettled = true);
  }

  /** Waits for the turns in progress, and audits until these expectations can be decided. */
  public void settle(List<String> expected) {
    isSettled = false;
    verdicts = Optional.empty();
    audit = Optional.empty();
    recovery = Optional.empty();
    isUnconfirmed = false;
    settlingBegan = transport.now();
    settlingRestarted = settlingBegan;
    awaitClients(expected);
  }

  /** Settles for the last time, so that requests may be repeated. No turn or audit may follow. */
  public void finish(List<String> expected) {
    isLastAudit = true;
    settle(expected);
  }

  private void awaitClients(List<String> expected) {
    if (isSettled) {
      return;
    }
    if (busy.isEmpty()) {
      audit(history, () -> evaluate(expected));
    } else {
      transport.after(POLL, () -> awaitClients(expected));
    }
  }

  private void audit(HistoryRecorder recorder, Runnable then) {
    try {
      audit = Optional.of(new Audit(plan, run(List.of()), transport, this::findDefect));
    } catch (RuntimeException | AssertionError e) {
      addDefect(
          "choosing the audit's arguments after %d calls threw %s"
              .formatted(calls.size(), Defects.describe(e)));
      return;
    }
    audit.orElseThrow().start(recorder, then);
  }

  private void evaluate(List<String> expected) {
    Run run = run(audit.orElseThrow().results());
    var chosen = plan.expectations.values().stream().filter(it -> expected.contains(it.name()));
    var results = new ArrayList<CheckResult>();
    boolean mayChange = false;
    boolean isFinallyBroken = false;
    for (Plan.Expectation expectation : chosen.toList()) {
      CheckResult result = run.evaluate(expectation);
      results.add(result);
      if (result.verdict() == Verdict.BROKEN) {
        mayChange |= expectation.isEventual();
        isFinallyBroken |= !expectation.isEventual();
      }
    }
    verdicts = Optional.of(results);
    if (mayChange && isFinallyBroken) {
      verdicts = Optional.of(results.stream().map(this::undecidedIfEventual).toList());
    }
    isUnconfirmed = recovery.isEmpty() && isPass(results);
    if (isUnconfirmed) {
      settlingRestarted = transport.now();
      transport.awaitBackgroundWork(() -> confirm(newRecovery(), expected));
    } else if (mayChange && !isFinallyBroken) {
      transport.after(AUDIT_AGAIN_AFTER, () -> awaitClients(expected));
    } else if (isLastAudit && isPass(results)) {
      repeatFailedRequests();
    } else {
      isSettled = true;
    }
  }

  /** Ends any further turns, and settles by sending the {@link Repeats}. No audit may follow. */
  void repeatFailedRequests() {
    isSettled = false;
    isRepeating = true;
    isUnconfirmed = true;
    repeatAfterTurns();
  }

  /** A turn in progress must not see a request take effect twice. */
  private void repeatAfterTurns() {
    if (busy.isEmpty()) {
      isUnconfirmed = false;
      repeats = Optional.of(new Repeats(calls, transport, ownInterval));
      repeatsProgressed();
      repeats.orElseThrow().start(this::repeatsProgressed);
    } else if (!isSettled) {
      transport.after(POLL, this::repeatAfterTurns);
    }
  }

  private void repeatsProgressed() {
    settlingRestarted = transport.now();
    isSettled |= repeats.orElseThrow().isComplete();
  }

  private Recovery newRecovery() {
    return new Recovery(calls, transport.nodes(), entities(), interval);
  }

  /**
   * Returns the ids that the audit reads even without any call, unlike those that turns make up.
   */
  private Set<String> entities() {
    var noCalls =
        new Run(plan, transport.nodes(), List.of(), List.of(), List.of(), history::history);
    try {
      return new Audit(plan, noCalls, transport, _ -> {}).ids();
    } catch (RuntimeException | AssertionError needsCalls) {
      return Set.of(); // Only a ClusterCheck gets here, because it has no audit before the calls.
    }
  }

  private boolean isPass(List<CheckResult> results) {
    return !results.isEmpty()
        && results.stream().allMatch(it -> requireSuccess(it).verdict() == Verdict.HOLDS);
  }

  /** Takes turns until each operation has succeeded again, and then audits again. */
  private void confirm(Recovery operations, List<String> expected) {
    if (isSettled || isRepeating) {
      return;
    }
    recovery = Optional.of(operations);
    if (operations.needsTurn()) {
      turn();
    } else if (busy.isEmpty()) {
      settlingRestarted = transport.now();
      transport.awaitBackgroundWork(() -> awaitClients(expected));
      return;
    }
    transport.after(interval, () -> confirm(operations, expected));
  }

  private CheckResult undecidedIfEventual(CheckResult result) {
    boolean isEventual =
        plan.expectations.values().stream()
            .anyMatch(it -> it.isEventual() && it.name().equals(result.name()));
    return isEventual && result.verdict() == Verdict.BROKEN
        ? CheckResult.unknown(result.name(), "not awaited, because another expectation is broken")
        : result;
  }

  private Run run(List<Call<?, ?>> audited) {
    return new Run(plan, transport.nodes(), calls, audited, events, history::history);
  }

  /** Returns whether there is nothing more to wait for. An exception decides the run at once. */
  public boolean isSettled() {
    return isSettled || !defects.isEmpty();
  }

  /** Returns by how much the confirmation has extended the time to settle so far. */
  public Duration extraTime() {
    return Duration.between(settlingBegan, settlingRestarted);
  }

  /** Returns whether the further turns have begun, and have not confirmed the pass. */
  boolean isNotRecovered() {
    return recovery.filter(Recovery::needsTurn).isPresent();
  }

  /** Returns when one of the latest further turns last failed, without a successful retry. */
  Optional<Instant> lastFailureOfFurtherTurns() {
    return recovery.flatMap(Recovery::lastFailure);
  }

  /** Stops waiting. */
  public void giveUp() {
    isSettled = true;
    audit.ifPresent(Audit::cancel);
    repeats.ifPresent(Repeats::cancel);
  }

  /** Says what the audit is waiting for. */
  public String waitingFor() {
    String unfinished =
        audit.isPresent() && busy.isEmpty()
            ? "the audit has not finished its reads"
            : "the stage of a client's turn has not completed";
    return failingCall()
        .or(() -> transport.backgroundWork().map(STILL_WAITING::formatted))
        .orElse(unfinished);
  }

  /** Describes the last attempt of a read or call that is retried until it succeeds. */
  private Optional<String> failingCall() {
    return audit
        .flatMap(Audit::failingRead)
        .map(read -> "the audit's read " + read)
        .or(
            () ->
                busy.stream()
                    .flatMap(it -> it.retried().stream())
                    .findFirst()
                    .map("the retried call "::concat));
  }

  /** Returns the clients' calls that have ended. */
  public List<Call<?, ?>> calls() {
    return Collections.unmodifiableList(calls);
  }

  /** Returns a verdict on each of these expectations, after any exception or failed audit. */
  public List<CheckResult> verdicts(List<String> expected) {
    var all = new ArrayList<CheckResult>();
    if (!defects.isEmpty()) {
      all.add(CheckResult.broken(FailureText.CHECK, defects.getFirst(), List.copyOf(defects)));
    } else if (verdicts.isEmpty() || isUnconfirmed) {
      all.add(incomplete());
    } else {
      repeats
          .flatMap(Repeats::shortfall)
          .ifPresent(it -> all.add(CheckResult.unknown(RECOVERS, it)));
    }
    verdicts.ifPresentOrElse(
        results -> results.forEach(it -> all.add(requireSuccess(it))),
        () -> expected.forEach(it -> all.add(CheckResult.unknown(it, "it was not evaluated"))));
    return all;
  }

  /** An audit that is merely long proves nothing against the application. */
  private CheckResult incomplete() {
    return failingCall().isPresent()
        ? CheckResult.broken(
            RECOVERS, "when the time to settle was over, " + waitingFor(), List.of())
        : recovery
            .flatMap(Recovery::verdict)
            .orElseGet(() -> CheckResult.unknown(RECOVERS, waitingFor()));
  }

  /** An application that refuses everything, or every write, loses nothing. */
  private CheckResult requireSuccess(CheckResult result) {
    return result.verdict() != Verdict.HOLDS
        ? result
        : outcomes().shortfall().map(it -> CheckResult.unknown(result.name(), it)).orElse(result);
  }

  /**
   * Returns a line for each operation that the clients have called, with its outcomes, and then
   * what the confirmation has covered.
   */
  public List<String> summary() {
    var lines = new ArrayList<>(outcomes().lines());
    recovery.map(Recovery::summary).ifPresent(lines::addAll);
    repeats.flatMap(Repeats::summary).ifPresent(lines::add);
    return List.copyOf(lines);
  }

  private Outcomes outcomes() {
    return new Outcomes(calls);
  }
}
