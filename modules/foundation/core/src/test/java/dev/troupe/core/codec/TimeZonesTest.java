package dev.troupe.core.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonFormat;
import dev.troupe.core.extension.JsonValues;
import java.io.IOException;
import java.sql.Date;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TimeZone;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A stored value does not depend on the time zone of the JVM that writes or reads it. */
@Isolated("sets the JVM's time zone")
class TimeZonesTest {
  record Invoice(Date due) {}

  record Formatted(@JsonFormat(pattern = "yyyy-MM-dd") Date due) {}

  record Outer<T>(T field, List<T> list, Map<String, T> map) {}

  private static final LoggingNode NODE = new LoggingNode("");
  private static final List<String> ZONES =
      List.of("UTC", "Europe/Berlin", "America/New_York", "Pacific/Kiritimati");
  private static final LocalDate DAY = LocalDate.of(2027, 3, 4);

  /** The samples with a {@code java.sql.Date} at midnight, by the type of their field. */
  private static final int AS_UTIL_DATE = 42;

  private static final int AS_SQL_DATE = 45;

  /** Their setters or getters read the clock. */
  private static final Set<Integer> WITH_CLOCK = Set.of(119, 140);

  private final TimeZone original = TimeZone.getDefault();

  @AfterEach
  void restoreZone() {
    TimeZone.setDefault(original);
  }

  @AfterAll
  static void stop() {
    NODE.close();
  }

  private static void moveTo(String zone) {
    TimeZone.setDefault(TimeZone.getTimeZone(zone));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void acceptedSampleReadsTheSameInEveryZone(boolean isNested) throws IOException {
    for (String writer : ZONES) {
      moveTo(writer);
      List<Types.Sample> samples = Types.all();
      for (int id = 0; id < samples.size(); id++) {
        moveTo(writer);
        Codec<Object> codec = codec(samples.get(id), isNested);
        Optional<Decoded<Object>> stored = encode(samples.get(id), isNested);
        if (stored.isEmpty() || WITH_CLOCK.contains(id)) {
          continue;
        }
        String expected = codec.writer().writeValueAsString(stored.get().value());
        for (String reader : ZONES) {
          moveTo(reader);
          Object read = codec.decode(stored.get().json()).exactValue();
          assertThat(codec.writer().writeValueAsString(read))
              .as("sample %d, written in %s and read in %s", id, writer, reader)
              .isEqualTo(expected);
        }
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void onlySqlDatesAreRejectedBecauseOfTheZone(boolean isNested) {
    Set<Integer> inUtc = rejected("UTC", isNested);

    assertThat(rejected("America/New_York", isNested))
        .filteredOn(id -> !inUtc.contains(id))
        .containsExactly(AS_UTIL_DATE);
    assertThat(rejected("Europe/Berlin", isNested))
        .filteredOn(id -> !inUtc.contains(id))
        .containsExactly(AS_UTIL_DATE, AS_SQL_DATE);
  }

  @Test
  void sqlDateOfAResultKeepsItsDayInEveryZone() {
    var invoices = NODE.values(Invoice.class);
    for (String writer : ZONES) {
      moveTo(writer);
      String json = invoices.writeResult(NODE.system, new Invoice(Date.valueOf(DAY)));

      assertThat(json).isEqualTo("{\"due\":\"2027-03-04\"}\t");
      for (String reader : ZONES) {
        moveTo(reader);
        assertThat(invoices.readOfAnyBuild(json).due().toLocalDate()).as(reader).isEqualTo(DAY);
      }
    }
  }

  @Test
  void sqlDateOfAnOutboxKeepsItsDayWestOfUtc() {
    moveTo("America/New_York");
    var payloads = JsonValues.plain(NODE.system, Invoice.class);
    var invoice = new Invoice(Date.valueOf(DAY));

    assertThat(payloads.readOfAnyBuild(payloads.write(invoice))).isEqualTo(invoice);
  }

  /** Jackson gives an application such a date when it parses a request. */
  @Test
  void sqlDateAtMidnightInUtcStillComesBackEqualEastOfUtc() {
    moveTo("Europe/Berlin");
    var invoices = NODE.values(Invoice.class);
    var parsed = new Invoice(new Date(Instant.parse("2027-03-04T00:00:00Z").toEpochMilli()));

    assertThat(invoices.read(invoices.write(parsed))).isEqualTo(parsed);
  }

  @ParameterizedTest
  @ValueSource(strings = {"Europe/Berlin", "America/New_York"})
  void formatThatMovesASqlDateToAnotherDayIsRejected(String zone) {
    moveTo(zone);

    assertThatThrownBy(() -> NODE.values(Formatted.class).write(new Formatted(Date.valueOf(DAY))))
        .hasMessageContainingAll("Formatted.due", "LocalDate");
  }

  @Test
  void formatMayLeaveOutTheDayOfASqlDate() {
    record Monthly(@JsonFormat(pattern = "yyyy-MM") Date due) {}
    moveTo("UTC");

    assertThat(NODE.values(Monthly.class).write(new Monthly(Date.valueOf(DAY))))
        .contains("\"2027-03\"");
  }

  private static Set<Integer> rejected(String zone, boolean isNested) {
    moveTo(zone);
    List<Types.Sample> samples = Types.all();
    var ids = new TreeSet<Integer>();
    for (int id = 0; id < samples.size(); id++) {
      if (!WITH_CLOCK.contains(id) && encode(samples.get(id), isNested).isEmpty()) {
        ids.add(id);
      }
    }
    return ids;
  }

  private static Optional<Decoded<Object>> encode(Object sample, boolean isNested) {
    Object value = isNested ? new Outer<>(sample, List.of(sample), Map.of("k", sample)) : sample;
    try {
      return Optional.of(codec(sample, isNested).encode(value));
    } catch (IllegalArgumentException rejected) {
      return Optional.empty();
    }
  }

  private static Codec<Object> codec(Object sample, boolean isNested) {
    var codecs = Codecs.get(NODE.system);
    var mapper = codecs.mapper(sample.getClass());
    var type =
        isNested
            ? mapper.getTypeFactory().constructParametricType(Outer.class, sample.getClass())
            : mapper.constructType(sample.getClass());
    return codecs.of(mapper, type, Codec.Use.COPIED, Optional.empty());
  }
}
