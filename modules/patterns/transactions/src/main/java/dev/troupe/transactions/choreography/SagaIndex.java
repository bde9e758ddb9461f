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
  private final NavigableMap<RequestKey, Story> stories =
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
        stories.put(saga, find(saga).orElse(Story.empty(saga)).with(heard.event()));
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

  Snapshot snapshot() {
    return new Snapshot(
        List.copyOf(stories.values()), List.copyOf(finished.values()), !predatesEpochs);
  }

  /** Loads a snapshot into this empty index. */
  SagaIndex restore(Snapshot snapshot) {
    snapshot.stories().forEach(story -> stories.put(story.saga(), story));
    snapshot.finished().forEach(this::apply);
    predatesEpochs = !snapshot.createdWithEpochs();
    return this;
  }

  /** Returns whether this journal was started by a release that had no epochs. */
  boolean predatesEpochs() {
    return predatesEpochs;
  }

  Optional<Story> find(RequestKey saga) {
    return Optional.ofNullable(stories.get(saga));
  }

  Optional<Story> findUnfinished(RequestKey saga) {
    return find(saga).filter(story -> !finished.containsKey(saga));
  }

  /** Returns the sagas without a stored outcome, least recently active first. */
  List<RequestKey> unfinished() {
    return stories.values().stream()
        .filter(story -> !finished.containsKey(story.saga()))
        .sorted(Comparator.comparing(Story::since))
        .map(Story::saga)
        .toList();
  }

  int running() {
    return stories.size() - finished.size();
  }

  /** A saga is parked while this node does not know its version. */
  SagaStatus status(Story story) {
    return Optional.ofNullable(finished.get(story.saga()))
        .map(Finished::outcome)
        .or(() -> versions.of(story).map(version -> version.status(story.names())))
        .orElse(SagaStatus.PARKED);
  }

  Page list(ListSagas query) {
    var counts = new TreeMap<SagaStatus, Long>();
    stories.values().forEach(story -> counts.merge(status(story), 1L, Long::sum));
    var after = query.after().map(last -> stories.tailMap(last, false)).orElse(stories);
    int limit = Math.clamp(query.limit(), 0, Saga.MOST_PER_PAGE);
    List<Summary> page =
        after.values().stream()
            .filter(story -> query.status().map(status(story)::equals).orElse(true))
            .limit(limit + 1L)
            .map(this::summary)
            .toList();
    return new Page(page.stream().limit(limit).toList(), page.size() > limit, counts);
  }

  private Summary summary(Story story) {
    return new Summary(
        story.saga(),
        versions.current().name(),
        story.version(),
        status(story),
        note(story),
        story.began(),
        story.since(),
        false);
  }

  private String note(Story story) {
    return switch (status(story)) {
      case ABANDONED -> finished.get(story.saga()).note();
      case PARKED ->
          "version %d of '%s' is not registered on this node, or was changed after this saga started: add the original with Ensemble.withVersions"
              .formatted(story.version(), versions.current().name());
      default ->
          story.events().stream()
              .filter(event -> !event.why().isEmpty())
              .findFirst()
              .map(event -> event.what() + ": " + event.why())
              .orElse("");
    };
  }

  GetReply get(RequestKey saga) {
    Story story = stories.get(saga);
    if (story == null) {
      return new NoSuchSaga(saga);
    }
    return new Standing(
        saga,
        versions.current().name(),
        story.version(),
        status(story),
        note(story),
        story.began(),
        story.since(),
        Optional.empty(),
        false,
        story.facts(versions.current()),
        versions.of(story).map(version -> steps(story, version)).orElse(List.of()));
  }

  private static List<StepStanding> steps(Story story, Choreography version) {
    return version.reactions().stream()
        .filter(reaction -> !reaction.isCompensation())
        .map(reaction -> step(story, reaction, version.due(story.names())))
        .toList();
  }

  private static StepStanding step(Story story, Reaction action, List<Reaction> due) {
    Set<String> events = story.names();
    var compensation =
        due.stream()
            .filter(it -> it.isCompensation() && it.step().equals(action.step()))
            .findFirst();
    StepStatus status;
    Optional<Happened> last;
    if (compensation.isPresent()) {
      last = story.find(compensation.get().done());
      status = last.isPresent() ? StepStatus.COMPENSATED : StepStatus.COMPENSATING;
    } else if (events.contains(action.refused())) {
      last = story.find(action.refused());
      status = StepStatus.REFUSED;
    } else {
      last = story.find(action.done());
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
        last.map(event -> Instant.ofEpochMilli(event.at())).orElse(story.since()),
        last.map(Happened::why).orElse(""),
        last.map(Happened::facts).orElse(Facts.NONE));
  }
}
