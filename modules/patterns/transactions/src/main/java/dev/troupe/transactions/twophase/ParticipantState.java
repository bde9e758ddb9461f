package dev.troupe.transactions.twophase;

import dev.troupe.transactions.twophase.Decision.Applied;
import dev.troupe.transactions.twophase.Participant.Acknowledged;
import dev.troupe.transactions.twophase.Participant.Ended;
import dev.troupe.transactions.twophase.Participant.Event;
import dev.troupe.transactions.twophase.Participant.Prepared;
import dev.troupe.transactions.twophase.Participant.Snapshot;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * The state of a participant. Immutable.
 *
 * @param values the committed data
 * @param prepared the prepared attempts, by transaction
 * @param locks the transaction that holds each locked key
 * @param unacknowledged the commits that the group does not yet know to be applied, by transaction
 */
record ParticipantState(
    PSortedMap<String, String> values,
    PSortedMap<String, Prepared> prepared,
    PSortedMap<String, String> locks,
    PSortedMap<String, Applied> unacknowledged) {

  static final ParticipantState EMPTY =
      new ParticipantState(TreePMap.empty(), TreePMap.empty(), TreePMap.empty(), TreePMap.empty());

  ParticipantState apply(Event event) {
    return switch (event) {
      case Prepared branch -> {
        var locked = locks;
        for (String key : branch.values().keySet()) {
          locked = locked.plus(key, branch.transaction());
        }
        yield new ParticipantState(
            values, prepared.plus(branch.transaction(), branch), locked, unacknowledged);
      }
      case Ended(String transaction, boolean committed) -> {
        Prepared branch = prepared.get(transaction);
        var applied = new Applied(transaction, branch.attempt());
        yield new ParticipantState(
            committed ? with(branch.values()) : values,
            prepared.minus(transaction),
            locks.minusAll(branch.values().keySet()),
            committed ? unacknowledged.plus(transaction, applied) : unacknowledged);
      }
      case Acknowledged(List<String> transactions) ->
          new ParticipantState(values, prepared, locks, unacknowledged.minusAll(transactions));
    };
  }

  /** The empty string deletes a key. So does null, which version 0.2 could persist. */
  private PSortedMap<String, String> with(SortedMap<String, String> changed) {
    var all = values;
    for (var value : changed.entrySet()) {
      all =
          value.getValue() == null || value.getValue().isEmpty()
              ? all.minus(value.getKey())
              : all.plus(value.getKey(), value.getValue());
    }
    return all;
  }

  /** Returns the values of these keys, with the empty string for a missing one. */
  SortedMap<String, String> values(List<String> keys) {
    var found = new TreeMap<String, String>();
    keys.forEach(key -> found.put(key, values.getOrDefault(key, "")));
    return found;
  }

  /**
   * Returns why a transaction cannot be prepared with these keys, if it cannot.
   *
   * <p>A name is not prepared again while this participant still repeats its acknowledgement of an
   * earlier commit. If that names no attempt, the group would count it for the new decision.
   */
  Optional<String> conflict(String transaction, List<String> keys) {
    if (unacknowledged.containsKey(transaction)) {
      return Optional.of("an earlier transaction with this name has committed here");
    }
    return prepared.containsKey(transaction)
        ? Optional.of("another attempt of this transaction is in progress")
        : keys.stream()
            .filter(locks::containsKey)
            .findFirst()
            .map(key -> "'%s' is locked by '%s'".formatted(key, locks.get(key)));
  }

  Optional<Prepared> prepared(String transaction) {
    return Optional.ofNullable(prepared.get(transaction));
  }

  Snapshot snapshot() {
    return new Snapshot(
        new TreeMap<>(values),
        List.copyOf(prepared.values()),
        List.of(),
        List.copyOf(unacknowledged.values()));
  }

  static ParticipantState restore(Snapshot snapshot) {
    var unacknowledged = new TreeMap<String, Applied>();
    snapshot.owed().forEach(name -> unacknowledged.put(name, new Applied(name, "")));
    snapshot.unacknowledged().forEach(it -> unacknowledged.put(it.transaction(), it));
    var state =
        new ParticipantState(
            TreePMap.from(snapshot.values()),
            TreePMap.empty(),
            TreePMap.empty(),
            TreePMap.from(unacknowledged));
    for (Prepared branch : snapshot.prepared()) {
      state = state.apply(branch);
    }
    return state;
  }
}
