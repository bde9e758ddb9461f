package dev.troupe.consensus.state;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.KeyDeserializer;
import com.fasterxml.jackson.databind.deser.ContextualDeserializer;
import com.fasterxml.jackson.databind.deser.Deserializers;
import com.fasterxml.jackson.databind.jsontype.TypeDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.type.MapType;
import java.io.IOException;
import java.io.Serial;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apiguardian.api.API;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/** Deserializes PCollections' persistent sorted maps. Jackson serializes them as ordinary maps. */
@API(status = API.Status.INTERNAL)
public final class PersistentMaps extends SimpleModule {

  @Serial private static final long serialVersionUID = 1;

  @Override
  public void setupModule(SetupContext context) {
    super.setupModule(context);
    context.addDeserializers(
        new Deserializers.Base() {
          @Override
          public JsonDeserializer<?> findMapDeserializer(
              MapType type,
              DeserializationConfig config,
              BeanDescription bean,
              KeyDeserializer keys,
              TypeDeserializer elementTypes,
              JsonDeserializer<?> elements) {
            return type.hasRawClass(PSortedMap.class) ? new Reader(type, null) : null;
          }
        });
  }

  /** Reads a {@link TreeMap} and copies it. */
  private static final class Reader extends JsonDeserializer<PSortedMap<?, ?>>
      implements ContextualDeserializer {

    private final JavaType type;
    private final JsonDeserializer<?> sorted;

    Reader(JavaType type, JsonDeserializer<?> sorted) {
      this.type = type;
      this.sorted = sorted;
    }

    @Override
    public JsonDeserializer<?> createContextual(
        DeserializationContext context, BeanProperty property)
        throws com.fasterxml.jackson.databind.JsonMappingException {
      var map =
          context
              .getTypeFactory()
              .constructMapType(TreeMap.class, type.getKeyType(), type.getContentType());
      return new Reader(type, context.findContextualValueDeserializer(map, property));
    }

    @Override
    public PSortedMap<?, ?> deserialize(JsonParser from, DeserializationContext context)
        throws IOException {
      return copy((SortedMap<?, ?>) sorted.deserialize(from, context));
    }

    @SuppressWarnings("unchecked") // keys of a sorted map are comparable
    private static <K extends Comparable<? super K>, V> PSortedMap<K, V> copy(SortedMap<?, ?> map) {
      return TreePMap.fromSortedMap((SortedMap<K, V>) map);
    }
  }
}
