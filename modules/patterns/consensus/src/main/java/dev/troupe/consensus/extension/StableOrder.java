package dev.troupe.consensus.extension;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.ser.ContextualSerializer;
import com.fasterxml.jackson.databind.type.CollectionType;
import com.fasterxml.jackson.databind.type.MapType;
import java.io.IOException;
import java.io.Serial;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Writes the collections of {@code Map.copyOf} and {@code Set.copyOf} in sorted order. Their own
 * order changes with each element and each JVM, so every delta would be as large as the state.
 */
final class StableOrder extends BeanSerializerModifier {
  @Serial private static final long serialVersionUID = 1;

  @Override
  public JsonSerializer<?> modifyMapSerializer(
      SerializationConfig config, MapType type, BeanDescription bean, JsonSerializer<?> standard) {
    return isUnordered(type) ? new Sorting(standard) : standard;
  }

  @Override
  public JsonSerializer<?> modifyCollectionSerializer(
      SerializationConfig config,
      CollectionType type,
      BeanDescription bean,
      JsonSerializer<?> standard) {
    return isUnordered(type) ? new Sorting(standard) : standard;
  }

  private static boolean isUnordered(JavaType type) {
    return type.getRawClass().getName().matches("java\\.util\\.ImmutableCollections\\$(Map|Set).*");
  }

  private static final class Sorting extends JsonSerializer<Object>
      implements ContextualSerializer {
    private final JsonSerializer<Object> standard;

    @SuppressWarnings("unchecked") // it takes any map, or any collection
    Sorting(JsonSerializer<?> standard) {
      this.standard = (JsonSerializer<Object>) standard;
    }

    @Override
    public JsonSerializer<?> createContextual(SerializerProvider provider, BeanProperty property)
        throws JsonMappingException {
      return new Sorting(provider.handleSecondaryContextualization(standard, property));
    }

    @Override
    public void serialize(Object value, JsonGenerator to, SerializerProvider provider)
        throws IOException {
      standard.serialize(sorted(value), to, provider);
    }

    @Override
    public void serializeWithType(
        Object value, JsonGenerator to, SerializerProvider provider, TypeSerializer ids)
        throws IOException {
      standard.serializeWithType(sorted(value), to, provider, ids);
    }

    private static Object sorted(Object value) {
      if (value instanceof Map<?, ?> map) {
        var ordered = new LinkedHashMap<>();
        sort(map.keySet()).forEach(key -> ordered.put(key, map.get(key)));
        return ordered;
      }
      return new LinkedHashSet<>(sort((Set<?>) value));
    }

    private static List<?> sort(Set<?> elements) {
      return elements.stream()
          .map(it -> Map.<String, Object>entry(it.toString(), it))
          .sorted(Map.Entry.comparingByKey())
          .map(Map.Entry::getValue)
          .toList();
    }
  }
}
