package dev.troupe.core;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.deser.std.MapDeserializer;
import com.fasterxml.jackson.databind.jsontype.TypeDeserializer;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.ser.ContextualSerializer;
import com.fasterxml.jackson.databind.ser.std.MapSerializer;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import com.fasterxml.jackson.databind.type.MapType;
import java.io.IOException;
import java.io.Serial;
import java.util.Map;
import org.apiguardian.api.API;

/**
 * Encodes a map with string keys as the array {@code [key, value, key, value]}, so that no user
 * string becomes a field name. Parsers limit and intern field names, but not values.
 *
 * <p>Readers accept both this and the ordinary encoding. Older builds read only the ordinary one,
 * so write entries only where none of them will read the bytes.
 */
@API(status = API.Status.INTERNAL)
public final class MapEntries {

  private MapEntries() {}

  /** Makes a mapper read both encodings. */
  public static final class Reading extends BeanDeserializerModifier {

    @Serial private static final long serialVersionUID = 1;

    @Override
    public JsonDeserializer<?> modifyMapDeserializer(
        DeserializationConfig config, MapType type, BeanDescription bean, JsonDeserializer<?> own) {
      return own instanceof MapDeserializer && hasStringKeys(type) ? new Reader(own) : own;
    }
  }

  /** Makes a mapper write entries for all the maps of the JDK and of PCollections. */
  public static final class Writing extends BeanSerializerModifier {

    @Serial private static final long serialVersionUID = 1;

    @Override
    public JsonSerializer<?> modifyMapSerializer(
        SerializationConfig config, MapType type, BeanDescription bean, JsonSerializer<?> own) {
      String name = type.getRawClass().getName();
      boolean isStandard = name.startsWith("java.util.") || name.startsWith("org.pcollections.");
      return own instanceof MapSerializer maps && isStandard && hasStringKeys(type)
          ? new Writer(maps, null)
          : own;
    }
  }

  private static boolean hasStringKeys(MapType type) {
    return type.getKeyType().hasRawClass(String.class);
  }

  /** Writes entries. For one field, use {@code @JsonSerialize(using = MapEntries.Writer.class)}. */
  public static final class Writer extends JsonSerializer<Map<?, ?>>
      implements ContextualSerializer {

    /** Null until Jackson has supplied the annotated field. */
    private final MapSerializer maps;

    /** The same serializer, but it writes each key as a value. */
    private final MapSerializer entries;

    public Writer() {
      this.maps = null;
      this.entries = null;
    }

    private Writer(MapSerializer maps, BeanProperty field) {
      this.maps = maps;
      this.entries =
          maps.withResolved(
              field, ToStringSerializer.instance, maps.getContentSerializer(), null, null, false);
    }

    @Override
    public JsonSerializer<?> createContextual(SerializerProvider provider, BeanProperty field)
        throws JsonMappingException {
      JsonSerializer<?> own =
          maps == null
              ? provider.findValueSerializer(field.getType(), field)
              : maps.createContextual(provider, field);
      // A deserializer of the field or of its class expects the ordinary encoding.
      boolean hasOwnReader =
          field != null
              && (field.getAnnotation(JsonDeserialize.class) != null
                  || field.getContextAnnotation(JsonDeserialize.class) != null);
      return own instanceof MapSerializer resolved && !hasOwnReader
          ? new Writer(resolved, field)
          : own;
    }

    @Override
    public boolean isEmpty(SerializerProvider provider, Map<?, ?> map) {
      return maps.isEmpty(provider, map);
    }

    @Override
    public void serialize(Map<?, ?> map, JsonGenerator to, SerializerProvider provider)
        throws IOException {
      to.writeStartArray();
      entries.serializeWithoutTypeInfo(map, to, provider);
      to.writeEndArray();
    }

    /** A map that is written with its class name keeps the ordinary encoding. */
    @Override
    public void serializeWithType(
        Map<?, ?> map, JsonGenerator to, SerializerProvider provider, TypeSerializer types)
        throws IOException {
      maps.serializeWithType(map, to, provider, types);
    }
  }

  private static final class Reader extends DelegatingDeserializer {

    @Serial private static final long serialVersionUID = 1;

    Reader(JsonDeserializer<?> maps) {
      super(maps);
    }

    @Override
    protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> maps) {
      return new Reader(maps);
    }

    @Override
    public Object deserialize(JsonParser from, DeserializationContext context) throws IOException {
      if (!from.hasToken(JsonToken.START_ARRAY)
          || !(getDelegatee() instanceof MapDeserializer maps)
          || !maps.getValueInstantiator().canCreateUsingDefault()) {
        return super.deserialize(from, context);
      }
      @SuppressWarnings("unchecked") // it is a new map of the declared type
      var map = (Map<String, Object>) maps.getValueInstantiator().createUsingDefault(context);
      JsonDeserializer<Object> values = maps.getContentDeserializer();
      TypeDeserializer types = typesOf(maps.getContentType(), context);
      while (from.nextToken() != JsonToken.END_ARRAY) {
        String key = from.getText();
        if (from.nextToken() == JsonToken.VALUE_NULL) {
          map.put(key, values.getNullValue(context));
        } else if (types == null) {
          map.put(key, values.deserialize(from, context));
        } else {
          map.put(key, values.deserializeWithType(from, context, types));
        }
      }
      return map;
    }

    /** Returns null unless the values are polymorphic. */
    private static TypeDeserializer typesOf(JavaType value, DeserializationContext context)
        throws JsonMappingException {
      TypeDeserializer ofField = value.getTypeHandler();
      return ofField != null
          ? ofField
          : context.getFactory().findTypeDeserializer(context.getConfig(), value);
    }
  }
}
