package dev.troupe.time.generation;

/**
 * The number of a leader's term. At one election per millisecond, its 64 bits last 292 million
 * years.
 *
 * @param number 0 before the first leader; increases with each election
 */
public record Generation(long number) implements Comparable<Generation> {

  /** The generation before the first election. It never has a leader. */
  public static final Generation NONE = new Generation(0);

  /**
   * @throws IllegalArgumentException if the number is negative
   */
  public Generation {
    if (number < 0) {
      throw new IllegalArgumentException("a generation is 0 or more, not " + number);
    }
  }

  /**
   * Returns the next generation.
   *
   * @throws ArithmeticException on overflow, because wrapping would make every earlier leader look
   *     newer
   */
  public Generation next() {
    return new Generation(Math.incrementExact(number));
  }

  public boolean isNewerThan(Generation other) {
    return number > other.number;
  }

  @Override
  public int compareTo(Generation other) {
    return Long.compare(number, other.number);
  }

  @Override
  public String toString() {
    return "generation " + number;
  }
}
