package com.example.market;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofMillis;
import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.saga.Step;
import dev.troupe.transactions.typedsaga.FlowStep;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.SagaParticipant;
import dev.troupe.transactions.typedsaga.Sagas;
import dev.troupe.transactions.typedsaga.Signal;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.IntConsumer;
import java.util.function.Predicate;

/**
 * A saga that books a seat and charges for it, waits 30 days for an approval, and ships or refunds.
 */
final class Approvals extends Part<Approvals.Handle> {
  private static final Signal<Boolean> APPROVAL = new Signal<>("approval", Boolean.class);

  /** What happens to a request, by its id. */
  private enum Fate {
    APPROVED_EARLY,
    APPROVED,
    NEEDS_NONE,
    DENIED,
    CANCELLED,
    FORGOTTEN;

    static Fate of(long id) {
      return values()[(int) (id % values().length)];
    }

    boolean completes() {
      return compareTo(NEEDS_NONE) <= 0;
    }
  }

  record Handle(
      Sagas<Long> sagas, SagaParticipant<Long, Integer> seats, FlowStep<Long, Integer> receipt) {}

  private final Calls starts = new Calls(run, "approval");
  private final Set<Long> open = new TreeSet<>();
  private final Set<Long> started = new TreeSet<>();

  /** Each attempt to charge returns a new payment, so a saga that repeats the step uses two. */
  private final Map<Long, Set<String>> effects = new TreeMap<>();

  private int payments;

  Approvals(Run run) {
    super(run, "approvals");
  }

  @Override
  boolean runsOn(Instance node) {
    return node.usesTransactions();
  }

  @Override
  Handle start(Instance node) {
    var transactions = Transactions.get(node.system());
    var seats =
        transactions
            .participant("seats", Long.class, Integer.class)
            .statePer(Approvals::seat, 0)
            .action("book", (count, id) -> count + 1)
            .compensation("free", (count, id) -> count - 1)
            .start();
    var flow = new SagaFlow<>("approval", 1, Long.class);
    flow.step(Step.of("seats", "book").undoneBy("free"));
    var payment =
        flow.call(
                "charge",
                Integer.class,
                it -> node.after(ofMillis(20)).thenApply(any -> ++payments))
            .undoneBy((it, paid) -> effect(it.data(), "refunded " + paid.orElse(0)));
    var approval =
        flow.await(APPROVAL, ofDays(30)).onlyIf(it -> Fate.of(it.data()) != Fate.NEEDS_NONE);
    flow.check("approved", it -> it.find(approval).orElse(true));
    flow.run("ship", it -> effect(it.data(), "shipped " + it.get(payment))).asPivot();
    var receipt = flow.returns(Integer.class, it -> it.get(payment));
    return new Handle(transactions.sagas(flow), seats, receipt);
  }

  private static String seat(long id) {
    return "seat-" + id;
  }

  private CompletionStage<?> effect(long id, String what) {
    return completedStage(effects.computeIfAbsent(id, any -> new TreeSet<>()).add(what));
  }

  @Override
  void request(Instance node, Handle handle, long id) {
    open.add(id);
    var start = starts.track(node, id, handle.sagas.start("a" + id, id));
    if (Fate.of(id) == Fate.APPROVED_EARLY) {
      start.thenRun(() -> handle.sagas.signal("a" + id, APPROVAL, true));
    }
  }

  /** Simulating every heartbeat would take hours, so the clocks move ahead before each deploy. */
  void passMonth(IntConsumer deploy) {
    for (int i = 0; i < 18; i++) {
      run.traffic.send(this, run.traffic.nextId());
    }
    run.traffic.pause();
    List<Long> old = awaitWaiting();
    run.sim.nodes().forEach(it -> it.clocks().jump(ofDays(29)));
    Duration calendarFollows = run.sim.time().plusMinutes(2); // as the manual promises
    deploy.accept(2);
    run.sim.runUntil(Run.TIMEOUT, () -> run.sim.time().compareTo(calendarFollows) >= 0);
    old.stream().filter(it -> Fate.of(it) != Fate.FORGOTTEN).forEach(this::decide);
    run.traffic.resume();
    run.sim.nodes().forEach(it -> it.clocks().jump(ofDays(2)));
    deploy.accept(1);
    verify(old);
    run.sim.reached("an approval after 29 days");
  }

  @Override
  void audit() {
    if (run.isIn(Feature.RESTORE, Feature.LOST_QUORUM)) {
      open.clear(); // Their steps may run again.
      started.addAll(starts.acknowledged());
    }
    List<Long> ids = awaitWaiting();
    ids.forEach(this::decide);
    verify(ids);
  }

  private Optional<Saga.Standing> find(long id) {
    return ask(it -> it.sagas.find("a" + id));
  }

  private List<Long> awaitWaiting() {
    starts.awaitCompletion();
    open.removeIf(id -> find(id).isEmpty());
    started.addAll(open);
    starts.compareWith(started);
    await(open, it -> it.status().ended() || it.note().startsWith("waits for"));
    return List.copyOf(open);
  }

  private void await(Collection<Long> ids, Predicate<Saga.Standing> condition) {
    var left = new TreeSet<>(ids);
    run.await(
        Promise.WORK_ENDS,
        name,
        () -> {
          left.removeIf(id -> find(id).filter(condition).isPresent());
          return left;
        });
  }

  private void decide(long id) {
    Fate fate = Fate.of(id);
    if (fate.compareTo(Fate.CANCELLED) >= 0) {
      require(
          Promise.REQUESTS_TAKE_EFFECT,
          ask(it -> it.sagas.cancel("a" + id, "no reply")),
          "%d was not cancelled",
          id);
    } else if (fate != Fate.NEEDS_NONE) {
      var first = ask(it -> it.sagas.signal("a" + id, APPROVAL, fate.completes()));
      var second = ask("n2", it -> it.sagas.signal("a" + id, APPROVAL, !fate.completes()));
      require(
          Promise.APPLIED_ONCE,
          first == Signal.Delivery.ACCEPTED && second == Signal.Delivery.IGNORED,
          "the signals of %d were %s and %s",
          id,
          first,
          second);
    }
  }

  private void verify(List<Long> ids) {
    await(ids, it -> it.status().ended());
    for (long id : ids) {
      var saga = find(id).orElseThrow();
      boolean completes = Fate.of(id).completes();
      Optional<Integer> receipt = ask(it -> completedStage(it.sagas.result(saga, it.receipt)));
      String expected =
          completes
              ? "shipped " + receipt.orElse(0)
              : "refunded " + saga.steps().get(1).results().text("json");
      int booked = ask(it -> it.seats.state(seat(id)));
      require(
          Promise.APPLIED_ONCE,
          Set.of(expected).equals(effects.get(id)) && booked == (completes ? 1 : 0),
          "%d is %s (%s), with %s and %d seats",
          id,
          saga.status(),
          saga.note(),
          effects.get(id),
          booked);
      open.remove(id);
    }
  }
}
