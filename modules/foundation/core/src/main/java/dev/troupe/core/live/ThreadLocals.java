package dev.troupe.core.live;

import java.lang.ref.Reference;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Removes the thread-local values of a thread. No public API lists them, so this reads them with
 * {@code sun.misc.Unsafe}, which Pekko needs too.
 */
final class ThreadLocals {
  private final Object unsafe;
  private final Method getObject;
  private final List<Object> mapOffsets = new ArrayList<>();
  private final Object tableOffset;

  /** The JDK's own, such as the native buffers of sockets, which only a thread's end frees. */
  private final Class<?> kept = Class.forName("jdk.internal.misc.CarrierThreadLocal");

  private ThreadLocals() throws ReflectiveOperationException {
    Class<?> type = Class.forName("sun.misc.Unsafe");
    Field instance = type.getDeclaredField("theUnsafe");
    instance.setAccessible(true);
    unsafe = instance.get(null);
    getObject = type.getMethod("getObject", Object.class, long.class);

    Method offsetOf = type.getMethod("objectFieldOffset", Field.class);
    Field map = Thread.class.getDeclaredField("threadLocals");
    mapOffsets.add(offsetOf.invoke(unsafe, map));
    mapOffsets.add(
        offsetOf.invoke(unsafe, Thread.class.getDeclaredField("inheritableThreadLocals")));
    tableOffset = offsetOf.invoke(unsafe, map.getType().getDeclaredField("table"));
  }

  /** Returns empty if this JVM does not allow it. */
  static Optional<ThreadLocals> ifErasable() {
    try {
      return Optional.of(new ThreadLocals());
    } catch (ReflectiveOperationException | RuntimeException unsupported) {
      return Optional.empty();
    }
  }

  /** Removes those of the calling thread. */
  void erase() {
    for (Object offset : mapOffsets) {
      Object map = read(Thread.currentThread(), offset);
      if (map != null && read(map, tableOffset) instanceof Reference<?>[] table) {
        for (Reference<?> entry : table.clone()) { // A removal moves other entries.
          if (entry != null
              && entry.get() instanceof ThreadLocal<?> local
              && !kept.isInstance(local)) {
            local.remove();
          }
        }
      }
    }
  }

  private @Nullable Object read(Object owner, Object offset) {
    try {
      return getObject.invoke(unsafe, owner, offset);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e); // This ends the thread, and so its values.
    }
  }
}
