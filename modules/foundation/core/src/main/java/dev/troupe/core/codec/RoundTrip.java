package dev.troupe.core.codec;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonIgnoreType;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ser.std.BeanSerializerBase;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.sql.Timestamp;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Date;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.stream.Stream;

/** Compares a value with the copy that was read back from its JSON. */
final class RoundTrip {
  /** A field of a record or bean, with the class of the object that has it. */
  private record Member(Class<?> owner, Field field) {
    String label() {
      return owner.getSimpleName() + "." + field.getName();
    }
  }

  /** A member that Jackson skips when it reads. */
  private record Ignored(Member member, boolean isWritten) {}

  private record Key(Object key) {}

  /** Names with a dollar sign are a compiler's, such as those of Kotlin's lazy properties. */
  private static final ClassValue<List<Member>> MEMBERS =
      new ClassValue<>() {
        @Override
        protected List<Member> computeValue(Class<?> type) {
          return Stream.<Class<?>>iterate(type, Fields::isOfApplication, Class::getSuperclass)
              .flatMap(it -> Stream.of(it.getDeclaredFields()))
              .filter(it -> (it.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0)
              .filter(it -> !it.getName().contains("$") && it.trySetAccessible())
              .filter(it -> !it.isAnnotationPresent(JsonIgnore.class))
              .map(it -> new Member(type, it))
              .toList();
        }
      };

  private static final List<Object> EMPTY_OPTIONALS =
      List.of(OptionalInt.empty(), OptionalLong.empty(), OptionalDouble.empty());

  /** The {@link TypeHints} that would remove differences, inner ones first. */
  final Map<String, String> hints = new LinkedHashMap<>();

  /** Describes one difference, if there are any. */
  Optional<String> difference = Optional.empty();

  /** The read-only fields that come back as null, which is no {@link #difference}. */
  final Set<String> unread = new LinkedHashSet<>();

  /** The read-only member in which the current comparison has found a difference. */
  private Optional<Member> differingReadOnly = Optional.empty();

  private final Codec<?> codec;
  private final Fields fields;

  /** The beans that lead to the current value. Unlike records, they can refer to each other. */
  private final Set<Object> enclosing = Collections.newSetFromMap(new IdentityHashMap<>());

  /** The members, keys and indexes that lead to the current value. */
  private final Deque<Object> path = new ArrayDeque<>();

  RoundTrip(Codec<?> codec, Object written, Object read) throws ReflectiveOperationException {
    this.fields = new Fields(codec.mapper());
    this.codec = codec;
    compare(written, read);
  }

  private void compare(Object step, Object written, Object read)
      throws ReflectiveOperationException {
    if (written == read || (written != null && written.getClass() == Object.class)) {
      return; // A plain Object, such as a lock, has no data.
    }
    path.addLast(step);
    compare(written, read);
    path.removeLast();
  }

  private void compare(Object written, Object read) throws ReflectiveOperationException {
    if (written == null || read == null) {
      if (written != null) {
        differs("reads back as null");
      } else if (!isEmpty(read)) {
        differs("is null, and reads back with a value");
      }
    } else if (written instanceof Record && written.getClass() == read.getClass()) {
      compareMembers(written, read);
    } else if (written instanceof JsonNode one && read instanceof JsonNode other) {
      compareTrees(one, other);
    } else if (written instanceof Timestamp one && read.getClass() == Date.class) {
      if (!one.toInstant().equals(((Date) read).toInstant()) && !isFormatted()) {
        differs("would lose its digits below the millisecond: declare a Timestamp or an Instant");
      }
    } else if (written instanceof java.sql.Date one && read.getClass() == one.getClass()) {
      if (!one.equals(read)
          && (!isFormatted() || SqlDates.isMovedByZone(one, (java.sql.Date) read))) {
        differs("has a java.sql.Date that reads back with another value: declare a LocalDate");
      }
    } else if (written instanceof Optional<?> one && read instanceof Optional<?> other) {
      compare(one.orElse(null), other.orElse(null));
    } else if (written instanceof Object[] one && read instanceof Object[] other) {
      compare(Arrays.asList(one), Arrays.asList(other));
    } else if (written instanceof Map<?, ?> one && read instanceof Map<?, ?> other) {
      compareOrders(one, other);
      compareEntries(one, other);
    } else if (written instanceof Collection<?> one && read instanceof Collection<?> other) {
      compareOrders(one, other);
      compareElements(one, other);
    } else if (written.getClass() != read.getClass()
        && (!written.equals(read) || isBean(written.getClass()))) {
      changesClass(written, read);
    } else if (written.getClass() == read.getClass() && isBean(written.getClass())) {
      if (enclosing.add(written)) {
        compareMembers(written, read);
        enclosing.remove(written);
      }
    } else if (!written.equals(read) && definesEquality(written.getClass()) && !isFormatted()) {
      differs(
          "has a %s that reads back with another value".formatted(written.getClass().getName()));
    }
  }

  /** A tree does not keep the classes of its numbers. */
  private void compareTrees(JsonNode written, JsonNode read) throws ReflectiveOperationException {
    if (written.isContainerNode()
        && written.getNodeType() == read.getNodeType()
        && written.size() == read.size()) {
      for (var field : written.properties()) {
        compare(new Key(field.getKey()), field.getValue(), read.get(field.getKey()));
      }
      for (int i = 0; written.isArray() && i < written.size(); i++) {
        compare(i, written.get(i), read.get(i));
      }
    } else if (!written.equals(read)
        && !written.toString().equals(read.toString())
        && !(written.isNumber()
            && read.isNumber()
            && written.decimalValue().compareTo(read.decimalValue()) == 0)) {
      if (written.isBigDecimal()) {
        addHint(BigDecimal.class.getName());
      }
      differs("reads back as other JSON");
    }
  }

  private void compareEntries(Map<?, ?> written, Map<?, ?> read)
      throws ReflectiveOperationException {
    var copies =
        new Counterparts<Map.Entry<?, ?>>(codec.mapper(), read.entrySet(), Map.Entry::getKey);
    for (var entry : written.entrySet()) {
      Map.Entry<?, ?> copy = copies.of(entry.getKey());
      if (copy != null && copy.getKey().getClass() == entry.getKey().getClass()) {
        compare(new Key(entry.getKey()), entry.getValue(), copy.getValue());
      } else if (written.size() == read.size()) {
        differs("has keys of " + entry.getKey().getClass() + " that read back differently");
      } else if (!isEmpty(entry.getValue())) { // The mapper may omit empty values.
        differs("reads back with fewer entries");
      }
    }
    if (read.size() > written.size()) {
      differs("reads back with more entries");
    }
  }

  private void compareMembers(Object written, Object read) throws ReflectiveOperationException {
    for (Member member : MEMBERS.get(written.getClass())) {
      Object value = member.field().get(written);
      Object copy = member.field().get(read);
      if (value != null || isEmpty(copy) || !isHiddenByGetter(member, written, read)) {
        compare(member, value, copy);
      }
      if (differingReadOnly.filter(member::equals).isPresent()) {
        differingReadOnly = Optional.empty();
        if (!isHiddenByGetter(member, written, read)) {
          losesReadOnly(member, value, copy);
        }
      }
    }
  }

  /**
   * Programs of 0.6.0 store classes whose read-only id or timestamp they never read. Such a null
   * cannot pass for the value that was given, as 0 or a default can.
   */
  private void losesReadOnly(Member member, Object value, Object copy) {
    if (copy == null && !(value instanceof Number)) {
      unread.add(member.label());
    } else if (difference.isEmpty()) {
      difference =
          Optional.of(
              member.label()
                  + " "
                  + ValueWarnings.Warning.NOT_READ.formatted("with another value"));
    }
  }

  /** Whether the program sees the same in both, because a getter replaces or computes the field. */
  private boolean isHiddenByGetter(Member member, Object written, Object read) {
    var bean =
        codec
            .mapper()
            .getSerializationConfig()
            .introspect(codec.mapper().constructType(member.owner()));
    return !Modifier.isPublic(member.field().getModifiers())
        && bean.findProperties().stream()
            .filter(it -> it.getInternalName().equals(member.field().getName()) && it.hasGetter())
            .map(it -> it.getGetter())
            .anyMatch(
                it ->
                    it.getAnnotated().trySetAccessible()
                        && Objects.deepEquals(it.getValue(written), it.getValue(read)));
  }

  /** Scala's classes have fields for lazy values, and their collections change their classes. */
  private boolean isBean(Class<?> type) {
    try {
      return Fields.isOfApplication(type)
          && !scala.Product.class.isAssignableFrom(type)
          && codec.mapper().getSerializerProviderInstance().findValueSerializer(type)
              instanceof BeanSerializerBase;
    } catch (JsonMappingException e) {
      throw new IllegalArgumentException(type + " cannot be written: " + e, e);
    }
  }

  private static boolean definesEquality(Class<?> type) throws NoSuchMethodException {
    return !scala.Equals.class.isAssignableFrom(type)
        && type.getMethod("equals", Object.class).getDeclaringClass() != Object.class;
  }

  private static boolean isEmpty(Object value) {
    return switch (value) {
      case null -> true;
      case Collection<?> it -> it.isEmpty();
      case Map<?, ?> it -> it.isEmpty();
      case Optional<?> it -> it.isEmpty();
      case JsonNode it -> it.isNull();
      default -> EMPTY_OPTIONALS.contains(value);
    };
  }

  /** Whether the application has declared how precisely the current value is written. */
  private boolean isFormatted() {
    return codec.use() != Codec.Use.EXACT
        && members().flatMap(it -> declared(it).stream()).anyMatch(it -> !it.format().isEmpty());
  }

  /** Returns the outermost member around the current value that the application has excluded. */
  private Optional<Ignored> ignored() {
    var ignorals = JsonIgnoreProperties.Value.empty();
    for (Member member : members().toList()) {
      var owner = fields.of(member.owner()).in(ignorals);
      JsonProperty property = member.field().getAnnotation(JsonProperty.class);
      String name = owner.jsonName(member.field().getName());
      if (member.field().getType().isAnnotationPresent(JsonIgnoreType.class)
          || (property != null && property.access() == JsonProperty.Access.WRITE_ONLY)) {
        return Optional.of(new Ignored(member, false));
      } else if (owner.ignored().contains(name)) {
        return Optional.of(new Ignored(member, owner.written().contains(name)));
      }
      ignorals =
          declared(member).map(Fields.Field::ignorals).orElse(JsonIgnoreProperties.Value.empty());
    }
    return Optional.empty();
  }

  private Stream<Member> members() {
    return path.stream().filter(Member.class::isInstance).map(Member.class::cast);
  }

  private Optional<Fields.Field> declared(Member member) {
    return fields.of(member.owner()).ofMember(member.field().getName());
  }

  private void compareElements(Collection<?> written, Collection<?> read)
      throws ReflectiveOperationException {
    boolean isOrdered = !(written instanceof Set || written instanceof PriorityQueue);
    var inOrder = read.iterator();
    var copies = new Counterparts<Object>(codec.mapper(), read, it -> it);
    int index = 0;
    for (Object element : written) {
      Object next = inOrder.hasNext() ? inOrder.next() : null;
      Object copy = isOrdered ? next : copies.of(element);
      compare(index++, element, copy == null && element != null ? next : copy);
    }
    if (read.size() != written.size()) {
      differs("reads back with another number of elements");
    }
    boolean isDeclaredCollection =
        path.peekLast() instanceof Member it && it.field().getType() != Object.class;
    if (written instanceof Set && !(read instanceof Set) && !isDeclaredCollection) {
      changesClass(written, read);
    }
  }

  private void compareOrders(Object written, Object read) {
    var order = orderOf(written);
    var other = orderOf(read);
    if (order == null
        || order == Comparator.naturalOrder()
        || other != null && other != Comparator.naturalOrder()) {
      return; // In the last case, a hint or the record's constructor has set it.
    }
    String loss =
        "would lose its comparator: sort it in its record's constructor, or declare a List";
    TypeHints.ofOrder(order)
        .ifPresentOrElse(
            hint -> {
              addHint(hint);
              differs(loss);
            },
            () -> {
              if (other != null) {
                differs(loss);
              }
            });
  }

  /** Returns null if the collection is not sorted. */
  private static Comparator<?> orderOf(Object collection) {
    Comparator<?> natural = Comparator.naturalOrder();
    return switch (collection) {
      case SortedMap<?, ?> map -> Objects.requireNonNullElse(map.comparator(), natural);
      case SortedSet<?> set -> Objects.requireNonNullElse(set.comparator(), natural);
      case PriorityQueue<?> queue -> Objects.requireNonNullElse(queue.comparator(), natural);
      default -> null;
    };
  }

  private void changesClass(Object written, Object read) {
    if (Jackson3Trees.isTree(written.getClass())) {
      differs(
          "reads back as another class: "
              + Jackson3Trees.REJECTION.formatted(written.getClass().getName()));
      return;
    }
    TypeHints.ofClass(written).ifPresent(this::addHint);
    differs(
        "has a %s that reads back as a %s: declare its type, or add @JsonTypeInfo"
            .formatted(written.getClass().getName(), read.getClass().getName()));
  }

  private void addHint(String hint) {
    if (ignored().isEmpty()) {
      hints.put(pointer(), hint);
    }
  }

  private void differs(String how) {
    if (difference.isPresent()) {
      return;
    }
    Optional<Ignored> ignored = ignored();
    if (ignored.isEmpty()) {
      difference = Optional.of(field() + " " + how);
    } else if (ignored.get().isWritten()) {
      differingReadOnly = Optional.of(ignored.get().member());
    }
  }

  /** Names no map key, which may be personal data. */
  private String field() {
    return members().reduce((outer, inner) -> inner).map(Member::label).orElse("the value");
  }

  private String pointer() {
    var pointer = JsonPointer.empty();
    for (Object step : path) {
      pointer =
          pointer.appendProperty(
              switch (step) {
                case Member it -> fields.of(it.owner()).jsonName(it.field().getName());
                case Key(String text) -> text;
                case Key(var key) ->
                    codec
                        .mapper()
                        .<JsonNode>valueToTree(Collections.singletonMap(key, 0))
                        .fieldNames()
                        .next();
                default -> step.toString();
              });
    }
    return pointer.toString();
  }
}
