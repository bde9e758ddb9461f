package dev.troupe.core.codec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.Version;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.KeyDeserializer;
import com.fasterxml.jackson.databind.Module;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBuilder;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.exc.InvalidDefinitionException;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import java.io.IOException;
import java.io.Serial;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Lets the application's own classes be keys of maps. Jackson writes a key's {@code toString},
 * which it usually cannot read back. Such a key is written as its JSON instead. One that does read
 * back keeps the form in which earlier releases have stored it.
 */
final class MapKeys extends Module {
  private static final String START_OF_JSON = "{\"";

  private final ObjectMapper standard;
  private final ObjectMapper strict;

  /**
   * @param standard a mapper without this module
   */
  MapKeys(ObjectMapper standard) {
    this.standard = standard;
    this.strict =
        standard
            .copy()
            .registerModule(
                new SimpleModule("troupe-whole-keys").setDeserializerModifier(new WholeKeys()))
            .setDefaultPropertyInclusion(JsonInclude.Include.NON_ABSENT)
            .enable(
                DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
                DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES);
  }

  /** A key has no place to keep an unknown field, so its class must not ignore one. */
  private static final class WholeKeys extends BeanDeserializerModifier {
    @Serial private static final long serialVersionUID = 1;

    @Override
    public BeanDeserializerBuilder updateBuilder(
        DeserializationConfig config, BeanDescription bean, BeanDeserializerBuilder builder) {
      builder.setIgnoreUnknownProperties(false);
      bean.findProperties().stream()
          .filter(it -> !it.couldDeserialize()) // computed from its other fields
          .forEach(it -> builder.addIgnorable(it.getName()));
      return builder;
    }
  }

  /**
   * Returns whether several stored keys may have become one key of this map. Otherwise the entries
   * that it lacks were removed by the application's constructor.
   */
  static boolean mayBeMerged(ObjectMapper mapper, JsonNode stored, JsonNode seen, Map<?, ?> map) {
    if (map.isEmpty() || map.size() >= stored.size()) {
      return false;
    }
    Object any = map.keySet().iterator().next();
    Class<?> keyType = any instanceof Enum<?> it ? it.getDeclaringClass() : any.getClass();
    var type =
        mapper.getTypeFactory().constructMapType(LinkedHashMap.class, keyType, Integer.class);
    var keys = mapper.createObjectNode();
    stored.fieldNames().forEachRemaining(it -> keys.put(it, 0));
    try {
      Map<?, ?> read = mapper.treeToValue(keys, type);
      return read.size() < keys.size()
          || read.keySet().stream().filter(map::containsKey).count() > map.size();
    } catch (IOException needsItsDeclaredType) {
      return seen.propertyStream().anyMatch(it -> !stored.has(it.getKey()));
    }
  }

  @Override
  public String getModuleName() {
    return "troupe-map-keys";
  }

  @Override
  public Version version() {
    return Version.unknownVersion();
  }

  @Override
  public void setupModule(SetupContext context) {
    context.addKeyDeserializers((type, config, bean) -> isOwn(type) ? reader(type) : null);
    context.addBeanSerializerModifier(
        new BeanSerializerModifier() {
          @Serial private static final long serialVersionUID = 1;

          @Override
          public JsonSerializer<?> modifyKeySerializer(
              SerializationConfig config,
              JavaType type,
              BeanDescription bean,
              JsonSerializer<?> serializer) {
            return isOwn(type) ? writer(type) : serializer;
          }
        });
  }

  private static boolean isOwn(JavaType type) {
    return Fields.isOfApplication(type.getRawClass()) && !type.isEnumType();
  }

  private KeyDeserializer reader(JavaType type) {
    var form = new Form(type);
    return new KeyDeserializer() {
      @Override
      public Object deserializeKey(String text, DeserializationContext context) throws IOException {
        return form.read(text);
      }
    };
  }

  private JsonSerializer<Object> writer(JavaType type) {
    var form = new Form(type);
    return new JsonSerializer<>() {
      @Override
      public void serialize(Object key, JsonGenerator to, SerializerProvider provider)
          throws IOException {
        to.writeFieldName(form.write(key));
      }
    };
  }

  /** The texts of the keys of one type. */
  private final class Form {
    private final JavaType type;
    private final JavaType mapType;
    private final boolean hasStandardForm;

    Form(JavaType type) {
      var types = standard.getTypeFactory();
      this.type = type;
      this.mapType =
          types.constructMapType(LinkedHashMap.class, type, types.constructType(Integer.class));
      this.hasStandardForm = isReadable();
    }

    private boolean isReadable() {
      try {
        return standard.treeToValue(standard.createObjectNode(), mapType) != null;
      } catch (IOException noKeyDeserializer) {
        return !(noKeyDeserializer instanceof InvalidDefinitionException);
      }
    }

    Object read(String text) throws IOException {
      if (!hasStandardForm || text.startsWith(START_OF_JSON)) {
        return strict.readValue(text, type);
      }
      Map<?, ?> map = standard.treeToValue(standard.createObjectNode().put(text, 0), mapType);
      return map.keySet().iterator().next();
    }

    String write(Object key) throws IOException {
      String text = hasStandardForm ? standardTextIfItReadsBack(key) : null;
      return text != null ? text : strict.writerFor(type).writeValueAsString(key);
    }

    private @Nullable String standardTextIfItReadsBack(Object key) {
      try {
        String text = standardText(key);
        Object copy = read(text);
        boolean isSame = key instanceof Record ? key.equals(copy) : standardText(copy).equals(text);
        return isSame ? text : null;
      } catch (IOException | RuntimeException notItsOwnText) {
        return null;
      }
    }

    private String standardText(Object key) {
      return standard.<JsonNode>valueToTree(Collections.singletonMap(key, 0)).fieldNames().next();
    }
  }
}
