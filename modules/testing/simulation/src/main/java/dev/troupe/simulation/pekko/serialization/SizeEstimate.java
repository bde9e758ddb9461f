package dev.troupe.simulation.pekko.serialization;

import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.apiguardian.api.API;

/**
 * Overestimates the serialized size of a message that {@link Copies} accepts. Only the few messages
 * that could exceed a frame then have to be serialized to check their size.
 */
@API(status = API.Status.INTERNAL)
public final class SizeEstimate {

  /** Pekko rejects a smaller {@code maximum-frame-size}. */
  private static final int SMALLEST_FRAME = 32 * 1024;

  /** Covers a field's name and any value of fixed size. */
  private static final int BYTES_PER_VALUE = 64;

  private static final int BYTES_PER_CHAR = 6; // an escape in JSON
  private static final int BYTES_PER_ACTOR_REF = 1024;

  private static final ClassValue<Method[]> ACCESSORS =
      new ClassValue<>() {
        @Override
        protected Method[] computeValue(Class<?> type) {
          var accessors =
              Arrays.stream(type.getRecordComponents())
                  .map(RecordComponent::getAccessor)
                  .toArray(Method[]::new);
          Arrays.stream(accessors).forEach(Method::trySetAccessible);
          return accessors;
        }
      };

  private SizeEstimate() {}

  public static boolean mayExceedAFrame(Object message) {
    return of(message) > SMALLEST_FRAME;
  }

  private static long of(Object value) {
    return BYTES_PER_VALUE
        + switch (value) {
          case String text -> (long) BYTES_PER_CHAR * text.length();
          case BigInteger number -> number.bitLength();
          case ActorRef<?> actor -> BYTES_PER_ACTOR_REF;
          case Optional<?> optional -> of(optional.orElse(null));
          case List<?> list -> list.stream().mapToLong(SizeEstimate::of).sum();
          case Record record -> ofComponents(record);
          case null, default -> 0;
        };
  }

  private static long ofComponents(Record record) {
    long bytes = 0;
    for (Method accessor : ACCESSORS.get(record.getClass())) {
      try {
        bytes += of(accessor.invoke(record));
      } catch (ReflectiveOperationException inaccessible) {
        return SMALLEST_FRAME;
      }
    }
    return bytes;
  }
}
