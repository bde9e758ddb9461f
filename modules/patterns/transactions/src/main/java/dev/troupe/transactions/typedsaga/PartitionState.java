package dev.troupe.transactions.typedsaga;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.troupe.core.Wire;
import dev.troupe.journal.rows.WithRows;
import dev.troupe.transactions.passivation.ItemsMoved;
import dev.troupe.transactions.passivation.Pages;
import dev.troupe.transactions.passivation.Passivation.Item;
import dev.troupe.transactions.passivation.RowState;
import dev.troupe.transactions.saga.StartTime;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The state of one partition of a participant: the items in its heap, and where the others are.
 * Mutable.
 */
final class PartitionState {

  /** The persisted event after which the original partition changes no state. */
  record Split() implements Wire {}

  /** The persisted event that takes a state from the original partition. */
  record Adopted(String key, String json) implements Wire {}

  /** The persisted event that brings an item back into the heap. */
  record Activated(Item item) implements Wire {}

  /** Version 0.3 cannot read this, and so cannot miss the states that are elsewhere. */
  record Snapshot(ParticipantState resident, Pages.Rewritten pages) implements Wire {}

  /** A build without rows cannot read this, and so cannot miss them. */
  record RowSnapshot(Snapshot rest, RowState rows) implements Wire {}

  /** The prefixes of the two kinds of items: the state of a key, and the outcomes of a saga. */
  static final String VALUE = "v";

  static final String OUTCOMES = "o";

  private static final ObjectMapper JSON = new ObjectMapper();

  final ParticipantState resident;
  final Pages pages = new Pages();

  /** All states, and the outcomes of sagas that have been unfinished for long. Not persisted. */
  final SequencedSet<String> idle = new LinkedHashSet<>();

  boolean isSplit;
  RowState rows = RowState.NONE;

  PartitionState(ParticipantState resident, boolean isSplit) {
    this.resident = resident;
    this.isSplit = isSplit;
    resident.values().keySet().forEach(key -> idle.add(VALUE + key));
  }

  static PartitionState restore(Wire snapshot) {
    if (snapshot instanceof RowSnapshot it) {
      var state = restore(it.rest());
      state.rows = it.rows();
      return state;
    }
    if (snapshot instanceof Snapshot(var resident, var pages)) {
      var state = new PartitionState(resident, true);
      state.pages.apply(pages);
      return state;
    }
    return new PartitionState((ParticipantState) snapshot, false);
  }

  Wire snapshot() {
    if (!isSplit) {
      return resident;
    }
    var rest = new Snapshot(resident, pages.snapshot());
    return rows.inUse() ? new RowSnapshot(rest, rows) : rest;
  }

  PartitionState apply(Wire event) {
    switch (WithRows.unwrap(event)) {
      case Split it -> isSplit = true;
      case Adopted(var key, var json) -> put(key, json);
      case Activated(var item) -> {
        pages.activated(item.key());
        activate(item);
      }
      case ItemsMoved it -> {
        rows = it.rows();
        it.out().forEach(this::remove);
        it.in().forEach(this::activate);
      }
      case Pages.Rewritten it -> {
        pages.apply(it);
        it.passivated().forEach(this::remove);
      }
      default -> {
        var decided = (ParticipantState.Decided) event;
        resident.apply(decided);
        decided.change().ifPresent(it -> idle.addLast(VALUE + it.key()));
      }
    }
    return this;
  }

  private void put(String key, String json) {
    resident.values().put(key, json);
    idle.addLast(VALUE + key);
  }

  private Map<String, ?> mapOf(String item) {
    return item.startsWith(VALUE) ? resident.values() : resident.outcomes();
  }

  void remove(String item) {
    mapOf(item).remove(item.substring(1));
    idle.remove(item);
  }

  /** Returns the items of a request that are not in the heap. */
  List<String> missing(Optional<String> key, Optional<String> saga) {
    return Stream.concat(key.map(VALUE::concat).stream(), saga.map(OUTCOMES::concat).stream())
        .filter(it -> !mapOf(it).containsKey(it.substring(1)))
        .toList();
  }

  ParticipantProtocol.Inherited inheritance(String key, Optional<String> saga) {
    return new ParticipantProtocol.Inherited(
        Optional.ofNullable(resident.values().get(key)),
        new TreeMap<>(saga.map(resident.outcomes()::get).orElseGet(TreeMap::new)),
        !resident.values().isEmpty() || pages.size() > 0 || rows.items() > 0,
        !resident.outcomes().isEmpty());
  }

  /** Returns the events that add what this partition lacks. Whatever it has is newer. */
  List<Wire> adopt(String key, Optional<String> saga, ParticipantProtocol.Inherited inherited) {
    var events = new ArrayList<Wire>();
    var known = saga.map(resident.outcomes()::get).orElseGet(TreeMap::new);
    inherited
        .outcomes()
        .forEach(
            (entry, detail) -> {
              if (!known.containsKey(entry)) {
                events.add(
                    new ParticipantState.Decided(
                        saga.orElseThrow(),
                        known.isEmpty() && events.isEmpty(),
                        entry,
                        detail,
                        Optional.empty(),
                        StartTime.UNKNOWN));
              }
            });
    inherited
        .value()
        .filter(any -> !resident.values().containsKey(key))
        .ifPresent(json -> events.add(new Adopted(key, json)));
    return events;
  }

  /**
   * @param nextCheck when to ask again whether the saga of these outcomes has finished
   */
  Item encode(String item, Instant nextCheck) {
    Object value = mapOf(item).get(item.substring(1));
    return value instanceof String json
        ? new Item(item, json.getBytes(StandardCharsets.UTF_8), Long.MAX_VALUE)
        : new Item(
            item,
            JSON.valueToTree(value).toString().getBytes(StandardCharsets.UTF_8),
            nextCheck.toEpochMilli());
  }

  private void activate(Item item) {
    if (item.key().startsWith(VALUE)) {
      put(item.key().substring(1), new String(item.value(), StandardCharsets.UTF_8));
      return;
    }
    try {
      resident
          .outcomes()
          .put(
              item.key().substring(1),
              JSON.readValue(item.value(), new TypeReference<TreeMap<String, String>>() {}));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
