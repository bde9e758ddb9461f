package dev.troupe.core.codec;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.ClassUtil;
import dev.troupe.text.Texts;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/** How stored JSON differs from the value that this build has read from it. */
final class Mismatch {
  /** The field that holds a value, with what it ignores in that value. */
  private record Place(String label, JsonIgnoreProperties.Value ignorals) {}

  /** The fields with a value that this build neither has nor ignores, as {@code Class.field}. */
  final SortedSet<String> unknown = new TreeSet<>();

  /** The top-level fields that the JSON lacks. */
  final List<String> absent = new ArrayList<>();

  /** The unknown top-level fields without a value. If dropped, they would get their initial one. */
  final ObjectNode emptied = JsonNodeFactory.instance.objectNode();

  /** The unknown top-level fields that hold numbers. */
  final List<String> unknownNumbers = new ArrayList<>();

  /** The fields that may hold numbers and are missing beside an unknown number. */
  final Set<ValueWarnings.Warning> missingNumbers = new LinkedHashSet<>();

  /** Why the JSON may be of another type: an object has unknown fields, and lacks others. */
  Optional<String> doubt = Optional.empty();

  /** The unknown fields of each object that was read. */
  private final Map<Object, ObjectNode> extras = new IdentityHashMap<>();

  /** The collections whose unknown fields may have been assigned to the wrong elements. */
  private final SortedSet<String> ambiguous = new TreeSet<>();

  private final Codec<?> codec;
  private final Conversions conversions;
  private final Fields fields;
  private final ObjectTree read;
  private final List<String> carried;
  private final boolean mayHaveSubclasses;
  private int unknownFields;

  /**
   * @param conversions those that the value's writer may rely on
   * @param carried the top-level fields that the writer did not know either
   * @param mayHaveSubclasses whether release 0.4 may have written it, which stored all fields of a
   *     subclass where its base class was declared
   * @throws IllegalArgumentException if a field would be invented, converted, or lose a part of its
   *     value
   */
  Mismatch(
      Codec<?> codec,
      JsonNode stored,
      Object value,
      Conversions conversions,
      List<String> carried,
      boolean mayHaveSubclasses)
      throws IOException {
    this.conversions = conversions;
    this.carried = carried;
    this.mayHaveSubclasses = mayHaveSubclasses;
    this.codec = codec;
    this.fields = new Fields(codec.mapper());
    this.read = new ObjectTree(codec, value);
    compare(new Place("the value", JsonIgnoreProperties.Value.empty()), stored, read.root);
  }

  boolean hasUnknownFields() {
    return unknownFields > 0;
  }

  private void compare(Place field, JsonNode stored, JsonNode seen) {
    if (stored.isObject() && seen.isObject()) {
      read.beanAt(seen)
          .ifPresentOrElse(
              bean -> compareBean(field, bean, stored, seen),
              () -> compareEntries(field, stored, seen));
    } else if (stored.isArray() && seen.isArray()) {
      compareElements(field, stored, seen);
    } else if (stored.isFloatingPointNumber()
        && seen.isIntegralNumber()
        && !stored.canConvertToExactIntegral()) {
      throw new IllegalArgumentException(
          "%s would change from %s to %s".formatted(field.label(), stored, seen));
    } else if ((!isEmpty(stored) && seen.isNull()) || losesPrecision(stored, seen)) {
      loses(field);
    } else if (!conversions.allow(stored, seen)) {
      throw hadAnotherType(field);
    }
  }

  private void compareEntries(Place field, JsonNode stored, JsonNode seen) {
    for (var entry : stored.properties()) {
      if (!conversions.allowKey(entry.getKey(), seen)) {
        throw hadAnotherType(field);
      }
      compare(field, entry.getValue(), seen.path(entry.getKey()));
    }
    if (codec.use() != Codec.Use.PLAIN
        && read.mapAt(seen)
            .filter(it -> MapKeys.mayBeMerged(codec.mapper(), stored, seen, it))
            .isPresent()) {
      throw new IllegalArgumentException(
          field.label() + " has stored keys that are equal in this build, and would lose entries");
    }
    // A constructor may have changed keys, whose values can still have unknown fields.
    JsonNode before = containersAtOtherKeys(stored, seen);
    JsonNode after = containersAtOtherKeys(seen, stored);
    if (before.size() == after.size()) {
      comparePairs(field, ElementPairs.of(before, after, true, conversions));
    }
  }

  private static JsonNode containersAtOtherKeys(JsonNode map, JsonNode other) {
    var values = JsonNodeFactory.instance.arrayNode();
    map.propertyStream()
        .filter(it -> it.getValue().isContainerNode() && !other.has(it.getKey()))
        .forEach(it -> values.add(it.getValue()));
    return values;
  }

  private static IllegalArgumentException hadAnotherType(Place field) {
    return new IllegalArgumentException(
        field.label() + " was stored with another type: migrate it");
  }

  /** Plain JSON was never compared with its copy, so this build may have written it. */
  private void loses(Place field) {
    if (codec.use() != Codec.Use.PLAIN) {
      throw new IllegalArgumentException(field.label() + " would lose a part of its stored value");
    }
  }

  private void compareBean(Place place, Object bean, JsonNode stored, JsonNode seen) {
    var known = fields.of(bean.getClass()).in(place.ignorals());
    boolean hasDefaults = seen == read.root && codec.initial().isPresent();
    boolean mayBeSubclass =
        mayHaveSubclasses
            && !Modifier.isFinal(bean.getClass().getModifiers())
            && seen.propertyStream().allMatch(it -> stored.has(it.getKey()));
    var extra = extras.computeIfAbsent(bean, it -> codec.mapper().createObjectNode());
    stored.forEachEntry(
        (name, value) -> {
          if (seen.has(name) || known.knows(name)) {
            return;
          } else if (!isEmpty(value)) {
            extra.set(name, value);
            unknownFields++;
            if (!known.ignoresUnknown() && !mayBeSubclass) {
              unknown.add(label(bean, name));
            }
          } else if (hasDefaults) {
            emptied.set(name, value);
          }
        });
    if (doubt.isEmpty() && !extra.isEmpty()) {
      doubt = doubtOf(bean, known.all(), stored, extra);
    }
    var numbers = new ArrayList<String>();
    extra
        .propertyStream()
        .filter(it -> hasNumber(it.getValue()))
        .forEach(it -> numbers.add(it.getKey()));
    if (seen == read.root) {
      unknownNumbers.addAll(numbers);
      numbers.removeAll(carried);
    }
    for (Fields.Field field : known.all()) {
      String label = label(bean, field.name());
      boolean isAbsent = field.names().stream().noneMatch(stored::has);
      boolean isWritten = seen.has(field.name()); // An application may omit default values.
      Optional<String> lost =
          numbers.stream()
              .filter(it -> isAbsent && wouldReset(field, stored.get(it), seen, hasDefaults))
              .findFirst();
      if (lost.isPresent()) {
        throw new IllegalArgumentException(
            "%s would get a value that was never stored, while the unknown field '%s' holds a number. If that was renamed, migrate it; if it was removed, name it in @JsonIgnoreProperties"
                .formatted(label, Texts.cut(lost.get(), 100)));
      } else if (conversions == Conversions.NONE
          && isReadByIndex(field, stored.path(field.name()), seen.path(field.name()))) {
        throw hadAnotherType(new Place(label, field.ignorals()));
      } else if (isAbsent
          && isWritten
          && hasDefaults
          && (field.type().isPrimitive() || !field.mayBeOmitted())) {
        absent.add(field.name());
      } else if (isWritten
          && field.isRequired()
          && seen.get(field.name()).asDouble() == 0
          && field.type().isPrimitive()
          && field.names().stream().noneMatch(stored::hasNonNull)) {
        throw new IllegalArgumentException(
            label + " would get a value that was never stored; a new field must be optional");
      }
      if (isAbsent && codec.use() != Codec.Use.PLAIN) {
        numbers.stream()
            .filter(it -> mayHold(field.type(), stored.get(it)))
            .filter(it -> !stored.get(it).equals(seen.get(field.name())))
            .findFirst()
            .ifPresent(
                it ->
                    missingNumbers.add(
                        ValueWarnings.Warning.numberMissing(label, Texts.cut(it, 100))));
      }
    }
    stored.forEachEntry(
        (name, value) -> {
          if (known.reads(name) || !known.knows(name)) {
            var ignorals =
                known
                    .named(name)
                    .map(Fields.Field::ignorals)
                    .orElse(JsonIgnoreProperties.Value.empty());
            String written = // differs for an alias
                known
                    .named(name)
                    .map(Fields.Field::name)
                    .filter(it -> !stored.has(it))
                    .orElse(name);
            compare(new Place(label(bean, name), ignorals), value, seen.path(written));
          }
        });
  }

  /**
   * An {@code Optional} may be missing, unless both sides have more fields of their own than in
   * common.
   */
  private static Optional<String> doubtOf(
      Object bean, List<Fields.Field> declared, JsonNode stored, JsonNode extra) {
    var missing =
        declared.stream().filter(it -> it.names().stream().noneMatch(stored::has)).toList();
    boolean isSimilar = declared.size() - missing.size() >= Math.min(missing.size(), extra.size());
    return missing.stream()
        .filter(it -> !isSimilar || !it.type().isReferenceType())
        .findFirst()
        .map(
            it ->
                "It lacks %s, and has the unknown field '%s'"
                    .formatted(label(bean, it.name()), Texts.cut(extra.fieldNames().next(), 100)));
  }

  /** Whether a field gets a number, or an empty map or list in place of one with amounts. */
  private boolean wouldReset(
      Fields.Field absent, JsonNode amounts, JsonNode seen, boolean hasDefaults) {
    JsonNode supplied = (hasDefaults ? codec.initialFields() : seen).path(absent.name());
    if (supplied.toString().equals(amounts.toString())) {
      return false; // Even a renaming would change nothing.
    }
    return (absent.type().isPrimitive() && !absent.type().hasRawClass(boolean.class))
        || hasNumber(supplied)
        || (supplied.getNodeType() == amounts.getNodeType() && !holdsTexts(absent.type()));
  }

  /** Whether a type fits a number, or an object or list that contains one. */
  private static boolean mayHold(JavaType type, JsonNode amounts) {
    if (type.isReferenceType() && !isNumber(type)) {
      return mayHold(type.getReferencedType(), amounts);
    } else if (amounts.isNumber()) {
      return isNumber(type);
    } else if (amounts.isArray()) {
      return (type.isCollectionLikeType() || type.isArrayType()) && !holdsTexts(type);
    }
    return type.isMapLikeType()
        || (Fields.isOfApplication(type.getRawClass()) && !type.isEnumType());
  }

  private static boolean isNumber(JavaType type) {
    return type.isTypeOrSubTypeOf(Number.class)
        || List.of(OptionalInt.class, OptionalLong.class, OptionalDouble.class)
            .contains(type.getRawClass());
  }

  private static boolean holdsTexts(JavaType type) {
    return type.isCollectionLikeType() && type.getContentType().hasRawClass(String.class);
  }

  private static boolean hasNumber(JsonNode value) {
    return value.isNumber() || value.valueStream().anyMatch(Mismatch::hasNumber);
  }

  /** Jackson takes the text {@code "1"} for an enum's second constant, unless one has that name. */
  private boolean isReadByIndex(Fields.Field field, JsonNode stored, JsonNode seen) {
    if (!field.type().isEnumType()
        || stored.equals(seen)
        || !stored.isTextual()
        || !stored.asText().matches("\\d+")) {
      return false;
    }
    try {
      codec
          .mapper()
          .readerFor(field.type())
          .with(DeserializationFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
          .readValue(stored);
      return false;
    } catch (IOException noSuchName) {
      return true;
    }
  }

  private void compareElements(Place field, JsonNode stored, JsonNode seen) {
    if (seen.size() < stored.size()) {
      loses(field);
      return;
    }
    comparePairs(field, ElementPairs.of(stored, seen, read.isSet(seen), conversions));
  }

  private void comparePairs(Place field, List<ElementPairs.Pair> pairs) {
    for (var pair : pairs) {
      int before = unknownFields;
      compare(field, pair.stored(), pair.seen());
      if (pair.isGuess() && unknownFields > before) {
        ambiguous.add(field.label());
      }
    }
  }

  /**
   * Returns the JSON of the value's successor, with the unknown fields of the top level and of all
   * objects that are unchanged.
   *
   * @throws IllegalArgumentException if an object with unknown fields seems to be modified. Nothing
   *     tells whether they still belong to it
   */
  JsonNode carryInto(Object next) throws IOException {
    if (!ambiguous.isEmpty()) {
      throw new IllegalArgumentException(
          "this build cannot tell which element of %s has which of the stored fields that it does not know. To drop them, name them in @JsonIgnoreProperties"
              .formatted(ambiguous.first()));
    }
    var written = new ObjectTree(codec, next);
    var kept = Collections.newSetFromMap(new IdentityHashMap<>());
    var created = new LinkedHashSet<Class<?>>();
    var baseTypes = new IdentityHashMap<Class<?>, Class<?>>();
    var top = read.beanAt(read.root).filter(it -> it.getClass() == next.getClass());
    for (var bean : written.beans) {
      Object origin = bean.value() == next ? top.orElse(next) : bean.value();
      if (extras.containsKey(origin)) {
        extras.get(origin).forEachEntry(bean.json()::putIfAbsent);
        kept.add(origin);
      } else {
        created.add(baseTypes.computeIfAbsent(origin.getClass(), this::baseType));
      }
    }
    for (var bean : read.beans) {
      var extra = extras.get(bean.value());
      if (extra != null
          && !extra.isEmpty()
          && !kept.contains(bean.value())
          && created.contains(baseTypes.computeIfAbsent(bean.value().getClass(), this::baseType))) {
        throw new IllegalArgumentException(
            "this build would lose the stored field %s. To drop it, name it in @JsonIgnoreProperties"
                .formatted(label(bean.value(), extra.fieldNames().next())));
      }
    }
    emptied.forEachEntry((name, value) -> ((ObjectNode) written.root).putIfAbsent(name, value));
    return written.root;
  }

  /** Returns the outermost type with stored subtypes. A change may turn one into another. */
  private Class<?> baseType(Class<?> type) {
    var config = codec.mapper().getSerializationConfig();
    Class<?> outermost = type;
    for (Class<?> parent : ClassUtil.findRawSuperTypes(type, Object.class, false)) {
      if (parent.isAssignableFrom(outermost)
          && (parent.isSealed()
              || config
                  .introspectClassAnnotations(parent)
                  .getClassAnnotations()
                  .has(JsonTypeInfo.class))) {
        outermost = parent;
      }
    }
    return outermost;
  }

  /** A larger difference comes from the application's own constructor. */
  private static boolean losesPrecision(JsonNode stored, JsonNode seen) {
    return stored.isNumber()
        && seen.isDouble()
        && stored.floatValue() == seen.floatValue()
        && stored.decimalValue().compareTo(seen.decimalValue()) != 0;
  }

  static boolean isEmpty(JsonNode value) {
    return value.isNull() || value.isContainerNode() && value.isEmpty();
  }

  private static String label(Object bean, String field) {
    return bean.getClass().getSimpleName() + "." + Texts.cut(field, 100);
  }
}
