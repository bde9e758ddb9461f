package dev.troupe.core.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Compares two stored requests by the fields that both have filled. Between a request and its
 * retry, a deploy may add a field or begin to fill one, so such a field proves no difference.
 */
final class CommonFields {
  /** A field of an object. Its path has no array indexes, since a set has no fixed order. */
  private record Field(ObjectNode owner, String name, String path) {}

  private CommonFields() {}

  static boolean areEqual(Codec<?> codec, String one, String other) throws IOException {
    var first = new ObjectTree(codec, codec.decode(one).value());
    var second = new ObjectTree(codec, codec.decode(other).value());
    Set<String> ignored = pathsAbsentFrom(stored(codec, one), first);
    ignored.addAll(pathsAbsentFrom(stored(codec, other), second));
    ignored.addAll(unsetPaths(first));
    ignored.addAll(unsetPaths(second));
    return fingerprintWithout(ignored, first) == fingerprintWithout(ignored, second);
  }

  /** Returns the paths of the fields that are null or empty. */
  static SortedSet<String> unsetPaths(ObjectTree tree) {
    var paths = new TreeSet<String>();
    fields(tree.root).stream()
        .filter(field -> tree.beanAt(field.owner).isPresent())
        .filter(field -> tree.isUnset(field.owner.get(field.name)))
        .forEach(field -> paths.add(field.path));
    return paths;
  }

  private static JsonNode stored(Codec<?> codec, String json) throws IOException {
    JsonNode whole = Mappers.tree(codec.mapper(), json);
    JsonNode wrapped = whole.path(Codec.METADATA).path("value");
    return wrapped.isMissingNode() ? whole : wrapped;
  }

  private static Set<String> pathsAbsentFrom(JsonNode stored, ObjectTree read) {
    var paths = new TreeSet<String>();
    fields(read.root).stream()
        .filter(field -> read.beanAt(field.owner).isPresent())
        .forEach(field -> paths.add(field.path));
    fields(stored).forEach(field -> paths.remove(field.path));
    return paths;
  }

  private static long fingerprintWithout(Set<String> paths, ObjectTree tree) {
    fields(tree.root).stream()
        .filter(field -> paths.contains(field.path))
        .forEach(field -> field.owner.remove(field.name));
    return Fingerprint.of(tree);
  }

  private static List<Field> fields(JsonNode root) {
    var fields = new ArrayList<Field>();
    collect(root, "", fields);
    return fields;
  }

  private static void collect(JsonNode node, String path, List<Field> fields) {
    if (node instanceof ObjectNode object) {
      for (var property : object.properties()) {
        var field = new Field(object, property.getKey(), path + "/" + property.getKey());
        fields.add(field);
        collect(property.getValue(), field.path, fields);
      }
    } else {
      node.forEach(element -> collect(element, path + "/", fields));
    }
  }
}
