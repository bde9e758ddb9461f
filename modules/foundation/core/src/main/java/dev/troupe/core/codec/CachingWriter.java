package dev.troupe.core.codec;

import static dev.troupe.core.codec.ElementFinder.ABSENT;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.ser.ContextualSerializer;
import com.fasterxml.jackson.databind.ser.impl.IndexedListSerializer;
import com.fasterxml.jackson.databind.ser.impl.IndexedStringListSerializer;
import com.fasterxml.jackson.databind.ser.impl.StringCollectionSerializer;
import com.fasterxml.jackson.databind.ser.std.CollectionSerializer;
import com.fasterxml.jackson.databind.ser.std.MapSerializer;
import com.fasterxml.jackson.databind.type.CollectionType;
import com.fasterxml.jackson.databind.type.MapType;
import dev.troupe.core.codec.CachedContainer.Predecessors;
import java.io.IOException;
import java.io.Serial;
import java.io.Writer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Collects the JSON of a value, and copies that of its unchanged elements from the cache. Jackson
 * writes all the rest, each other element as a container with only that element.
 */
final class CachingWriter extends Writer {
  private final ObjectMapper mapper;
  private final Predecessors predecessors;
  private final StringBuilder json;
  private boolean isAfterHighSurrogate;

  /**
   * @param mapper one that has the {@link Modifier}
   */
  CachingWriter(ObjectMapper mapper, Predecessors predecessors, StringBuilder json) {
    this.mapper = mapper;
    this.predecessors = predecessors;
    this.json = json;
  }

  /** Checks only what Jackson writes, because the cached JSON has passed this check before. */
  @Override
  public void write(char[] chars, int offset, int length) {
    for (int i = offset; i < offset + length; i++) {
      if (Character.isLowSurrogate(chars[i]) != isAfterHighSurrogate) {
        throw new IllegalArgumentException("a string has an unpaired surrogate");
      }
      isAfterHighSurrogate = Character.isHighSurrogate(chars[i]);
    }
    json.append(chars, offset, length);
  }

  @Override
  public void flush() {}

  @Override
  public void close() {}

  /** Makes Jackson's own serializers of maps and collections use the cache. */
  static final class Modifier extends BeanSerializerModifier {
    @Serial private static final long serialVersionUID = 1;

    private static final List<Class<?>> STANDARD =
        List.of(
            MapSerializer.class,
            CollectionSerializer.class,
            IndexedListSerializer.class,
            IndexedStringListSerializer.class,
            StringCollectionSerializer.class);

    @Override
    public JsonSerializer<?> modifySerializer(
        SerializationConfig config, BeanDescription bean, JsonSerializer<?> standard) {
      if (bean.getObjectIdInfo() != null
          || bean.findProperties().stream().anyMatch(it -> it.findObjectIdInfo() != null)) {
        throw new IllegalArgumentException("with object ids, an element's JSON depends on others");
      }
      return standard;
    }

    @Override
    public JsonSerializer<?> modifyMapSerializer(
        SerializationConfig config,
        MapType type,
        BeanDescription bean,
        JsonSerializer<?> standard) {
      return caching(type, standard);
    }

    @Override
    public JsonSerializer<?> modifyCollectionSerializer(
        SerializationConfig config,
        CollectionType type,
        BeanDescription bean,
        JsonSerializer<?> standard) {
      return caching(type, standard);
    }

    private static JsonSerializer<?> caching(JavaType type, JsonSerializer<?> standard) {
      return STANDARD.contains(standard.getClass())
              && MutationCheck.isPlainContainer(type.getRawClass())
          ? new Serializer(standard, null)
          : standard;
    }
  }

  /** A piece of a container's JSON. */
  private sealed interface Part {}

  /** Consecutive elements whose JSON is in the cache. */
  private static final class Unchanged implements Part {
    final int from;
    int to;

    Unchanged(int index) {
      from = index;
      to = index + 1;
    }
  }

  /**
   * An element that must be serialized.
   *
   * @param singleton a map or list of only this element
   * @param index that of the same objects in the cache, if their JSON has yet to be confirmed
   */
  private record Pending(Object singleton, int index) implements Part {}

  private static final class Serializer extends JsonSerializer<Object>
      implements ContextualSerializer {
    private final JsonSerializer<Object> standard;

    /** Null if the cache must not be used. */
    private final @Nullable BeanProperty property;

    @SuppressWarnings("unchecked") // it takes any map, or any list
    Serializer(JsonSerializer<?> standard, @Nullable BeanProperty property) {
      this.standard = (JsonSerializer<Object>) standard;
      this.property = property;
    }

    @Override
    public JsonSerializer<?> createContextual(
        SerializerProvider provider, @Nullable BeanProperty of) throws JsonMappingException {
      var contextual = provider.handleSecondaryContextualization(standard, of);
      // These annotations can sort a map, or unwrap a single element.
      boolean isSpecial =
          of == null
              || of.getAnnotation(JsonPropertyOrder.class) != null
              || !of.findPropertyFormat(provider.getConfig(), standard.handledType())
                  .getFeatures()
                  .equals(JsonFormat.Features.empty());
      return isSpecial ? contextual : new Serializer(contextual, of);
    }

    @Override
    public boolean isEmpty(SerializerProvider provider, Object container) {
      return standard.isEmpty(provider, container);
    }

    @Override
    public void serializeWithType(
        Object container, JsonGenerator to, SerializerProvider provider, TypeSerializer ids)
        throws IOException {
      standard.serializeWithType(container, to, provider, ids);
    }

    @Override
    public void serialize(Object container, JsonGenerator to, SerializerProvider provider)
        throws IOException {
      if (property != null && to.getOutputTarget() instanceof CachingWriter out) {
        var cached = out.predecessors.take(to.getOutputContext());
        if (cached.isPresent() && !cached.get().elements.isEmpty()) {
          to.writeRawValue(container instanceof Map ? "{" : "[");
          to.flush();
          writeElements(container, cached.get(), out, provider);
          out.json.append(container instanceof Map ? '}' : ']');
          return;
        }
      }
      standard.serialize(container, to, provider);
    }

    private void writeElements(
        Object container, CachedContainer cached, CachingWriter out, SerializerProvider provider)
        throws IOException {
      var finder = new ElementFinder(cached);
      var parts = split(container, cached, finder);
      var nested = finder.remainingContainers();
      String separator = "";
      for (Part part : parts) {
        switch (part) {
          case Unchanged run -> cached.appendJson(run.from, run.to, out.json.append(separator));
          case Pending(Object singleton, int index) -> {
            String json = write(singleton, out.mapper, nested, provider);
            if (index != ABSENT && cached.hasJson(index, json)) {
              cached.elements.get(index).writtenBy = property;
            }
            out.json.append(separator).append(json);
          }
        }
        separator = ",";
      }
    }

    @SuppressWarnings("ReferenceEquality") // equal objects may have different JSON
    private List<Part> split(Object container, CachedContainer cached, ElementFinder finder) {
      var parts = new ArrayList<Part>();
      BiConsumer<Object, Object> add =
          (key, value) -> {
            int index = finder.withKey(key);
            var element = index == ABSENT ? null : cached.elements.get(index);
            boolean isSame = element != null && element.value == value && element.isUnmodified();
            if (isSame && element.writtenBy == property) {
              finder.take(index);
              extend(parts, index);
            } else {
              Object singleton =
                  container instanceof Map
                      ? Collections.singletonMap(key, value)
                      : Collections.singletonList(key);
              parts.add(new Pending(singleton, isSame ? index : ABSENT));
            }
          };
      if (container instanceof Map<?, ?> map) {
        map.forEach(add);
      } else {
        ((Collection<?>) container).forEach(element -> add.accept(element, null));
      }
      return parts;
    }

    private static void extend(List<Part> parts, int index) {
      if (!parts.isEmpty() && parts.getLast() instanceof Unchanged run && run.to == index) {
        run.to++;
      } else {
        parts.add(new Unchanged(index));
      }
    }

    private String write(
        Object singleton, ObjectMapper mapper, Predecessors nested, SerializerProvider provider)
        throws IOException {
      var text = new StringBuilder();
      try (var to = mapper.createGenerator(new CachingWriter(mapper, nested, text))) {
        standard.serialize(singleton, to, provider);
      }
      if (text.length() == 2) {
        throw new IllegalArgumentException("the mapper has omitted an element");
      }
      return text.substring(1, text.length() - 1);
    }
  }
}
