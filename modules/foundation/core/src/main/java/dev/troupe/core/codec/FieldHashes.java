package dev.troupe.core.codec;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Comparator;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Hashes each filled field of a value. One hash covers that field in all elements of a collection,
 * so their number depends on the type and not on the data. They are stored, and must never change.
 */
final class FieldHashes {
  /**
   * @param name a hash of the names that lead to it
   */
  private record Field(int depth, long name) {}

  private final Predicate<JsonNode> isBean;
  private final Predicate<JsonNode> isSet;
  private final Predicate<JsonNode> isUnset;
  private final Map<Field, Long> fields =
      new TreeMap<>(Comparator.comparingInt(Field::depth).thenComparingLong(Field::name));
  private final long whole;

  private FieldHashes(
      JsonNode root,
      Predicate<JsonNode> isBean,
      Predicate<JsonNode> isSet,
      Predicate<JsonNode> isUnset) {
    this.isBean = isBean;
    this.isSet = isSet;
    this.isUnset = isUnset;
    this.whole = add(root, new Field(0, 0), 0);
  }

  static FieldHashes of(ObjectTree tree) {
    return new FieldHashes(
        tree.root, it -> tree.beanAt(it).isPresent(), tree::isSet, tree::isUnset);
  }

  /** Without the type, any object may be a record, and any array a set. */
  static FieldHashes ofUntyped(JsonNode root) {
    return new FieldHashes(
        root,
        JsonNode::isObject,
        JsonNode::isArray,
        it -> it.isNull() || (it.isContainerNode() && it.isEmpty()));
  }

  /**
   * Adds a node to its field, and returns the hash of all its content.
   *
   * @param position a hash of the indexes and map keys that lead to it
   */
  private long add(JsonNode node, Field field, long position) {
    long sum = hash(position, textOf(node));
    fields.merge(field, sum, Long::sum);
    for (int i = 0; node.isArray() && i < node.size(); i++) {
      sum += add(node.get(i), field, mix(position, isSet.test(node) ? -1 : i));
    }
    for (var it : node.properties()) {
      if (!isBean.test(node)) {
        sum += add(it.getValue(), field, hash(position, it.getKey()));
      } else if (!isUnset.test(it.getValue())) {
        sum +=
            add(it.getValue(), new Field(field.depth + 1, hash(field.name, it.getKey())), position);
      }
    }
    return mix(field.name, sum);
  }

  /** A deploy may change a number's class, or make it a string. */
  private static String textOf(JsonNode node) {
    return switch (node.getNodeType()) {
      case OBJECT -> "{";
      case ARRAY -> "[";
      case NULL -> "";
      case NUMBER -> {
        var number = node.decimalValue().stripTrailingZeros();
        yield "=" + (Math.abs(number.scale()) < 100 ? number.toPlainString() : number);
      }
      default -> "=" + node.asText();
    };
  }

  int ofWhole() {
    return (int) whole;
  }

  int ofNames() {
    return (int) fields.keySet().stream().mapToLong(Field::name).sum();
  }

  /** Returns the hashes of at most this many values, by the hashes of their names. */
  SortedMap<Integer, Integer> outermost(int max) {
    var first = new TreeMap<Integer, Integer>();
    fields.entrySet().stream()
        .limit(max)
        .forEach(it -> first.put((int) it.getKey().name, it.getValue().intValue()));
    return first;
  }

  private static long hash(long seed, String text) {
    long hash = mix(seed, text.length());
    for (int i = 0; i < text.length(); i++) {
      hash = mix(hash, text.charAt(i));
    }
    return hash;
  }

  /** Ends with the finalizer of SplitMix64. */
  private static long mix(long seed, long value) {
    long bits = (seed + 1) * 0x9E3779B97F4A7C15L + value;
    bits = (bits ^ (bits >>> 30)) * 0xBF58476D1CE4E5B9L;
    bits = (bits ^ (bits >>> 27)) * 0x94D049BB133111EBL;
    return bits ^ (bits >>> 31);
  }
}
