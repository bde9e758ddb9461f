package dev.troupe.simulation.pekko.serialization;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.RecordComponent;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apiguardian.api.API;

/** Copies immutable messages for another node, translating only their actor references. */
@API(status = API.Status.INTERNAL)
public final class Copies {

  /** Final immutable classes without actor references. */
  private static final Set<Class<?>> PLAIN =
      Set.of(
          String.class,
          Boolean.class,
          Character.class,
          Byte.class,
          Short.class,
          Integer.class,
          Long.class,
          Float.class,
          Double.class,
          UUID.class,
          Duration.class,
          Instant.class,
          LocalDate.class,
          LocalDateTime.class);

  /** Bounds the analysis of recursive records. */
  private static final int MAX_DEPTH = 8;

  private static final Set<Class<?>> LISTS = Set.of(List.of(1).getClass(), List.of().getClass());

  /** The result of analyzing a class. */
  private sealed interface Shape {
    record Plain() implements Shape {}

    record Reference() implements Shape {}

    record Elements() implements Shape {}

    record OptionalValue() implements Shape {}

    record Components(List<MethodHandle> getters, MethodHandle constructor) implements Shape {}

    record Unknown() implements Shape {}
  }

  private static final ClassValue<Shape> SHAPES =
      new ClassValue<>() {
        @Override
        protected Shape computeValue(Class<?> type) {
          return shapeOf(type);
        }
      };

  private Copies() {}

  private static Shape shapeOf(Class<?> type) {
    if (isPlain(type, 0)) {
      return new Shape.Plain();
    } else if (ActorRef.class.isAssignableFrom(type)) {
      return new Shape.Reference();
    } else if (LISTS.contains(type)) {
      return new Shape.Elements();
    } else if (type == Optional.class) {
      return new Shape.OptionalValue();
    }
    return type.isRecord() ? partsOf(type) : new Shape.Unknown();
  }

  private static boolean isPlain(Class<?> type, int depth) {
    return type.isPrimitive()
        || PLAIN.contains(type)
        || type == BigInteger.class
        || Enum.class.isAssignableFrom(type)
        || type.isRecord()
            && depth < MAX_DEPTH
            && Arrays.stream(type.getRecordComponents())
                .map(RecordComponent::getType)
                .allMatch(part -> isPlain(part, depth + 1));
  }

  private static Shape partsOf(Class<?> type) {
    RecordComponent[] components = type.getRecordComponents();
    Class<?>[] types =
        Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
    try {
      MethodHandles.Lookup lookup = MethodHandles.privateLookupIn(type, MethodHandles.lookup());
      MethodHandle[] getters = new MethodHandle[components.length];
      for (int i = 0; i < components.length; i++) {
        getters[i] =
            lookup
                .unreflect(components[i].getAccessor())
                .asType(MethodType.methodType(Object.class, Object.class));
      }
      MethodHandle constructor =
          lookup
              .findConstructor(type, MethodType.methodType(void.class, types))
              .asType(MethodType.genericMethodType(components.length))
              .asSpreader(Object[].class, components.length);
      return new Shape.Components(List.of(getters), constructor);
    } catch (ReflectiveOperationException inaccessible) {
      return new Shape.Unknown(); // its module is not open, but a serializer may handle it
    }
  }

  /** Returns whether all instances of a class are immutable and hold no actor references. */
  static boolean arePlain(Class<?> type) {
    return SHAPES.get(type) instanceof Shape.Plain;
  }

  /** Returns whether a value is known to be deeply immutable. */
  public static boolean areKnownOf(Object value) {
    return value == null
        || switch (SHAPES.get(value.getClass())) {
          case Shape.Plain plain -> true;
          case Shape.Reference reference -> true;
          case Shape.Elements elements -> allKnown((List<?>) value);
          case Shape.OptionalValue maybe -> areKnownOf(((Optional<?>) value).orElse(null));
          case Shape.Components parts -> partsKnown(parts, value);
          case Shape.Unknown unknown -> false;
        };
  }

  // Uses no stream, because it runs for every message.

  private static boolean allKnown(List<?> values) {
    for (Object value : values) {
      if (!areKnownOf(value)) {
        return false;
      }
    }
    return true;
  }

  private static boolean partsKnown(Shape.Components parts, Object value) {
    for (var getter : parts.getters()) {
      if (!areKnownOf(get(getter, value))) {
        return false;
      }
    }
    return true;
  }

  /**
   * Copies a value that {@link #areKnownOf} accepts. Returns the value itself if nothing changes.
   */
  public static Object of(Object value, UnaryOperator<ActorRef<?>> references) {
    if (value == null) {
      return null;
    }
    return switch (SHAPES.get(value.getClass())) {
      case Shape.Plain plain -> value;
      case Shape.Reference reference -> references.apply((ActorRef<?>) value);
      case Shape.Elements elements -> elements((List<?>) value, references);
      case Shape.OptionalValue maybe -> ((Optional<?>) value).map(part -> of(part, references));
      case Shape.Components parts -> copyOfRecord(parts, value, references);
      case Shape.Unknown unknown ->
          throw new IllegalArgumentException(
              value.getClass().getName() + " is not known to be immutable: serialize it");
    };
  }

  private static List<?> elements(List<?> values, UnaryOperator<ActorRef<?>> references) {
    Object[] copied = new Object[values.size()];
    boolean changed = false;
    for (int i = 0; i < copied.length; i++) {
      Object value = values.get(i);
      copied[i] = of(value, references);
      changed |= copied[i] != value;
    }
    return changed ? List.of(copied) : values;
  }

  private static Object copyOfRecord(
      Shape.Components parts, Object value, UnaryOperator<ActorRef<?>> refs) {
    Object[] copied = new Object[parts.getters().size()];
    boolean changed = false;
    for (int i = 0; i < copied.length; i++) {
      Object part = get(parts.getters().get(i), value);
      copied[i] = of(part, refs);
      changed |= copied[i] != part;
    }
    try {
      return changed ? parts.constructor().invoke(copied) : value;
    } catch (Throwable failure) {
      throw new IllegalStateException("a copy of " + value + " cannot be made", failure);
    }
  }

  private static Object get(MethodHandle getter, Object value) {
    try {
      return getter.invoke(value);
    } catch (Throwable failure) {
      throw new IllegalStateException("a component of " + value + " cannot be read", failure);
    }
  }
}
