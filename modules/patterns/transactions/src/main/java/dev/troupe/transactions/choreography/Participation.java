package dev.troupe.transactions.choreography;

import dev.troupe.core.Wire;
import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.text.Texts;
import dev.troupe.transactions.choreography.Choreography.Reaction;
import dev.troupe.transactions.choreography.DomainEvent.Publishable;
import dev.troupe.transactions.saga.Facts;
import dev.troupe.transactions.saga.Participant.Done;
import dev.troupe.transactions.saga.Participant.Refused;
import dev.troupe.transactions.saga.Participant.Reply;
import dev.troupe.transactions.saga.Saga;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The state of one participant in a choreography: the events of unfinished sagas, and the requests
 * that await its reply. The deciding methods change nothing. {@link #apply} does, and never looks
 * at the choreography, which may have changed since the event was written.
 *
 * <p>The names of the nested records are a stored format.
 */
final class Participation {

  /**
   * A request to the participant.
   *
   * @param number with the epoch, its request key
   * @param epoch see {@link Publishable#epoch}
   * @param failure why the request could not be built, if so; it then counts as refused
   */
  record PendingRequest(
      long number, RequestKey saga, String what, Facts facts, String epoch, String failure) {

    PendingRequest {
      epoch = Objects.requireNonNullElse(epoch, "");
      failure = Objects.requireNonNullElse(failure, "");
    }
  }

  sealed interface Event extends Wire {
    RequestKey saga();

    /** The requests to send. */
    List<PendingRequest> begun();

    /** Whether the saga has finished, so that it is removed. */
    boolean finished();
  }

  /**
   * A domain event was received or produced.
   *
   * @param answered the number of the request whose reply produced it; 0 if it was received
   */
  record Noted(
      DomainEvent event,
      long answered,
      List<PendingRequest> begun,
      int lane,
      String epoch,
      boolean finished)
      implements Event, Publishable {

    Noted {
      epoch = Objects.requireNonNullElse(epoch, "");
    }

    @Override
    public RequestKey saga() {
      return event.saga();
    }
  }

  /**
   * What follows from earlier events but was not recorded with them: the saga's version was unknown
   * then, or they are from before {@code finished} was stored.
   */
  record CaughtUp(RequestKey saga, List<PendingRequest> begun, boolean finished) implements Event {}

  record Snapshot(long count, List<SagaHistory> stories, List<PendingRequest> begun)
      implements Wire {}

  private final Versions versions;
  private final String participant;
  private final String epoch;
  private final SortedMap<String, SagaHistory> stories = new TreeMap<>();
  private final SortedMap<Long, PendingRequest> pending = new TreeMap<>();

  /** The number of the last request. */
  private long count;

  Participation(Versions versions, String participant, String epoch) {
    this.versions = versions;
    this.participant = participant;
    this.epoch = epoch;
  }

  /** Decides what to do about an event from another node. */
  Noted received(DomainEvent event) {
    return note(event, 0);
  }

  /** Decides what to do about a reply; nothing if it is a duplicate or not final. */
  Optional<Noted> answered(Reply reply, long now) {
    PendingRequest request = pending.get(reply.key().sequence());
    Optional<Reaction> found = Optional.ofNullable(request).flatMap(this::reaction);
    if (found.isEmpty()) {
      return Optional.empty();
    }
    Reaction reaction = found.get();
    RequestKey saga = request.saga();
    Choreography version = versions.of(history(saga)).orElseThrow();
    DomainEvent event =
        switch (reply) {
          case Done done -> DomainEvent.in(version, saga, reaction.done(), done.results(), "", now);
          case Refused refused when !reaction.isCompensation() ->
              DomainEvent.in(version, saga, reaction.refused(), Facts.NONE, refused.reason(), now);
          default -> null;
        };
    return Optional.ofNullable(event).map(it -> note(it, request.number()));
  }

  private Noted note(DomainEvent event, long answered) {
    SagaHistory history = history(event.saga()).with(event);
    return new Noted(event, answered, requests(history), event.lane(), epoch, isFinished(history));
  }

  /** Decides what is left to do for a saga after a restart. */
  Optional<CaughtUp> catchUp(RequestKey saga) {
    SagaHistory history = history(saga);
    return Optional.of(new CaughtUp(saga, requests(history), isFinished(history)))
        .filter(it -> it.finished() || !it.begun().isEmpty());
  }

  private boolean isFinished(SagaHistory history) {
    return versions.of(history).filter(it -> it.status(history.names()).ended()).isPresent();
  }

  private List<PendingRequest> requests(SagaHistory history) {
    var requests = new ArrayList<PendingRequest>();
    for (Choreography version : versions.of(history).stream().toList()) {
      for (Reaction due : version.due(history.names())) {
        if (due.participant().equals(participant) && !history.begun().contains(due.what())) {
          requests.add(request(count + requests.size() + 1, due, history, version));
        }
      }
    }
    return requests;
  }

  /** A compensation cannot be refused, so it is sent without data if its function fails. */
  private PendingRequest request(
      long number, Reaction reaction, SagaHistory history, Choreography version) {
    return Callbacks.call(
        () -> {
          Facts facts = reaction.facts().apply(history.known(version));
          Objects.requireNonNull(facts, "the request is null");
          return new PendingRequest(number, history.saga(), reaction.what(), facts, epoch, "");
        },
        e -> {
          String reason =
              "the request for '%s' could not be built: %s".formatted(reaction.what(), e);
          String failure = reaction.isCompensation() ? "" : Texts.cut(reason, Saga.LONGEST_REASON);
          return new PendingRequest(
              number, history.saga(), reaction.what(), Facts.NONE, epoch, failure);
        });
  }

  /** Returns the reaction behind a request; empty while the saga's version is unknown. */
  Optional<Reaction> reaction(PendingRequest request) {
    return versions.of(history(request.saga())).stream()
        .flatMap(version -> version.reactions().stream())
        .filter(reaction -> reaction.what().equals(request.what()))
        .findFirst();
  }

  private SagaHistory history(RequestKey saga) {
    return stories.getOrDefault(saga.toString(), SagaHistory.empty(saga));
  }

  Participation apply(Event event) {
    SagaHistory history = history(event.saga());
    if (event instanceof Noted noted) {
      history = history.with(noted.event());
      pending.remove(noted.answered());
    }
    for (PendingRequest request : event.begun()) {
      history = history.withBegun(request.what());
      pending.put(request.number(), request);
      count++;
    }
    stories.put(event.saga().toString(), history);
    if (event.finished()) {
      stories.remove(event.saga().toString());
    }
    return this;
  }

  /** Returns the requests without a reply, oldest first. */
  List<PendingRequest> pending() {
    return List.copyOf(pending.values());
  }

  /** Returns the sagas that are not known to have finished. */
  List<RequestKey> unfinished() {
    return stories.values().stream().map(SagaHistory::saga).toList();
  }

  Snapshot snapshot() {
    return new Snapshot(count, List.copyOf(stories.values()), pending());
  }

  /** Loads a snapshot into this empty state. */
  Participation restore(Snapshot snapshot) {
    count = snapshot.count();
    snapshot.stories().forEach(it -> stories.put(it.saga().toString(), it));
    snapshot.begun().forEach(it -> pending.put(it.number(), it));
    return this;
  }
}
