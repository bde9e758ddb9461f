package dev.troupe.core.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.troupe.core.extension.JsonValues;
import dev.troupe.core.extension.RejectedException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

class Jackson3TreesTest {
  private static final ActorTestKit KIT = ActorTestKit.create();
  private static final String JSON = "{\"amount\":5.1,\"tags\":[\"a\\\"\",null,true]}";
  private static final ObjectNode TREE = (ObjectNode) JsonMapper.shared().readTree(JSON);

  record Webhook(@Nullable JsonNode body) {}

  record Untyped(Map<String, Object> fields) {}

  record Custom(@JsonDeserialize(using = Reader.class) JsonNode body) {}

  static final class Reader extends JsonDeserializer<JsonNode> {
    @Override
    public JsonNode deserialize(JsonParser from, DeserializationContext context)
        throws IOException {
      return JsonMapper.shared().readTree(context.readTree(from).toString());
    }
  }

  @AfterAll
  static void stop() {
    KIT.shutdownTestKit();
  }

  private static <T> JsonValues<T> of(Class<T> type) {
    return JsonValues.of(KIT.system(), type);
  }

  private static <T> void assertRejected(Class<T> type, T value) {
    assertThatThrownBy(() -> of(type).write(value))
        .isInstanceOf(RejectedException.class)
        .hasMessageContainingAll("tools.jackson.databind", "Jackson 3", "toString()");
  }

  @Test
  void treeInPlainJsonIsWrittenAsItsJson() {
    assertThat(of(Map.class).write(Map.of("body", TREE)))
        .isEqualTo("{\"body\":" + JSON + "}")
        .isEqualTo(JsonValues.plain(KIT.system(), Map.class).write(Map.of("body", TREE)));
    assertThat(of(List.class).write(List.of(TREE.get("amount"), TREE.get("tags"))))
        .isEqualTo("[5.1,[\"a\\\"\",null,true]]");
  }

  @Test
  void missingNodeIsWrittenAsNull() {
    assertThat(of(List.class).write(List.of(TREE.path("absent")))).isEqualTo("[null]");
    assertThat(of(Map.class).write(Map.of("a", TREE.path("absent")))).isEqualTo("{\"a\":null}");
  }

  @Test
  void treeInARecordIsRejectedByName() {
    assertRejected(Webhook.class, new Webhook(TREE));
  }

  @Test
  void treeInAMapOfARecordIsRejectedByName() {
    assertRejected(Untyped.class, new Untyped(Map.of("body", TREE)));
  }

  @Test
  void treeAsThePayloadsClassIsRejectedByName() {
    assertRejected(JsonNode.class, TREE);
    assertRejected(ObjectNode.class, TREE);
  }

  @Test
  void absentTreeAndOwnDeserializerAreAccepted() {
    assertThat(of(Webhook.class).write(new Webhook(null))).contains("null");
    assertThat(of(Custom.class).read(of(Custom.class).write(new Custom(TREE))))
        .isEqualTo(new Custom(TREE));
  }
}
