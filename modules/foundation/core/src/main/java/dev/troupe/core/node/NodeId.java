package dev.troupe.core.node;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.regex.Pattern;

/**
 * The stable name of a node, which survives restarts and address changes. A node that has lost its
 * data has also lost its votes and promises, so its groups treat it as a non-member until it is
 * added again.
 *
 * @param name 1 to 64 letters, digits, {@code -}, {@code _} and {@code .}
 */
public record NodeId(@JsonValue String name) implements Comparable<NodeId> {

  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._-]{1,64}");

  /**
   * @throws IllegalArgumentException if the name is empty, longer than 64 or has other characters
   */
  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  public NodeId {
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "'" + name + "' is not a valid node id: use 1 to 64 letters, digits, '-', '_' or '.'");
    }
  }

  @Override
  public int compareTo(NodeId other) {
    return name.compareTo(other.name);
  }

  @Override
  public String toString() {
    return name;
  }
}
