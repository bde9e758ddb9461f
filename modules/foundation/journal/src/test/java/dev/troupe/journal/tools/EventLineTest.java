package dev.troupe.journal.tools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.journal.EventCodec;
import dev.troupe.journal.store.StoredEvent;
import dev.troupe.journal.store.StoredEvent.Content;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class EventLineTest {

  private static final String[] TEXTS = {
    "", "order-1", "größer €", "😀", "\"quoted\\\"", "a\tb\r\nc", "\u0000", "\u2028", "\u007f", "{}"
  };

  private static String text(Random random) {
    return TEXTS[random.nextInt(TEXTS.length)];
  }

  private static Content content(Random random) {
    byte[] bytes = new byte[random.nextInt(20)];
    random.nextBytes(bytes);
    boolean isText = random.nextBoolean();
    return new Content(
        random.nextInt(),
        text(random),
        isText ? text(random).getBytes(StandardCharsets.UTF_8) : bytes);
  }

  static StoredEvent event(Random random) {
    return new StoredEvent(
        text(random),
        text(random),
        random.nextLong(1L << 45),
        content(random),
        random.nextInt(3) == 0 ? Optional.of(content(random)) : Optional.empty(),
        IntStream.range(0, random.nextInt(3)).mapToObj(i -> text(random)).toList());
  }

  private static EventLine line(Random random) {
    String id = "id" + text(random);
    long number = random.nextLong(1, Long.MAX_VALUE);
    return random.nextInt(5) == 0
        ? new EventLine.Deleted(id, number)
        : new EventLine.Event(id, number, event(random), random.nextBoolean());
  }

  @Tag("slow")
  @Test
  void everyEventSurvivesTheRoundTrip() throws IOException {
    for (int seed = 0; seed < 5_000; seed++) {
      EventLine line = line(new Random(seed * 31L));
      String json = line.toJson();
      assertThat(json).doesNotContain("\n", "\r");
      EventLine back = EventLine.parse(json);
      assertThat(back).usingRecursiveComparison().as(json).isEqualTo(line);
      if (line instanceof EventLine.Event event) {
        byte[] stored = event.event().encode();
        assertThat(StoredEvent.decode(stored).encode()).isEqualTo(stored);
        assertThat(EventCodec.tags("", 0, stored)).isEqualTo(event.event().tags());
      }
    }
  }

  /** Recombines fragments of valid lines; each is accepted, or rejected with a clear message. */
  @Tag("slow")
  @Test
  void noInputBreaksTheParser() {
    int accepted = 0;
    for (int seed = 0; seed < 30_000; seed++) {
      Random random = new Random(seed * 31L);
      var text = new StringBuilder(line(random).toJson());
      for (int i = random.nextInt(4); i >= 0; i--) {
        String other = line(random).toJson();
        int from = random.nextInt(other.length());
        int to = Math.min(other.length(), from + random.nextInt(12));
        int at = random.nextInt(text.length());
        text.replace(
            at, Math.min(text.length(), at + random.nextInt(12)), other.substring(from, to));
      }
      try {
        EventLine.parse(text.toString()).toJson();
        accepted++;
      } catch (IOException refused) {
        assertThat(refused.getMessage()).isNotBlank();
      }
    }
    assertThat(accepted).isBetween(100, 20_000);
  }

  @Test
  void parseErrorNamesTheRemedy() {
    String good = "\"persistenceId\":\"a\",\"sequenceNr\":1,\"serializerId\":1,";
    for (List<String> bad :
        List.of(
            List.of("events", "it is not JSON: "),
            List.of("[]", "it is not a JSON object, such as {\"persistenceId\""),
            List.of("{}", "the required string field 'persistenceId' is missing"),
            List.of("{" + good + "\"payload\":\"x\"} {}", "it is not JSON: "),
            List.of("{" + good + "\"payload\":\"x\",\"sequenceNr\":2}", "uplicate"),
            List.of(
                "{" + good + "\"payload\":\"x\",\"tag\":\"t\"}", "no field 'tag' here; there are"),
            List.of(
                "{" + good + "\"payload\":\"x\",\"tags\":\"t\"}",
                "'tags' must be an array of texts"),
            List.of("{" + good + "\"payload\":{}}", "'payload' must be a text"),
            List.of(
                "{" + good + "\"payload\":\"\\ud83d\"}",
                "'payload' contains an unpaired surrogate"),
            List.of("{" + good + "\"payloadBase64\":\"?\"}", "'payloadBase64' is not valid Base64"),
            List.of("{" + good + "\"payload\":\"\",\"payloadBase64\":\"\"}", "not both"),
            List.of("{" + good + "\"writer\":\"\"}", "not none"),
            List.of(
                "{\"persistenceId\":\"a\",\"deletedTo\":0}",
                "'deletedTo' is required, and must be a whole number from 1"),
            List.of("{\"persistenceId\":\"a\",\"sequenceNr\":1.5}", "'payload'"),
            List.of("[".repeat(100_000), "it is not JSON: "))) {
      assertThatThrownBy(() -> EventLine.parse(bad.get(0)))
          .as(bad.get(0))
          .isInstanceOf(IOException.class)
          .hasMessageContaining(bad.get(1));
    }
  }
}
