package dev.troupe.core;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.serialization.SerializationExtension;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** Pekko's serializer reads every map that it writes for a {@link Wire} class. */
class WireTest {

  private static final ActorTestKit KIT = ActorTestKit.create(ConfigFactory.load());

  record Values(Map<String, String> byKey) implements Wire {}

  @AfterAll
  static void stop() {
    KIT.shutdownTestKit();
  }

  private static void assertReadsBack(Map<String, String> values) {
    var written = new Values(values);
    Values read = KIT.serializationTestKit().verifySerialization(written, false);
    assertThat(read.equals(written)).as("the map reads back equal").isTrue();
  }

  record Entries(@JsonSerialize(using = MapEntries.Writer.class) Map<String, String> byKey)
      implements Wire {}

  @Test
  void annotatedMapHasNoKeyAsAFieldName() throws IOException {
    var written = new Entries(Map.of("key", "value"));
    byte[] bytes = SerializationExtension.get(KIT.system()).serialize(written).get();
    assertThat(new ObjectMapper(Cbor.factory()).readTree(bytes))
        .hasToString("{\"byKey\":[\"key\",\"value\"]}");
    KIT.serializationTestKit().verifySerialization(written, true);
  }

  @JsonDeserialize(using = CustomReader.class)
  record Custom(Map<String, String> byKey) {}

  static final class CustomReader extends JsonDeserializer<Custom> {
    @Override
    public Custom deserialize(JsonParser from, DeserializationContext context) throws IOException {
      var byKey = new TreeMap<String, String>();
      for (var entry : context.readTree(from).get("byKey").properties()) {
        byKey.put(entry.getKey(), entry.getValue().asText());
      }
      return new Custom(byKey);
    }
  }

  /** Its deserializer would read an array of entries as an empty map, without an error. */
  @Test
  void classWithItsOwnDeserializerKeepsTheOrdinaryEncoding() throws IOException {
    var mapper =
        new ObjectMapper(Cbor.factory())
            .registerModule(new SimpleModule().setSerializerModifier(new MapEntries.Writing()));
    var written = new Custom(Map.of("key", "value"));
    assertThat(mapper.readValue(mapper.writeValueAsBytes(written), Custom.class))
        .isEqualTo(written);
  }

  @Test
  void keysWhoseHashesCollideReadBack() {
    assertReadsBack(DifficultKeys.to("v"));
  }

  /** The lengths are those at which CBOR or Jackson's buffers change their encoding. */
  @Test
  void keysOfAnyLengthAndAlphabetReadBack() {
    var values = new TreeMap<String, String>();
    for (String unit : new String[] {"k", "\0", "é", "€", "😀"}) {
      for (int length : new int[] {0, 1, 23, 24, 255, 256, 3_996, 8_001, 50_001}) {
        values.put(unit.repeat(length), "a" + unit.repeat(length));
        values.put("a" + unit.repeat(length), unit.repeat(length));
      }
    }
    assertReadsBack(values);
  }
}
