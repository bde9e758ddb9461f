package dev.troupe.node.endpoints;

import dev.troupe.management.api.BadRequest;
import dev.troupe.membership.gossip.Profile.Property;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The body of {@code PUT /gossip/profile}.
 *
 * @param properties the properties to gossip, which replace the previous ones
 */
public record ProfileBody(Map<String, String> properties) {

  /** The limit is small because every update of the member's entry carries the properties. */
  static final int MAX_CHARACTERS = 500;

  /**
   * @throws BadRequest if a value is null, or the properties are too large
   */
  List<Property> asProperties() {
    if (properties == null || properties.containsValue(null)) {
      throw new BadRequest("properties: an object with string values, such as {\"zone\":\"a\"}");
    }
    int characters =
        properties.entrySet().stream()
            .mapToInt(property -> property.getKey().length() + property.getValue().length())
            .sum();
    if (characters > MAX_CHARACTERS) {
      throw new BadRequest(
          "properties: %d characters, but at most %d can be gossiped; store the rest elsewhere and gossip a reference"
              .formatted(characters, MAX_CHARACTERS));
    }
    return new TreeMap<>(properties)
        .entrySet().stream()
            .map(property -> new Property(property.getKey(), property.getValue()))
            .toList();
  }
}
