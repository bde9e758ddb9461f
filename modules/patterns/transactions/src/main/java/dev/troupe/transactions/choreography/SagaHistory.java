package dev.troupe.transactions.choreography;

import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.transactions.choreography.Choreography.Reaction;
import dev.troupe.transactions.saga.Facts;
import dev.troupe.transactions.saga.Known;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The history of one saga, as far as one node has received it. Immutable, and a stored format.
 *
 * @param events in the order of their arrival
 * @param begun the actions that this node's participant has been asked to perform
 */
record SagaHistory(RequestKey saga, List<DomainEvent> events, List<String> begun) {

  static SagaHistory empty(RequestKey saga) {
    return new SagaHistory(saga, List.of(), List.of());
  }

  /** Adds an event, unless it is a duplicate. */
  SagaHistory with(DomainEvent event) {
    return find(event.what()).isPresent()
        ? this
        : new SagaHistory(saga, Stream.concat(events.stream(), Stream.of(event)).toList(), begun);
  }

  SagaHistory withBegun(String action) {
    return new SagaHistory(saga, events, Stream.concat(begun.stream(), Stream.of(action)).toList());
  }

  Set<String> names() {
    var names = new TreeSet<String>();
    events.forEach(event -> names.add(event.what()));
    return names;
  }

  Optional<DomainEvent> find(String what) {
    return events.stream().filter(event -> event.what().equals(what)).findFirst();
  }

  /** Returns the input of the functions that build requests. */
  Known known(Choreography choreography) {
    var results = new TreeMap<String, Facts>();
    for (Reaction reaction : choreography.reactions()) {
      find(reaction.done()).ifPresent(event -> results.put(reaction.what(), event.facts()));
    }
    return new Known(saga.toString(), facts(choreography), results);
  }

  /** Returns the data with which the saga was started. */
  Facts facts(Choreography choreography) {
    return find(choreography.first()).map(DomainEvent::facts).orElse(Facts.NONE);
  }

  int version() {
    return events.stream().mapToInt(DomainEvent::version).reduce(1, Math::max);
  }

  Instant began() {
    return Instant.ofEpochMilli(events.getFirst().at());
  }

  Instant since() {
    return Instant.ofEpochMilli(events.getLast().at());
  }
}
