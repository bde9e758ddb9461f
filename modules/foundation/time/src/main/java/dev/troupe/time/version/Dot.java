package dev.troupe.time.version;

import java.util.Comparator;

/**
 * The unique id of one write.
 *
 * @param replica the replica that coordinated the write; not blank, and without {@code =} and
 *     {@code ,}
 * @param counter increases on that replica, starting at 1; gaps are allowed
 */
public record Dot(String replica, long counter) implements Comparable<Dot> {

  private static final Comparator<Dot> ORDER =
      Comparator.comparing(Dot::replica).thenComparingLong(Dot::counter);

  /**
   * @throws IllegalArgumentException if the replica name is invalid or the counter is below 1
   */
  public Dot {
    checkReplica(replica);
    if (counter < 1) {
      throw new IllegalArgumentException("a dot's counter starts at 1, it cannot be " + counter);
    }
  }

  static void checkReplica(String replica) {
    if (replica.isBlank() || replica.indexOf('=') >= 0 || replica.indexOf(',') >= 0) {
      throw new IllegalArgumentException(
          "'"
              + replica
              + "' is not a valid replica name: it must not be blank or contain '=' or ','");
    }
  }

  /**
   * Orders by replica and then by counter. The order is for listing and says nothing about time.
   */
  @Override
  public int compareTo(Dot other) {
    return ORDER.compare(this, other);
  }

  @Override
  public String toString() {
    return replica + "=" + counter;
  }
}
