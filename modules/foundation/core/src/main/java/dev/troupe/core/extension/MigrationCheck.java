package dev.troupe.core.extension;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.core.codec.Codec;
import dev.troupe.core.codec.Shape;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeSet;

/**
 * Finds the changes that a new migration has forgotten. For each, it migrates made-up JSON of the
 * recorded shape, and looks whether that field is still the same.
 */
final class MigrationCheck {
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
  private static final String NUMBER =
      "(?i)byte|short|int|integer|long|float|double|Big\\w+|Number";
  private static final String TIME =
      "Instant|Duration|Date|Local\\w*(Date|Time)|(Offset|Zoned)DateTime";
  private static final String SUBTYPES = "subtypes by (EXISTING_)?PROPERTY ";

  final List<String> problems = new ArrayList<>();

  /** The changed paths for which the migration could not be run. */
  final List<String> unchecked = new ArrayList<>();

  private final SortedMap<String, String> before;
  private final SortedMap<String, String> now;
  private final Codec<?> codec;

  MigrationCheck(SortedMap<String, String> before, SortedMap<String, String> now, Codec<?> codec) {
    this.before = before;
    this.now = now;
    this.codec = codec;
    var paths = new TreeSet<>(before.keySet());
    paths.addAll(now.keySet());
    for (String path : paths) {
      if (version(before, path) < version(now, path)) {
        change(path).ifPresent(it -> check(path, it));
      }
    }
  }

  /** A top-level subtype may have a version of its own. */
  static int version(SortedMap<String, String> shape, String path) {
    return Math.max(
        Integer.parseInt(shape.getOrDefault("", "").replaceAll("\\D", "")),
        Compatibility.subtypeVersion(shape.get(path.replaceFirst("\\..*", ""))));
  }

  /** Describes a change that Jackson cannot make by itself. */
  private Optional<String> change(String path) {
    String parent = Compatibility.parent(path);
    String was = kind(before, path);
    String is = kind(now, path);
    if (kind(before, parent).isEmpty() || !kind(before, parent).equals(kind(now, parent))) {
      return Optional.empty();
    } else if (is.isEmpty() && Compatibility.isStoredField(was)) {
      return Optional.of(" was removed or renamed");
    } else if (was.isEmpty() && now.getOrDefault(path, "").startsWith(Shape.REQUIRED)) {
      return Optional.of(" is new and required")
          .filter(
              it ->
                  (!parent.isEmpty() || codec.initial().isEmpty())
                      && !now.containsValue(Shape.ALIAS));
    }
    boolean needsConversion =
        (was.matches(NUMBER) && is.matches(TIME + "|[bB]oolean|enum|list|set|map"))
            || (was.matches(TIME + "|String|[bB]oolean|enum")
                && is.matches(NUMBER + "|list|set|map"));
    return Optional.of(" changed from %s to %s".formatted(before.get(path), now.get(path)))
        .filter(it -> needsConversion);
  }

  private static String kind(SortedMap<String, String> shape, String path) {
    return shape.getOrDefault(path, "").replaceAll("^required | \\d+$", "");
  }

  private void check(String path, String change) {
    Optional<Boolean> isForgotten =
        Callbacks.call(() -> isUnchanged(path), failure -> Optional.empty());
    if (isForgotten.isEmpty()) {
      unchecked.add(path);
    } else if (isForgotten.get()) {
      problems.add(path + change + ", but the migration leaves it as it is: convert it there too");
    }
  }

  private Optional<Boolean> isUnchanged(String path) {
    JsonNode stored = sample("", path);
    JsonNode migrated = codec.migrations().migrate(version(before, path), stored.deepCopy());
    boolean isReached =
        !stored
            .at(pointer(before.containsKey(path) ? path : Compatibility.parent(path)))
            .isMissingNode();
    return Optional.of(stored.at(pointer(path)).equals(migrated.at(pointer(path))))
        .filter(it -> isReached);
  }

  private static String pointer(String path) {
    return path.replaceAll("\\|[^.]*", "").replace("[]", "/0").replace('.', '/');
  }

  /** Returns a value for a path, with the constants and subtypes that lead to the target. */
  private JsonNode sample(String path, String target) {
    String kind = path.isEmpty() ? new Shape(codec).rootKind() : kind(before, path);
    List<String> inner =
        before.tailMap(" ").keySet().stream()
            .filter(it -> Compatibility.parent(it).equals(path))
            .toList();
    if (kind.equals("enum") || kind.matches(SUBTYPES + ".*")) {
      String variant =
          inner.stream()
              .filter(it -> (target + ".").startsWith(it + "."))
              .findFirst()
              .orElseGet(inner::getFirst);
      String name = variant.substring(path.length() + 1);
      return kind.equals("enum")
          ? NODES.textNode(name)
          : ((ObjectNode) sample(variant, target)).put(kind.replaceFirst(SUBTYPES, ""), name);
    }
    return switch (kind) {
      case "object", Shape.SUBTYPE -> {
        var fields = NODES.objectNode();
        inner.stream()
            .filter(it -> Compatibility.isStoredField(kind(before, it)))
            .forEach(it -> fields.set(it.substring(path.length() + 1), sample(it, target)));
        yield fields;
      }
      case "list", "set" -> NODES.arrayNode().add(sample(path + "[]", target));
      case "map" -> NODES.objectNode().set("0", sample(path + "[]", target));
      case "boolean", "Boolean" -> NODES.booleanNode(true);
      case "Instant", "OffsetDateTime", "ZonedDateTime" -> NODES.textNode("2001-02-03T04:05:06Z");
      default -> kind.matches(NUMBER) ? NODES.numberNode(7) : NODES.textNode("7");
    };
  }
}
