package dev.troupe.transactions.choreography;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * The versions of one choreography that a node knows.
 *
 * @param current the version of new sagas
 * @param all including the current one
 */
record Versions(Choreography current, List<Choreography> all) {

  static Versions of(Choreography current) {
    return new Versions(current, List.of(current));
  }

  Versions with(List<Choreography> others) {
    var more = new ArrayList<>(all);
    more.addAll(others);
    var numbers = new TreeSet<Integer>();
    for (Choreography it : more) {
      if (!it.name().equals(current.name()) || !it.first().equals(current.first())) {
        throw new IllegalArgumentException(
            "'%s' with first event '%s' is not a version of '%s' with first event '%s': all versions must agree on both"
                .formatted(it.name(), it.first(), current.name(), current.first()));
      }
      if (!numbers.add(it.version())) {
        throw new IllegalArgumentException(
            "choreography %s has version %d twice: give one of them another number with version(n)"
                .formatted(it.name(), it.version()));
      }
    }
    return new Versions(current, List.copyOf(more));
  }

  /** Returns the version of an event's saga. An event that names none belongs to version 1. */
  Optional<Choreography> of(DomainEvent event) {
    return all.stream()
        .filter(
            it ->
                event.version() == 0
                    ? it.version() == 1
                    : it.version() == event.version() && it.checksum() == event.checksum())
        .findFirst();
  }

  /** Returns the version of a saga; empty if this node does not know it. */
  Optional<Choreography> of(SagaHistory saga) {
    return saga.events().stream().max(Comparator.comparing(DomainEvent::version)).flatMap(this::of);
  }

  /**
   * Returns the participants that must receive an event, including any that no version here has.
   */
  List<String> recipients(DomainEvent event) {
    return of(event)
        .map(Choreography::participants)
        .orElseGet(() -> event.participants().isEmpty() ? participants() : event.participants());
  }

  /** Returns the participants of any version. */
  List<String> participants() {
    return all.stream().flatMap(it -> it.participants().stream()).distinct().toList();
  }
}
