package dev.troupe.replication.partition;

import dev.troupe.core.node.NodeId;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The replicas of a partition.
 *
 * @param epoch rises with each change
 * @param now the current replicas
 * @param next the replicas after the move in progress; equal to {@code now} if there is none
 */
public record Homes(long epoch, List<NodeId> now, List<NodeId> next) {

  private static final Pattern TEXT = Pattern.compile("(\\d{1,18}) (\\S+) (\\S+)");

  public Homes {
    now = List.copyOf(now);
    next = List.copyOf(next);
  }

  /** Returns the replicas of a partition that is not moving. */
  public static Homes of(long epoch, List<NodeId> replicas) {
    return new Homes(epoch, replicas, replicas);
  }

  public boolean isMoving() {
    return !now.equals(next);
  }

  /** Returns the current replicas, followed by the new ones. */
  public List<NodeId> all() {
    return !isMoving() ? now : Stream.concat(now.stream(), next.stream()).distinct().toList();
  }

  /** Returns whether the partition is moving to this node. */
  public boolean isNew(NodeId node) {
    return next.contains(node) && !now.contains(node);
  }

  /** Returns the next epoch, in which the partition starts to move to these nodes. */
  public Homes movingTo(List<NodeId> others) {
    return new Homes(epoch + 1, now, others);
  }

  /** Returns the next epoch, in which the move is complete. */
  public Homes moved() {
    return of(epoch + 1, next);
  }

  /** Returns the text form that {@link #parse} reads, such as {@code 3 n1,n2 n1,n4}. */
  public String text() {
    return "%d %s %s".formatted(epoch, text(now), text(next));
  }

  private static String text(List<NodeId> nodes) {
    return nodes.stream().map(NodeId::name).collect(Collectors.joining(","));
  }

  /**
   * Parses the result of {@link #text}.
   *
   * @throws IllegalArgumentException if the text is malformed
   */
  public static Homes parse(String text) {
    var match = TEXT.matcher(text);
    if (!match.matches()) {
      throw new IllegalArgumentException(
          "Invalid replicas '%s'. Expected the epoch, the current and the next replicas, such as 3 n1,n2 n1,n4"
              .formatted(text));
    }
    return new Homes(Long.parseLong(match.group(1)), nodes(match.group(2)), nodes(match.group(3)));
  }

  private static List<NodeId> nodes(String text) {
    return Arrays.stream(text.split(",")).map(NodeId::new).toList();
  }
}
