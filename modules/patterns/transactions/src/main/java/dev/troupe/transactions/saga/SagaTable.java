package dev.troupe.transactions.saga;

import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.transactions.passivation.Pages;
import dev.troupe.transactions.saga.Saga.Event;
import dev.troupe.transactions.saga.Saga.GetReply;
import dev.troupe.transactions.saga.Saga.ListSagas;
import dev.troupe.transactions.saga.Saga.NoSuchSaga;
import dev.troupe.transactions.saga.Saga.Page;
import dev.troupe.transactions.saga.Saga.SagaStarted;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.TreeMap;

/** The sagas of a shard: all unfinished ones and the most recently finished. Mutable. */
final class SagaTable {

  /** The order in which sagas are listed. */
  static final Comparator<RequestKey> BY_ID =
      Comparator.comparing(RequestKey::client).thenComparingLong(RequestKey::sequence);

  private final int maxFinished;
  private final NavigableMap<RequestKey, Progress> sagas = new TreeMap<>(BY_ID);
  private final NavigableMap<SagaStatus, Long> counts = new TreeMap<>();
  private final SequencedSet<RequestKey> ended = new LinkedHashSet<>();
  private final NavigableMap<Long, PendingRequest> awaited = new TreeMap<>();
  private final Setbacks setbacks = new Setbacks();
  private final FinishedSagas finished;
  private final Pages pages = new Pages();
  private long sequence;

  /**
   * @param maxFinished the number of finished sagas to retain; the oldest is evicted
   */
  SagaTable(int maxFinished, FinishedSagas finished) {
    this.maxFinished = maxFinished;
    this.finished = finished;
  }

  Setbacks setbacks() {
    return setbacks;
  }

  /** Returns the directory of the waiting sagas that are not in this table. */
  Pages pages() {
    return pages;
  }

  void activate(Progress saga) {
    pages.activated(saga.id().client());
    enter(saga);
    setbacks.update(saga);
  }

  void passivate(Pages.Rewritten event) {
    pages.apply(event);
    for (String key : event.passivated()) {
      leave(sagas.remove(RequestKey.of(key)));
      setbacks.waiting().remove(key);
    }
  }

  void apply(Event event) {
    Progress before = sagas.get(event.saga());
    Progress after =
        event instanceof SagaStarted started ? Progress.of(started) : before.apply(event);
    if (before != null) {
      leave(before);
      ended.remove(before.id()); // its id was reused after a lower limit had evicted it
    }
    enter(after);
    setbacks.apply(event, after);
    if (after.status().ended()) {
      ended.add(after.id());
      while (ended.size() > maxFinished) {
        Progress evicted = sagas.remove(ended.removeFirst());
        leave(evicted);
        finished.add(evicted, event.at());
      }
    }
  }

  private void enter(Progress saga) {
    sagas.put(saga.id(), saga);
    counts.merge(saga.status(), 1L, Long::sum);
    for (StepProgress step : saga.steps()) {
      sequence = Math.max(sequence, step.request().map(r -> r.key().sequence()).orElse(0L));
    }
    saga.awaitingReply().forEach(step -> awaited.put(number(step), new PendingRequest(saga, step)));
  }

  private void leave(Progress saga) {
    counts.computeIfPresent(saga.status(), (status, n) -> n == 1 ? null : n - 1);
    saga.awaitingReply().forEach(step -> awaited.remove(number(step)));
  }

  private static long number(StepProgress asked) {
    return asked.request().orElseThrow().key().sequence();
  }

  /** Returns the last sequence number used in a request key. */
  long sequence() {
    return sequence;
  }

  Optional<Progress> find(RequestKey id) {
    return Optional.ofNullable(sagas.get(id));
  }

  /** Returns the request with this key, if a reply to it still matters. */
  Optional<PendingRequest> asked(RequestKey key) {
    return Optional.ofNullable(awaited.get(key.sequence()))
        .filter(asked -> asked.request().key().equals(key));
  }

  /** Returns the latest request of the event's step. */
  Optional<Request> requestOf(Saga.StepEvent event) {
    return find(event.saga()).flatMap(it -> it.step(event.step()).request());
  }

  /** Returns the keys of the pending requests of a saga. */
  List<RequestKey> awaited(RequestKey saga) {
    return find(saga).stream()
        .flatMap(found -> found.inFlight().stream())
        .map(step -> step.request().orElseThrow().key())
        .toList();
  }

  /** Returns the unfinished sagas, the failing ones last. */
  List<RequestKey> live() {
    return sagas.values().stream()
        .filter(saga -> !saga.status().ended())
        .map(Progress::id)
        .sorted(Comparator.comparing(setbacks::contains))
        .toList();
  }

  int size() {
    return sagas.size();
  }

  /** Returns the number of unfinished sagas. */
  long running() {
    return sagas.size() - ended.size();
  }

  GetReply get(RequestKey id) {
    return find(id)
        .map(setbacks::explained)
        .<GetReply>map(Progress::standing)
        .or(() -> finished.find(id))
        .orElseGet(() -> new NoSuchSaga(id));
  }

  /**
   * @param passivated the first passivated sagas that match
   */
  Page list(ListSagas query, List<Progress> passivated) {
    var count = new TreeMap<SagaStatus, Long>();
    if (pages.items() > 0) {
      count.put(SagaStatus.RUNNING, pages.items());
    }
    var summaries = passivated.stream().map(Progress::summary).toList();
    return ListAggregator.merged(
        List.of(list(query), new Page(summaries, false, count)), query.limit());
  }

  Page list(ListSagas query) {
    int limit = Math.clamp(query.limit(), 0, Saga.MOST_PER_PAGE);
    Collection<Progress> rest =
        query.after().map(id -> sagas.tailMap(id, false)).orElse(sagas).values();
    var found =
        rest.stream()
            .filter(saga -> query.status().map(it -> isListedAs(saga, it)).orElse(true))
            .limit(limit + 1L)
            .map(setbacks::explained)
            .map(Progress::summary)
            .toList();
    return ListAggregator.merged(List.of(new Page(found, false, counts)), limit);
  }

  private boolean isListedAs(Progress saga, SagaStatus status) {
    return saga.status() == status
        || status == SagaStatus.PARKED && setbacks.isDeadLetter(saga.id());
  }

  List<Progress> all() {
    return List.copyOf(sagas.values());
  }

  /** Returns the finished sagas, in the order in which they finished. */
  List<RequestKey> ended() {
    return new ArrayList<>(ended);
  }

  /** Loads a snapshot into this empty table. */
  void restore(long lastSequence, List<Progress> all, List<RequestKey> allEnded) {
    all.forEach(this::enter);
    all.forEach(setbacks::update);
    ended.addAll(allEnded);
    sequence = lastSequence;
  }
}
