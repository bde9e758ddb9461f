package dev.troupe.core.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NumericNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.ObjIntConsumer;

/**
 * Gives equal keys to the elements that are equal at certain paths. A path has field names, but no
 * indexes. Paths and keys are numbers, so that their size does not grow with the depth.
 */
final class ElementKeys {
  private static final int ROOT = -1;
  private static final int NOTHING = -1;

  private final Map<String, Integer> numbers = new LinkedHashMap<>();
  private final Set<Integer> common = new LinkedHashSet<>();
  private final Set<Integer> unchanged = new LinkedHashSet<>();
  private final Conversions conversions;

  ElementKeys(Collection<JsonNode> stored, Collection<JsonNode> seen, Conversions conversions) {
    this.conversions = conversions;
    var before = new LinkedHashMap<Integer, Map<String, Integer>>();
    var after = new LinkedHashMap<Integer, Map<String, Integer>>();
    stored.forEach(it -> countContents(it, ROOT, before));
    seen.forEach(it -> countContents(it, ROOT, after));
    before.keySet().stream().filter(after::containsKey).forEach(common::add);
    before.entrySet().retainAll(after.entrySet());
    unchanged.addAll(before.keySet());
  }

  /** Uses the paths that both sides have, and ignores the order of inner arrays. */
  int byCommonPaths(JsonNode element) {
    return key(element, ROOT, common, false);
  }

  int byCommonPathsInOrder(JsonNode element) {
    return key(element, ROOT, common, true);
  }

  /** Uses the paths at which both sides have the same values, equally often. */
  int byUnchangedPaths(JsonNode element) {
    return key(element, ROOT, unchanged, false);
  }

  private void countContents(JsonNode node, int path, Map<Integer, Map<String, Integer>> counts) {
    if (!node.isObject()) {
      counts
          .computeIfAbsent(path, any -> new LinkedHashMap<>())
          .merge(content(node), 1, Integer::sum);
    }
    forEachChild(node, path, (child, inner) -> countContents(child, inner, counts));
  }

  private int key(JsonNode node, int path, Set<Integer> paths, boolean keepsOrder) {
    var children = new ArrayList<Integer>();
    forEachChild(node, path, (child, inner) -> children.add(key(child, inner, paths, keepsOrder)));
    children.removeIf(it -> it == NOTHING);
    if (node.isObject() || !keepsOrder) {
      Collections.sort(children);
    }
    String content = !node.isObject() && paths.contains(path) ? content(node) : "";
    return content.isEmpty() && children.isEmpty()
        ? NOTHING
        : number(path + children.toString() + content);
  }

  /** Skips the fields without a value, which another build may omit. */
  private void forEachChild(JsonNode node, int path, ObjIntConsumer<JsonNode> withItsPath) {
    if (node.isArray()) {
      int inner = number(path + "*");
      node.forEach(element -> withItsPath.accept(element, inner));
    }
    for (var field : node.properties()) {
      if (!Mismatch.isEmpty(field.getValue())) {
        withItsPath.accept(field.getValue(), number(path + "." + field.getKey()));
      }
    }
  }

  private int number(String text) {
    return numbers.computeIfAbsent(text, any -> numbers.size());
  }

  private String content(JsonNode value) {
    JsonNode node = conversions.forPairing(value);
    if (node instanceof NumericNode number && !number.isNaN()) {
      return number.decimalValue().stripTrailingZeros().toString();
    }
    return node.getNodeType() + ":" + (node.isArray() ? node.size() : node.asText());
  }
}
