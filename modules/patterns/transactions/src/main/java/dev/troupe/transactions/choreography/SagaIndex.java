package dev.troupe.transactions.choreography;

import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.transactions.choreography.Choreography.Reaction;
import dev.troupe.transactions.choreography.SagaView.Event;
import dev.troupe.transactions.choreography.SagaView.Finished;
import dev.troupe.transactions.choreography.SagaView.Heard;
import dev.troupe.transactions.choreography.SagaView.Snapshot;
import dev.troupe.transactions.saga.Facts;
import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.saga.Saga.GetReply;
import dev.troupe.transactions.saga.Saga.ListSagas;
import dev.troupe.transactions.saga.Saga.NoSuchSaga;
import dev.troupe.transactions.saga.Saga.Page;
import dev.troupe.transactions.saga.Saga.Standing;
import dev.troupe.transactions.saga.Saga.StepStanding;
import dev.troupe.transactions.saga.Saga.Summary;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.saga.Standings;
import dev.troupe.transactions.saga.StepStatus;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * The sagas of one owner node: all unfinished ones and the most recently finished. Mutable; the
 * state of a {@link SagaView}. Outcomes are stored, so {@link #apply} never looks at the
 * choreography; only queries about unfinished sagas do.
 */
final class SagaIndex {

  private final Versions versions;
  private final int maxFinished;
  private final NavigableMap<RequestKey, SagaHistory> stories =
      new TreeMap<>(
          Comparator.comparing(RequestKey::client).thenComparingLong(RequestKey::sequence));

  /** Oldest first. */
  private final SequencedMap<RequestKey, Finished> finished = new LinkedHashMap<>();

  private boolean predatesEpochs;

  SagaIndex(Versions versions, int maxFinished) {
    this.versions = versions;
    this.maxFinished = maxFinished;
  }

  SagaIndex apply(Event event) {
    switch (event) {
      case Heard heard -> {
        predatesEpochs |= heard.epoch().isEmpty();
        RequestKey saga = heard.event().saga();
        if (finished.remove(saga) != null) {
          stories.remove(saga); // its id was reused after a lower limit had evicted it
        }
        stories.put(saga, find(saga).orElse(SagaHistory.empty(saga)).with(heard.event()));
      }
      case Finished end -> {
        finished.put(end.saga(), end);
        while (finished.size() > maxFinished) {
          stories.remove(finished.pollFirstEntry().getKey());
        }
      }
    }
    return this;
  }

  /** Returns the size of a snapshot in events. A saga of four steps has six. */
  long size() {
    return 6L * stories.size();
  }

  Snapshot snapshot() {
    return new Snapshot(
        List.copyOf(stories.values()), List.copyOf(finished.values()), !predatesEpochs);
  }

  /** Loads a snapshot into this empty index. */
  SagaIndex restore(Snapshot snapshot) {
    snapshot.stories().forEach(history -> stories.put(history.saga(), history));
    snapshot.finished().forEach(this::apply);
    predatesEpochs = !snapshot.createdWithEpochs();
    return this;
  }

  /** Returns whether this journal was started by a release that had no epochs. */
  boolean predatesEpochs() {
    return predatesEpochs;
  }

  Optional<SagaHistory> find(RequestKey saga) {
    return Optional.ofNullable(stories.get(saga));
  }

  Optional<SagaHistory> findUnfinished(RequestKey saga) {
    return find(saga).filter(history -> !finished.containsKey(saga));
  }

  /** Returns the sagas without a stored outcome, least recently active first. */
  List<RequestKey> unfinished() {
    return stories.values().stream()
        .filter(history -> !finished.containsKey(history.saga()))
        .sorted(Comparator.comparing(SagaHistory::since))
        .map(SagaHistory::saga)
        .toList();
  }

  int running() {
    return stories.size() - finished.size();
  }

  /** A saga is parked while this node does not know its version. */
  SagaStatus status(SagaHistory history) {
    return Optional.ofNullable(finished.get(history.saga()))
        .map(Finished::outcome)
        .or(() -> versions.of(history).map(version -> version.status(history.names())))
        .orElse(SagaStatus.PARKED);
  }

  Page list(ListSagas query) {
    var counts = new TreeMap<SagaStatus, Long>();
    stories.values().forEach(history -> counts.merge(status(history), 1L, Long::sum));
    var after = query.after().map(last -> stories.tailMap(last, false)).orElse(stories);
    int limit = Math.clamp(query.limit(), 0, Saga.MOST_PER_PAGE);
    List<Summary> page =
        after.values().stream()
            .filter(history -> query.status().map(status(history)::equals).orElse(true))
            .limit(limit + 1L)
            .map(this::summary)
            .toList();
    return new Page(page.stream().limit(limit).toList(), page.size() > limit, counts);
  }

  private Summary summary(SagaHistory history) {
    return new Summary(
        history.saga(),
        versions.current().name(),
        history.version(),
        status(history),
        note(history),
        history.began(),
        history.since(),
        false);
  }

  private String note(SagaHistory history) {
    return switch (status(history)) {
      case ABANDONED -> finished.get(history.saga()).note();
      case PARKED ->
          "version %d of '%s' is not registered on this node, or was changed after this saga started: add the original with Ensemble.withVersions"
              .formatted(history.version(), versions.current().name());
      default ->
          history.events().stream()
              .filter(event -> !event.why().isEmpty())
              .findFirst()
              .map(event -> event.what() + ": " + event.why())
              .orElse("");
    };
  }

  GetReply get(RequestKey saga) {
    SagaHistory history = stories.get(saga);
    if (history == null) {
      return new NoSuchSaga(saga);
    }
    return new Standing(
        saga,
        versions.current().name(),
        history.version(),
        status(history),
        note(history),
        history.began(),
        history.since(),
        Optional.empty(),
        false,
        history.facts(versions.current()),
        Standings.withFewerResults(
            history.facts(versions.current()),
            versions.of(history).map(version -> steps(history, version)).orElse(List.of())));
  }

  private static List<StepStanding> steps(SagaHistory history, Choreography version) {
    return version.reactions().stream()
        .filter(reaction -> !reaction.isCompensation())
        .map(reaction -> step(history, reaction, version.due(history.names())))
        .toList();
  }

  private static StepStanding step(SagaHistory history, Reaction action, List<Reaction> due) {
    Set<String> events = history.names();
    var compensation =
        due.stream()
            .filter(it -> it.isCompensation() && it.step().equals(action.step()))
            .findFirst();
    StepStatus status;
    Optional<DomainEvent> last;
    if (compensation.isPresent()) {
      last = history.find(compensation.get().done());
      status = last.isPresent() ? StepStatus.COMPENSATED : StepStatus.COMPENSATING;
    } else if (events.contains(action.refused())) {
      last = history.find(action.refused());
      status = StepStatus.REFUSED;
    } else {
      last = history.find(action.done());
      status =
          last.isPresent()
              ? StepStatus.DONE
              : due.contains(action) ? StepStatus.DOING : StepStatus.PENDING;
    }
    return new StepStanding(
        action.step(),
        action.participant(),
        status,
        status == StepStatus.PENDING ? 0 : 1,
        last.map(event -> Instant.ofEpochMilli(event.at())).orElse(history.since()),
        last.map(DomainEvent::why).orElse(""),
        last.map(DomainEvent::facts).orElse(Facts.NONE));
  }
}
