package dev.troupe.transactions.saga;

import dev.troupe.core.codec.RequestDigest;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.idempotent.SessionSettings;
import dev.troupe.core.idempotent.Sessions;
import dev.troupe.transactions.saga.SagaSnapshot.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.BiConsumer;

/**
 * One small entry for each finished saga with a key that the {@link SagaTable} has evicted. Entries
 * expire when later sagas finish, so a replay gives the same state. As in rows, only {@link
 * RunningTime} counts towards the TTL.
 */
final class FinishedSagas {
  /** Each takes eight bytes of heap per saga. */
  private static final int MAX_DIGEST_FIELDS = 12;

  /** Entries outlive {@link SagaHost#crowdedTtl} only within this fraction of the capacity. */
  private static final int UNCROWDED_DIVISOR = 10;

  private final Optional<SagaHost> host;
  private final int capacity;
  private final Duration window;
  private final long ttlMillis;
  private final long crowdedTtlMillis;
  private final RunningTime running;

  /** By client name, in the order in which the sagas finished. */
  private final SequencedMap<String, Outcome> outcomes = new LinkedHashMap<>();

  private long weight;

  FinishedSagas(SessionSettings sessions, Optional<SagaHost> host) {
    this.host = host;
    this.capacity = sessions.maxClients();
    this.window = sessions.window();
    this.ttlMillis = ttlMillis(sessions, host);
    this.crowdedTtlMillis =
        Math.max(
            2 * window.toMillis(), host.map(SagaHost::crowdedTtl).orElse(Duration.ZERO).toMillis());
    this.running = new RunningTime(ttlMillis);
  }

  /** Returns whether this class deduplicates the id. The sessions deduplicate all others. */
  boolean covers(RequestKey id) {
    return host.filter(it -> it.isKey(id)).isPresent();
  }

  void add(Progress saga) {
    if (covers(saga.id())) {
      put(saga.id().client(), outcomeOf(saga));
    }
  }

  /** Restores the order after an import, which goes by key. */
  void sortByAge() {
    outcomes.keySet().stream()
        .sorted(Comparator.comparingLong(it -> outcomes.get(it).finished()))
        .toList()
        .forEach(it -> outcomes.putLast(it, outcomes.get(it)));
  }

  void countRunningTime(Saga.StepDecided event) {
    if (host.isPresent()) {
      running.requested(event.request().key().client(), event.at().toEpochMilli());
    }
  }

  void expire(Instant now) {
    while (isOldestExpired() || weight > capacity && !isFull(now)) {
      weight -= outcomes.pollFirstEntry().getValue().weight();
    }
  }

  private boolean isOldestExpired() {
    long ttl = weight > capacity / UNCROWDED_DIVISOR ? crowdedTtlMillis : ttlMillis;
    return !outcomes.isEmpty() && running.since(outcomes.firstEntry().getValue().finished()) > ttl;
  }

  static Outcome outcomeOf(Progress saga) {
    return new Outcome(
        saga.version(),
        saga.status(),
        saga.note(),
        saga.started().toEpochMilli(),
        saga.since().toEpochMilli(),
        saga.findStep(LocalStep.RESULT)
            .flatMap(it -> it.results().find(LocalStep.JSON))
            .orElse(null),
        EarlierDataDigest.NONE,
        digestOf(saga.facts()).orElse(null));
  }

  private static Optional<RequestDigest> digestOf(Facts data) {
    return data.find(LocalStep.JSON).flatMap(it -> RequestDigest.ofUntyped(it, MAX_DIGEST_FIELDS));
  }

  /** Returns the entries by key, the oldest first. */
  SequencedMap<String, Outcome> all() {
    return Collections.unmodifiableSequencedMap(outcomes);
  }

  void remove(RequestKey id) {
    if (contains(id)) {
      weight -= outcomes.remove(id.client()).weight();
    }
  }

  /** A participant that still remembers a saga would skip the steps of a new one with its key. */
  static long ttlMillis(SessionSettings sessions, Optional<SagaHost> host) {
    return Math.max(
        2 * sessions.window().toMillis(),
        host.map(SagaHost::finishedTtl).orElse(Duration.ZERO).toMillis());
  }

  void put(String key, Outcome outcome) {
    Outcome replaced = outcomes.putLast(key, outcome);
    weight += outcome.weight() - (replaced == null ? 0 : replaced.weight());
  }

  /** An entry from a clock that was far ahead does not block new sagas. */
  boolean isFull(Instant now) {
    return weight >= capacity && Math.abs(oldestAge(now)) <= window.toMillis();
  }

  private long oldestAge(Instant now) {
    return now.toEpochMilli() - outcomes.firstEntry().getValue().finished();
  }

  boolean contains(RequestKey id) {
    return covers(id) && outcomes.containsKey(id.client());
  }

  boolean hadOtherData(RequestKey id, Facts data) {
    if (!contains(id)) {
      return false;
    }
    Outcome first = outcomes.get(id.client());
    return first.digest() == null
        ? EarlierDataDigest.contradicts(first.data(), data)
        : !digestOf(data).stream().allMatch(first.digest()::matches);
  }

  /** Returns the saga without its data and steps; empty also if only its key is known. */
  Optional<Saga.Standing> find(RequestKey id) {
    return Optional.ofNullable(outcomes.get(id.client()))
        .filter(it -> covers(id) && it.status() != null)
        .map(
            it ->
                new Saga.Standing(
                    id,
                    id.client().split(":", 2)[0],
                    it.version(),
                    it.status(),
                    it.note(),
                    Instant.ofEpochMilli(it.started()),
                    Instant.ofEpochMilli(it.finished()),
                    Optional.empty(),
                    false,
                    Facts.NONE,
                    it.result() == null ? List.of() : List.of(resultOf(it))));
  }

  private static Saga.StepStanding resultOf(Outcome saga) {
    return new Saga.StepStanding(
        LocalStep.RESULT,
        LocalStep.CALLS,
        StepStatus.DONE,
        1,
        Instant.ofEpochMilli(saga.finished()),
        "",
        Facts.of(LocalStep.JSON, saga.result()));
  }

  int size() {
    return outcomes.size();
  }

  /** Stores all keys as expired sessions, so that earlier builds do not start them again. */
  SagaSnapshot snapshot(SagaTable table, Sessions<Integer> starts) {
    var floors = new ArrayList<RequestKey>();
    outcomes.keySet().forEach(client -> floors.add(RequestKey.of(client)));
    table.all().stream().map(Progress::id).filter(this::covers).forEach(floors::add);
    floors.addAll(starts.floors());
    return new SagaSnapshot(
        table.sequence(),
        table.all(),
        table.ended(),
        starts.entries(),
        floors,
        List.copyOf(outcomes.values()),
        running.snapshot());
  }

  void restore(SagaSnapshot snapshot, SagaTable table) {
    running.restore(snapshot.running());
    BiConsumer<RequestKey, Outcome> restore =
        (id, outcome) -> {
          if (covers(id) && table.find(id).isEmpty()) {
            put(id.client(), outcome);
          }
        };
    for (int i = 0; i < snapshot.outcomes().size(); i++) {
      restore.accept(snapshot.startFloors().get(i), snapshot.outcomes().get(i));
    }
    EarlierOutcomes.read(snapshot, window, restore);
  }
}
