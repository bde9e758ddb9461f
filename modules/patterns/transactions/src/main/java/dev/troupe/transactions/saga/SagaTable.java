package dev.troupe.transactions.saga;

import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.transactions.passivation.ItemsMoved;
import dev.troupe.transactions.passivation.Pages;
import dev.troupe.transactions.passivation.Passivation.Item;
import dev.troupe.transactions.passivation.RowState;
import dev.troupe.transactions.saga.Saga.Event;
import dev.troupe.transactions.saga.Saga.GetReply;
import dev.troupe.transactions.saga.Saga.ListSagas;
import dev.troupe.transactions.saga.Saga.NoSuchSaga;
import dev.troupe.transactions.saga.Saga.Page;
import dev.troupe.transactions.saga.Saga.SagaStarted;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.SortedMap;
import java.util.TreeMap;

/** The sagas of a shard: all unfinished ones and the most recently finished. Mutable. */
final class SagaTable {

  /** The order in which sagas are listed. Composed comparators cost a node 4 % of its CPU time. */
  static final Comparator<RequestKey> BY_ID =
      (one, other) -> {
        int byClient = one.client().compareTo(other.client());
        return byClient != 0 ? byClient : Long.compare(one.sequence(), other.sequence());
      };

  private static final int FINISHED_PER_WRITE = 32;

  /**
   * Large finished sagas get this much for each of {@link #maxFinished}, and for at least 1,000.
   */
  private static final long BYTES_PER_FINISHED = 8 << 10;

  private final int maxFinished;
  private final NavigableMap<RequestKey, Progress> sagas = new TreeMap<>(BY_ID);
  private final NavigableMap<SagaStatus, Long> counts = new TreeMap<>();
  private final SequencedSet<RequestKey> ended = new LinkedHashSet<>();
  private final NavigableMap<Long, PendingRequest> awaited = new TreeMap<>();
  private final Setbacks setbacks = new Setbacks();
  private final FinishedSagas finished;
  private final Pages pages = new Pages();
  private final RecentSagas recent = new RecentSagas();
  private final VersionCounts versions = new VersionCounts();

  /** Those of {@link #ended} that have keys, and so can move to rows. */
  private final SequencedSet<String> endedKeys = new LinkedHashSet<>();

  private RowState rows = RowState.NONE;
  private long sequence;
  private long largeFinishedBytes;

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
    versions.addStored(saga, -1);
    enter(saga);
    setbacks.update(saga);
  }

  void passivate(Pages.Rewritten event) {
    pages.apply(event);
    for (String key : event.passivated()) {
      Progress saga = sagas.remove(RequestKey.of(key));
      leave(saga);
      versions.addStored(saga, 1);
      setbacks.waiting().remove(key);
    }
  }

  VersionCounts versions() {
    return versions;
  }

  /** Returns the number of unfinished sagas outside the heap. */
  long stored() {
    return pages.items() + rows.items();
  }

  SortedMap<Integer, Long> unfinishedByVersion() {
    return versions.unfinished(stored());
  }

  RowState rows() {
    return rows;
  }

  RecentSagas recent() {
    return recent;
  }

  FinishedSagas outcomes() {
    return finished;
  }

  SequencedSet<String> endedKeys() {
    return endedKeys;
  }

  /** Returns a saga's data, to which the requests in its events can refer. */
  Facts dataOf(RequestKey id) {
    return sagas.get(id).facts();
  }

  void apply(ItemsMoved event) {
    rows = event.rows();
    recent.expire(rows.expiredEpoch());
    for (String key : event.out()) {
      var id = RequestKey.of(key);
      Optional<Progress> saga = find(id);
      remove(id);
      saga.ifPresent(it -> versions.addStored(it, 1));
      setbacks.waiting().remove(key);
      saga.filter(it -> it.status().ended())
          .map(Progress::summary)
          .ifPresent(it -> recent.add(it, rows.currentEpoch()));
    }
    event.in().forEach(this::add);
    if (rows.takesFinished()) {
      evict();
    } else {
      sortImported(Instant.ofEpochMilli(event.at()));
    }
  }

  private void sortImported(Instant now) {
    recent.keepLast(0);
    ended.stream()
        .sorted(Comparator.comparing(it -> sagas.get(it).since()))
        .toList()
        .forEach(ended::addLast);
    evict();
    finished.sortByAge();
    finished.expire(now);
  }

  boolean hasManyFinished() {
    return finished.size() > 0 || endedKeys.size() > Math.min(maxFinished, FINISHED_PER_WRITE);
  }

  /** Returns the number of finished sagas whose rows are overdue. */
  int unstored() {
    return Math.max(0, ended.size() - maxFinished - FINISHED_PER_WRITE);
  }

  /** Adds a saga from its row, unless a later saga with its key is here. */
  void add(Item item) {
    var id = RequestKey.of(item.key());
    Optional<Progress> stored = SagaFormat.saga(item);
    stored.ifPresent(it -> versions.addStored(it, -1));
    if (find(id).filter(it -> !it.status().ended()).isEmpty()) {
      remove(id);
      stored.ifPresentOrElse(
          saga -> {
            enter(saga);
            setbacks.update(saga);
            noteIfEnded(saga);
          },
          () -> finished.put(item.key(), SagaFormat.outcome(item)));
    }
  }

  void apply(Event event) {
    Progress after =
        event instanceof SagaStarted started
            ? Progress.of(started)
            : sagas.get(event.saga()).apply(event);
    remove(after.id());
    enter(after);
    setbacks.apply(event, after);
    if (after.status().ended()) {
      noteIfEnded(after);
      if (evict()) {
        finished.expire(event.at());
      }
    }
  }

  private void noteIfEnded(Progress saga) {
    if (saga.status().ended() && ended.add(saga.id()) && finished.covers(saga.id())) {
      endedKeys.add(saga.id().client());
    }
  }

  /**
   * Reduces the oldest finished sagas to their outcomes, except those that will move to rows.
   * Returns whether there were any.
   */
  private boolean evict() {
    int excess = ended.size() - (rows.takesFinished() ? endedKeys.size() : 0) - maxFinished;
    int before = ended.size();
    for (int i = 0; i < excess || hasTooManyFinishedBytes(); i++) {
      Progress evicted =
          sagas.get(
              ended.stream()
                  .filter(it -> !rows.takesFinished() || !finished.covers(it))
                  .findFirst()
                  .orElseThrow());
      remove(evicted.id());
      finished.add(evicted);
    }
    recent.keepLast(Math.max(0, maxFinished - ended.size()));
    return ended.size() < before;
  }

  private boolean hasTooManyFinishedBytes() {
    return !rows.takesFinished()
        && largeFinishedBytes > BYTES_PER_FINISHED * Math.max(maxFinished, 1_000);
  }

  /** Removes whatever the heap has under this id. */
  private void remove(RequestKey id) {
    Progress saga = sagas.remove(id);
    if (saga == null) {
      finished.remove(id);
      recent.remove(id);
      return;
    }
    leave(saga);
    if (ended.remove(id) && finished.covers(id)) {
      endedKeys.remove(id.client());
    }
  }

  private void enter(Progress saga) {
    sagas.put(saga.id(), saga);
    counts.merge(saga.status(), 1L, Long::sum);
    versions.addResident(saga, 1);
    largeFinishedBytes += saga.status().ended() ? SagaSize.largeBytes(saga) : 0;
    for (StepProgress step : saga.steps()) {
      if (step.request().isPresent()) {
        sequence = Math.max(sequence, number(step));
      }
    }
    saga.awaitingReply().forEach(step -> awaited.put(number(step), new PendingRequest(saga, step)));
  }

  private void leave(Progress saga) {
    counts.computeIfPresent(saga.status(), (status, n) -> n == 1 ? null : n - 1);
    versions.addResident(saga, -1);
    largeFinishedBytes -= saga.status().ended() ? SagaSize.largeBytes(saga) : 0;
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
    if (stored() > 0) {
      count.put(SagaStatus.RUNNING, stored());
    }
    var summaries = passivated.stream().map(Progress::summary).toList();
    return ListAggregator.merged(
        List.of(list(query), recent.list(query), new Page(summaries, false, count)), query.limit());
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
    allEnded.forEach(id -> noteIfEnded(sagas.get(id)));
    sequence = lastSequence;
  }

  void restore(RowState stored, List<Saga.Summary> summaries, List<Long> epochs) {
    rows = stored;
    for (int i = 0; i < summaries.size(); i++) {
      recent.add(summaries.get(i), epochs.get(i));
    }
  }
}
