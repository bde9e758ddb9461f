package dev.troupe.core.codec;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntBiFunction;
import java.util.function.ToIntFunction;

/**
 * Finds the element that was read from each element of a stored array. A set or a constructor may
 * have reordered the elements at any depth, and another build may have other fields and values.
 */
final class ElementPairs {
  /**
   * A stored element and its counterpart.
   *
   * @param isGuess whether a different element could be the counterpart
   */
  record Pair(JsonNode stored, JsonNode seen, boolean isGuess) {}

  private static final List<ToIntBiFunction<ElementKeys, JsonNode>> KEYS =
      List.of(
          ElementKeys::byCommonPaths,
          ElementKeys::byCommonPathsInOrder,
          ElementKeys::byUnchangedPaths);

  /** The elements that remain may have other paths in common, as those of one subtype do. */
  private static final int ROUNDS = 2;

  /** A conversion usually keeps this order, so comparing in it shows what was lost. */
  private static final Comparator<JsonNode> BY_VALUE =
      Comparator.<JsonNode>comparingDouble(JsonNode::asDouble).thenComparing(JsonNode::toString);

  private final JsonNode stored;
  private final JsonNode seen;
  private final Conversions conversions;
  private final Map<Integer, JsonNode> unpairedStored = new LinkedHashMap<>();
  private final Map<Integer, JsonNode> unpairedSeen = new LinkedHashMap<>();
  private final List<Pair> pairs = new ArrayList<>();
  private boolean mayBeReordered;

  private ElementPairs(JsonNode stored, JsonNode seen, boolean isSet, Conversions conversions) {
    this.stored = stored;
    this.seen = seen;
    this.conversions = conversions;
    stored.forEach(it -> unpairedStored.put(unpairedStored.size(), it));
    seen.forEach(it -> unpairedSeen.put(unpairedSeen.size(), it));
    mayBeReordered = isSet;
  }

  /**
   * Returns a pair for each stored element.
   *
   * @param seen has at least as many elements
   */
  static List<Pair> of(JsonNode stored, JsonNode seen, boolean isSet, Conversions conversions) {
    var all = new ElementPairs(stored, seen, isSet, conversions);
    if (stored.equals(seen)) {
      all.pairByIndex(false);
    } else {
      all.pairByContent();
    }
    return all.pairs;
  }

  private void pairByIndex(boolean isGuess) {
    List.copyOf(unpairedStored.keySet()).forEach(index -> pair(index, index, isGuess));
  }

  private void pairByContent() {
    for (int round = 0; round < ROUNDS; round++) {
      KEYS.forEach(key -> pairBy(key, false));
    }
    if (mayBeReordered) {
      KEYS.forEach(key -> pairBy(key, true));
      guess(List.copyOf(unpairedStored.keySet()), List.copyOf(unpairedSeen.keySet()));
    } else {
      pairByIndex(unpairedSeen.size() > 1);
    }
  }

  /** Pairs the elements with equal keys. That is a guess if the candidates differ. */
  private void pairBy(ToIntBiFunction<ElementKeys, JsonNode> key, boolean mayGuess) {
    if (unpairedStored.isEmpty() || unpairedSeen.size() == 1) {
      return;
    }
    var keys = new ElementKeys(unpairedStored.values(), unpairedSeen.values(), conversions);
    var candidatesByKey = indexesBy(unpairedSeen, it -> key.applyAsInt(keys, it));
    for (var group : indexesBy(unpairedStored, it -> key.applyAsInt(keys, it)).entrySet()) {
      List<Integer> candidates = candidatesByKey.getOrDefault(group.getKey(), List.of());
      boolean areEnough = candidates.size() >= group.getValue().size();
      if (areEnough && areAlike(candidates)) {
        pairInPlace(group.getValue(), candidates);
      } else if (areEnough && mayGuess) {
        guess(group.getValue(), candidates);
      }
    }
  }

  private boolean areAlike(List<Integer> candidates) {
    return candidates.stream().allMatch(it -> seen.get(it).equals(seen.get(candidates.getFirst())));
  }

  /**
   * Keeps their order or index, since equal elements of a list may have different unknown fields.
   */
  private void pairInPlace(List<Integer> indexes, List<Integer> candidates) {
    var free = new LinkedHashSet<>(candidates);
    var moved = new ArrayList<Integer>();
    for (int index : indexes) {
      if (candidates.size() > indexes.size() && free.remove(index)) {
        pair(index, index, false);
      } else {
        moved.add(index);
      }
    }
    moved.forEach(index -> pair(index, free.removeFirst(), false));
  }

  private void guess(List<Integer> indexes, List<Integer> candidates) {
    var counterparts = sorted(candidates, seen).iterator();
    sorted(indexes, stored).forEach(it -> pair(it, counterparts.next(), candidates.size() > 1));
  }

  private void pair(int storedIndex, int seenIndex, boolean isGuess) {
    unpairedStored.remove(storedIndex);
    unpairedSeen.remove(seenIndex);
    pairs.add(new Pair(stored.get(storedIndex), seen.get(seenIndex), isGuess));
    mayBeReordered |= storedIndex != seenIndex;
  }

  private static List<Integer> sorted(List<Integer> indexes, JsonNode array) {
    return indexes.stream().sorted(Comparator.comparing(array::get, BY_VALUE)).toList();
  }

  private static Map<Integer, List<Integer>> indexesBy(
      Map<Integer, JsonNode> elements, ToIntFunction<JsonNode> key) {
    var groups = new LinkedHashMap<Integer, List<Integer>>();
    elements.forEach(
        (index, element) ->
            groups.computeIfAbsent(key.applyAsInt(element), any -> new ArrayList<>()).add(index));
    return groups;
  }
}
