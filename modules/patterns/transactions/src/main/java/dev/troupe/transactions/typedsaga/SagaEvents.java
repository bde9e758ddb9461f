package dev.troupe.transactions.typedsaga;

import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.transactions.placement.Placement;
import dev.troupe.transactions.saga.EventBatch;
import dev.troupe.transactions.saga.Rounds;
import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.saga.SagaOrchestrator;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.javadsl.CurrentEventsByPersistenceIdQuery;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.stream.javadsl.Sink;

/** Reads the events of one saga from the journal of its shard. */
final class SagaEvents {

  private static final int MAX_EVENTS = 500;
  private static final int MAX_LISTED_ATTEMPTS = 10;
  private static final Duration TIMEOUT = Duration.ofSeconds(4);

  private SagaEvents() {}

  /**
   * Returns a saga's events from its start, without the retries after a step's tenth attempt. The
   * list is empty if a snapshot has replaced the first event, if the saga has more than 500, or if
   * it started under another number of shards.
   */
  static CompletionStage<List<Saga.Event>> read(
      Placement placement, String owner, RequestKey saga) {
    ActorSystem<?> system = placement.system();
    String readJournal = placement.readJournalOfSagas().orElseThrow();
    int configured = system.settings().config().getInt("troupe.saga.shards");
    int shard = SagaOrchestrator.shard(saga, placement.partitionCount(owner).orElse(configured));
    return PersistenceQuery.get(system)
        .getReadJournalFor(CurrentEventsByPersistenceIdQuery.class, readJournal)
        .currentEventsByPersistenceId(
            PersistenceId.of("saga", owner + "-" + shard).id(), 0, Long.MAX_VALUE)
        .map(EventEnvelope::event)
        .mapConcat(EventBatch::unpack)
        .filter(it -> it.saga().equals(saga) && !Rounds.listsFingerprints(it))
        .filterNot(
            it -> it instanceof Saga.StepRetried retry && retry.attempt() > MAX_LISTED_ATTEMPTS)
        .completionTimeout(TIMEOUT)
        .runWith(Sink.takeLast(MAX_EVENTS), system)
        .thenApply(SagaEvents::fromLastStart);
  }

  /** A key can be used again after its saga has expired. */
  private static List<Saga.Event> fromLastStart(List<Saga.Event> events) {
    int start = events.stream().map(Saga.SagaStarted.class::isInstance).toList().lastIndexOf(true);
    return start < 0 ? List.of() : List.copyOf(events).subList(start, events.size());
  }
}
