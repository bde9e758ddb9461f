package dev.troupe.resilience.deadline;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.deser.std.StdDeserializer;
import com.fasterxml.jackson.databind.ser.std.StdSerializer;
import java.io.IOException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.serialization.Serialization;

/** Serializes a deadline. */
final class DeadlineCodec {

  private static final Pattern HEADER = Pattern.compile("(\\d{1,8})([HMSmun])");
  private static final long MAX = 99_999_999;

  private DeadlineCodec() {}

  static String format(Duration left) {
    long millis = left.toMillis();
    return millis <= MAX ? millis + "m" : Math.min(MAX, left.toSeconds()) + "S";
  }

  static Duration parse(String value) {
    Matcher parts = HEADER.matcher(value.strip());
    if (!parts.matches()) {
      throw new IllegalArgumentException(
          "%s: %s is not a valid timeout: use up to 8 digits and one of H M S m u n, such as 1500m"
              .formatted(Deadline.HEADER, value));
    }
    ChronoUnit unit =
        switch (parts.group(2)) {
          case "H" -> ChronoUnit.HOURS;
          case "M" -> ChronoUnit.MINUTES;
          case "S" -> ChronoUnit.SECONDS;
          case "m" -> ChronoUnit.MILLIS;
          case "u" -> ChronoUnit.MICROS;
          default -> ChronoUnit.NANOS;
        };
    return Duration.of(Long.parseLong(parts.group(1)), unit);
  }

  /** Writes the remaining time in nanoseconds. */
  static final class Writer extends StdSerializer<Deadline> {
    Writer() {
      super(Deadline.class);
    }

    @Override
    public void serialize(Deadline deadline, JsonGenerator out, SerializerProvider provider)
        throws IOException {
      out.writeNumber(deadline.left().toNanos());
    }
  }

  /** Counts the remaining time from now, by the receiver's clock. */
  static final class Reader extends StdDeserializer<Deadline> {
    Reader() {
      super(Deadline.class);
    }

    @Override
    public Deadline deserialize(JsonParser in, DeserializationContext context) throws IOException {
      var system = Adapter.toTyped(Serialization.getCurrentTransportInformation().system());
      return Deadline.in(system, Duration.ofNanos(in.getLongValue()));
    }
  }
}
