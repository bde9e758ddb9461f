package dev.troupe.core.codec;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import com.fasterxml.jackson.core.util.JsonRecyclerPools;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.DefaultDeserializationContext;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.type.CollectionType;
import com.fasterxml.jackson.databind.type.MapType;
import dev.troupe.text.JsonSurrogates;
import java.io.IOException;
import java.io.Serial;
import java.math.BigDecimal;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Predicate;
import org.apiguardian.api.API;

/** Switches off the defaults of Jackson that change a value between writing and reading. */
@API(status = API.Status.INTERNAL)
public final class Mappers {
  private Mappers() {}

  /**
   * Returns a copy that keeps the order of sets, time zones, the scale of decimals and typed keys,
   * and that writes no helper methods.
   */
  public static ObjectMapper lossless(ObjectMapper original) {
    var collections =
        new SimpleModule("troupe-collections")
            .addAbstractTypeMapping(Set.class, LinkedHashSet.class)
            .setDeserializerModifier(new Containers());
    var base = forScala(original).registerModule(collections);
    return withoutHelpers(base.copy().registerModule(new MapKeys(withoutHelpers(base))));
  }

  private static ObjectMapper withoutHelpers(ObjectMapper mapper) {
    var module =
        new SimpleModule("troupe-helpers").setSerializerModifier(new HelperMethods(mapper));
    return mapper.copy().registerModule(module);
  }

  /**
   * Without the module above, collections that are declared as {@code Object} are read as Scala's.
   */
  @SuppressWarnings("deprecation") // the builder would lose the settings of a copied factory
  static ObjectMapper forScala(ObjectMapper original) {
    var copy =
        original
            .copy()
            .registerModules(Timestamps.module(), SqlDates.module(), Jackson3Trees.module());
    // Each call of the user's code has a new thread, which would allocate its own buffers.
    copy.getFactory().setRecyclerPool(JsonRecyclerPools.sharedBoundedPool());
    // Users' text is in map keys, and the table of field names rejects many collisions.
    copy.getFactory().disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES);
    copy.getFactory()
        .setStreamReadConstraints(
            copy.getFactory()
                .streamReadConstraints()
                .rebuild()
                .maxNameLength(Integer.MAX_VALUE)
                .build());
    return copy.enable(SerializationFeature.WRITE_DATES_WITH_ZONE_ID)
        .disable(DeserializationFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE)
        .configure(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES, false);
  }

  /** Returns a context for asking the mapper how it would read something. */
  static DeserializationContext context(ObjectMapper mapper) {
    return ((DefaultDeserializationContext) mapper.getDeserializationContext())
        .createDummyInstance(mapper.getDeserializationConfig());
  }

  /** Parses JSON into a tree that has each number as it was written. */
  static JsonNode tree(ObjectMapper mapper, String json) throws IOException {
    return read(
        mapper,
        JsonSurrogates.unescaped(json),
        mapper.constructType(JsonNode.class),
        it -> Double.valueOf(it).toString().equals(it));
  }

  /** Reads an untyped number as a {@code BigDecimal} if a {@code Double} would round it. */
  @SuppressWarnings("TypeParameterUnusedInFormals") // the type is a JavaType
  static <T> T readUnrounded(ObjectMapper mapper, String json, JavaType type) throws IOException {
    return mapper.isEnabled(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
        ? mapper.readValue(json, type)
        : read(mapper, json, type, Mappers::fitsADouble);
  }

  private static boolean fitsADouble(String number) {
    double value = Double.parseDouble(number);
    return !Double.isFinite(value)
        || BigDecimal.valueOf(value).compareTo(new BigDecimal(number)) == 0;
  }

  @SuppressWarnings("TypeParameterUnusedInFormals") // the type is a JavaType
  private static <T> T read(
      ObjectMapper mapper, String json, JavaType type, Predicate<String> isDouble)
      throws IOException {
    try (var parser =
        new JsonParserDelegate(mapper.createParser(json)) {
          @Override
          public NumberTypeFP getNumberTypeFP() throws IOException {
            if (!hasToken(JsonToken.VALUE_NUMBER_FLOAT)) {
              return NumberTypeFP.UNKNOWN;
            }
            return isDouble.test(getText()) ? NumberTypeFP.DOUBLE64 : NumberTypeFP.BIG_DECIMAL;
          }
        }) {
      return mapper.readValue(parser, type);
    }
  }

  private static final class Containers extends BeanDeserializerModifier {
    @Serial private static final long serialVersionUID = 1;

    @Override
    public JsonDeserializer<?> modifyCollectionDeserializer(
        DeserializationConfig config,
        CollectionType type,
        BeanDescription bean,
        JsonDeserializer<?> standard) {
      return new Container(standard);
    }

    @Override
    public JsonDeserializer<?> modifyMapDeserializer(
        DeserializationConfig config,
        MapType type,
        BeanDescription bean,
        JsonDeserializer<?> standard) {
      return new Container(standard);
    }
  }

  /** Reads an absent collection as empty, and gives a sorted one its comparator. */
  private static final class Container extends DelegatingDeserializer {
    @Serial private static final long serialVersionUID = 1;

    Container(JsonDeserializer<?> standard) {
      super(standard);
    }

    @Override
    protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> standard) {
      return new Container(standard);
    }

    @Override
    public Object getAbsentValue(DeserializationContext context) throws JsonMappingException {
      return getEmptyValue(context);
    }

    @Override
    public Object deserialize(JsonParser from, DeserializationContext context) throws IOException {
      if (context.getAttribute(TypeHints.class) instanceof TypeHints hints) {
        var at = from.getParsingContext().pathAsPointer();
        return hints.sorted(at, super.deserialize(from, context));
      }
      return super.deserialize(from, context);
    }
  }
}
