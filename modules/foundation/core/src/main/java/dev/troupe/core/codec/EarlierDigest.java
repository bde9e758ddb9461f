package dev.troupe.core.codec;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.core.actor.PerSystem;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import org.apiguardian.api.API;

/**
 * How version 0.5 identifies a job or a command. It decides only where the key or the retry has no
 * {@link RequestDigest}, and only equal shapes prove a difference.
 *
 * @param shape a hash of the type's JSON form and version, and of which fields are filled
 */
@API(status = API.Status.INTERNAL)
public record EarlierDigest(int shape, long value) {
  private static final PerSystem<Map<String, Integer>> TYPES =
      new PerSystem<>(any -> new ConcurrentSkipListMap<>());

  /** Returns the digest, or throws {@link IllegalArgumentException} if the value is unwritable. */
  public static <T> EarlierDigest of(Codecs codecs, Codec<T> codec, T value) {
    try {
      var tree = new ObjectTree(codec, value);
      var unset = new TreeSet<String>();
      collectUnset(tree, tree.root, "", unset);
      int type =
          TYPES
              .in(codecs.system())
              .computeIfAbsent(codec.type().toCanonical(), any -> hashOfType(codec));
      return new EarlierDigest(type + unset.hashCode(), Fingerprint.of(tree));
    } catch (IOException e) {
      throw new IllegalArgumentException("Cannot write a request as JSON: " + e.getMessage(), e);
    }
  }

  private static int hashOfType(Codec<?> codec) {
    return new Shape(codec)
        .paths().entrySet().stream()
            .filter(it -> !it.getValue().equals(Shape.HELPER))
            .map(it -> it.getKey() + " " + it.getValue())
            .toList()
            .hashCode();
  }

  private static void collectUnset(ObjectTree tree, JsonNode node, String path, Set<String> to) {
    if (node.isArray()) {
      node.forEach(element -> collectUnset(tree, element, path + "/", to));
    }
    for (var field : node.properties()) {
      String inner = path + "/" + field.getKey();
      if (tree.beanAt(node).isPresent() && tree.isUnset(field.getValue())) {
        to.add(inner);
      }
      collectUnset(tree, field.getValue(), inner, to);
    }
  }
}
