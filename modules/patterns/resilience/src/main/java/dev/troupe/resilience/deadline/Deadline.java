package dev.troupe.resilience.deadline;

import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import dev.troupe.core.live.ClockSetup;
import dev.troupe.core.node.MonotonicClock;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * The time after which a reply is useless. It travels with the request, as a field of a message or
 * in the HTTP header {@link #HEADER}. What is sent is the remaining time, so clocks need not be
 * synchronised.
 */
@JsonSerialize(using = DeadlineCodec.Writer.class)
@JsonDeserialize(using = DeadlineCodec.Reader.class)
public final class Deadline {

  /** The HTTP header, as defined by gRPC. */
  public static final String HEADER = "grpc-timeout";

  /** Pekko's scheduler rejects longer delays when its tick is shortest. */
  private static final Duration LONGEST = Duration.ofDays(20);

  private final MonotonicClock clock;
  private final long nanos;

  private Deadline(MonotonicClock clock, long nanos) {
    this.clock = clock;
    this.nanos = nanos;
  }

  /** Returns a deadline this far from now, but at most 20 days. */
  public static Deadline in(ActorSystem<?> system, Duration time) {
    return in(ClockSetup.clock(system), time);
  }

  /** Returns a deadline this far from now by the given clock, but at most 20 days. */
  public static Deadline in(MonotonicClock clock, Duration time) {
    return new Deadline(clock, clock.nanos() + capped(time).toNanos());
  }

  private static Duration capped(Duration time) {
    return time.isNegative() ? Duration.ZERO : time.compareTo(LONGEST) > 0 ? LONGEST : time;
  }

  /**
   * Parses the value of the HTTP header.
   *
   * @throws IllegalArgumentException if it is malformed
   */
  public static Deadline parse(ActorSystem<?> system, String value) {
    return in(system, DeadlineCodec.parse(value));
  }

  /** Returns the value for the HTTP header, in milliseconds if that fits its eight digits. */
  public String header() {
    return DeadlineCodec.format(left());
  }

  /** Returns the remaining time; zero once the deadline has passed. */
  public Duration left() {
    return Duration.ofNanos(Math.max(0, nanos - clock.nanos()));
  }

  public boolean hasPassed() {
    return clock.nanos() >= nanos;
  }

  /** Returns the earlier of this deadline and one this far from now. */
  public Deadline within(Duration time) {
    long other = clock.nanos() + capped(time).toNanos();
    return other < nanos ? new Deadline(clock, other) : this;
  }

  /**
   * Returns an earlier deadline for the callee, so that its reply or failure arrives in time.
   *
   * @param reserve the fraction of the remaining time to subtract, from 0 to 1
   */
  public Deadline earlier(double reserve) {
    return new Deadline(clock, nanos - (long) (left().toNanos() * reserve));
  }

  /** Returns the remaining time, such as {@code 1.5 s}. */
  @Override
  public String toString() {
    return left().toMillis() / 1000.0 + " s";
  }
}
