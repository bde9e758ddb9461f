package dev.troupe.management.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.exc.InputCoercionException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.cfg.EnumFeature;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import dev.troupe.text.JsonSurrogates;
import dev.troupe.text.NotUtf8Exception;
import dev.troupe.text.Texts;
import dev.troupe.text.Utf8;
import java.lang.reflect.RecordComponent;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes JSON responses, and parses JSON requests strictly. */
public final class Json {

  private static final ObjectMapper MAPPER =
      JsonMapper.builder()
          .addModule(new Jdk8Module())
          .addModule(new SimpleModule().addSerializer(Instant.class, ToStringSerializer.instance))
          .enable(EnumFeature.WRITE_ENUMS_TO_LOWERCASE)
          // An empty Optional is omitted, or written as null if its field has @JsonInclude.
          .defaultPropertyInclusion(
              JsonInclude.Value.construct(
                  JsonInclude.Include.NON_ABSENT, JsonInclude.Include.ALWAYS))
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          // 12.9 cents is not 12, and "12" is a string.
          .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
          .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
          .build();

  private static final ObjectMapper SNAKES =
      MAPPER.copy().setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE);

  /** Jackson's advice to programmers, which is removed from error responses. */
  private static final Pattern ADVICE = Pattern.compile(": enable `.*| \\(not recognized as.*");

  /** The maximum length of a value that an error quotes. */
  private static final int MAX_SHOWN = 60;

  private static final JavaType OBJECT =
      SNAKES.getTypeFactory().constructMapType(LinkedHashMap.class, String.class, Object.class);

  /** The types of a record's fields, by their names in JSON. Reflection costs more than parsing. */
  private static final ClassValue<Map<String, Class<?>>> FIELDS =
      new ClassValue<>() {
        @Override
        protected Map<String, Class<?>> computeValue(Class<?> type) {
          var fields = new LinkedHashMap<String, Class<?>>();
          for (RecordComponent component : type.getRecordComponents()) {
            fields.put(name(component), component.getType());
          }
          return fields;
        }
      };

  private Json() {}

  /** Returns a record's fields in snake case, followed by alternating names and values. */
  public static Map<String, Object> object(Object record, Object... more) {
    Map<String, Object> fields = SNAKES.convertValue(record, OBJECT);
    fields.putAll(Response.object(more));
    return fields;
  }

  /** Returns the response body as a client would parse it. */
  public static JsonNode tree(Response answer) {
    return MAPPER.valueToTree(answer.body());
  }

  /** Serializes the response body. */
  public static byte[] bytes(Response answer) {
    try {
      return MAPPER.writeValueAsBytes(answer.body());
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("the response cannot be serialized as JSON: " + answer, e);
    }
  }

  /** Lists the fields of a request body for error messages: {@code {"value"}}. */
  static String fields(Class<?> type) {
    return names(type).stream()
        .map(name -> "\"" + name + "\"")
        .collect(Collectors.joining(", ", "{", "}"));
  }

  private static Set<String> names(Class<?> type) {
    return type.isRecord()
        ? FIELDS.get(type).keySet()
        : Set.of(type.getAnnotation(JsonTypeInfo.class).property());
  }

  static String name(RecordComponent component) {
    var named = component.getAccessor().getAnnotation(JsonProperty.class);
    return named == null ? component.getName() : named.value();
  }

  /**
   * Parses a request body.
   *
   * @param type a record; all its fields are required, and no others are allowed
   * @throws BadRequest naming the invalid field
   */
  public static <T extends Record> T read(byte[] body, Class<T> type) {
    JsonNode tree = tree(body);
    if (!tree.isObject()) {
      throw new BadRequest(
          "the body: an object, not %s: %s"
              .formatted(tree.isMissingNode() ? "nothing" : shown(tree), fields(type)));
    }
    checkNames(tree, type);
    checkLists(tree, type);
    checkTexts("", tree);
    try {
      return MAPPER.treeToValue(tree, type);
    } catch (JsonMappingException e) {
      throw new BadRequest(fault(e, tree));
    } catch (JsonProcessingException e) {
      throw new BadRequest("the body: " + e.getOriginalMessage());
    }
  }

  /**
   * Adds fields to a body: the first gets the key, and the others get 1.
   *
   * @throws BadRequest if the body already has one of them with a different value
   */
  static byte[] with(byte[] body, List<String> fields, String key) {
    if (!(tree(body) instanceof ObjectNode object)) {
      return body; // rejected when it is parsed
    }
    for (String field : fields) {
      JsonNode value = field.equals(fields.getFirst()) ? new TextNode(key) : new LongNode(1);
      JsonNode said = object.get(field);
      if (said != null && !said.asText().equals(value.asText())) {
        throw new BadRequest(
            "%s: %s, but the header %s implies %s; send only one of them"
                .formatted(field, shown(said), Endpoints.IDEMPOTENCY_KEY, value));
      }
      object.putIfAbsent(field, value);
    }
    return object.toString().getBytes(StandardCharsets.UTF_8);
  }

  /**
   * Moves a field of a body from its former name to its current one.
   *
   * @throws BadRequest if the body has both, with different values
   */
  static byte[] renamed(byte[] body, RenamedRoutes.Rename rename) {
    if (!(tree(body) instanceof ObjectNode object) || !object.has(rename.former())) {
      return body;
    }
    checkTexts("", object); // Encoding the body again would replace an unpaired surrogate.
    JsonNode value = object.remove(rename.former());
    JsonNode other = object.putIfAbsent(rename.current(), value);
    if (other != null && !other.equals(value)) {
      throw rename.conflict(shown(value), shown(other));
    }
    return object.toString().getBytes(StandardCharsets.UTF_8);
  }

  private static JsonNode tree(byte[] body) {
    try {
      return MAPPER.readTree(JsonSurrogates.unescaped(Utf8.decode(body)));
    } catch (NotUtf8Exception e) {
      throw new BadRequest("the body: " + e.getMessage());
    } catch (JsonProcessingException e) {
      throw new BadRequest(
          "the body is not valid JSON in UTF-8: "
              + ADVICE.matcher(e.getOriginalMessage()).replaceAll(""));
    }
  }

  private static void checkNames(JsonNode object, Class<?> type) {
    var names = names(type);
    object
        .fieldNames()
        .forEachRemaining(
            name -> {
              if (!names.contains(name)) {
                throw new BadRequest(
                    "%s: there is no such field; the fields are %s".formatted(name, fields(type)));
              }
            });
    for (String name : names) {
      if (!object.has(name)) {
        throw new BadRequest(name + ": is missing; send " + fields(type));
      }
    }
  }

  /** Rejects null lists and null elements, the only nulls in a record that would go unnoticed. */
  private static void checkLists(JsonNode object, Class<?> type) {
    for (var field : FIELDS.get(type).entrySet()) {
      if (List.class.isAssignableFrom(field.getValue())) {
        String name = field.getKey();
        JsonNode list = object.get(name);
        if (list.isNull()) {
          throw new BadRequest(name + ": a list, not null");
        }
        for (int i = 0; list.isArray() && i < list.size(); i++) {
          if (list.get(i).isNull()) {
            throw new BadRequest("%s/%d: a value, not null".formatted(name, i));
          }
        }
      }
    }
  }

  /** A JSON escape can produce an unpaired surrogate, which could not be stored or sent later. */
  private static void checkTexts(String path, JsonNode node) {
    if (node.isTextual()) {
      Texts.fault(node.textValue())
          .ifPresent(
              fault -> {
                throw new BadRequest("%s: %s".formatted(path, fault));
              });
    }
    String within = path.isEmpty() ? "" : path + "/";
    for (Map.Entry<String, JsonNode> field : node.properties()) {
      Texts.fault(field.getKey())
          .ifPresent(
              fault -> {
                throw new BadRequest("a name in %s: %s".formatted(path, fault));
              });
      checkTexts(within + field.getKey(), field.getValue());
    }
    for (int i = 0; node.isArray() && i < node.size(); i++) {
      checkTexts(within + i, node.get(i));
    }
  }

  private static String fault(JsonMappingException e, JsonNode body) {
    JsonNode value = body;
    var path = new StringBuilder();
    for (var part : e.getPath()) {
      String name = part.getFieldName();
      value = name == null ? value.path(part.getIndex()) : value.path(name);
      path.append(path.isEmpty() ? "" : "/").append(name == null ? part.getIndex() : name);
    }
    return "%s: %s, not %s".formatted(path, wanted(e), shown(value));
  }

  private static String wanted(JsonMappingException e) {
    Class<?> type =
        switch (e) {
          case MismatchedInputException mismatched -> mismatched.getTargetType();
          case JsonMappingException other
              when other.getCause() instanceof InputCoercionException coerced ->
              coerced.getTargetType();
          default -> null;
        };
    if (type == null) {
      return "another value";
    } else if (type == long.class || type == Long.class) {
      return "a whole number of at most 64 bits";
    } else if (type == int.class || type == Integer.class) {
      return "a whole number of at most 32 bits";
    } else if (type == String.class) {
      return "a string";
    } else if (List.class.isAssignableFrom(type)) {
      return "a list";
    }
    return "an object";
  }

  private static String shown(JsonNode value) {
    return Texts.cut(value.toString(), MAX_SHOWN);
  }
}
