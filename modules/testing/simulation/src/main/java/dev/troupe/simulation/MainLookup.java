package dev.troupe.simulation;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import org.apache.pekko.japi.function.Effect;
import org.jspecify.annotations.NullMarked;

/** Finds a class's main method as the {@code java} command does. */
@NullMarked
final class MainLookup {
  private static final MethodType WITHOUT_ARGUMENTS = MethodType.methodType(void.class);
  private static final MethodType WITH_ARGUMENTS =
      WITHOUT_ARGUMENTS.appendParameterTypes(String[].class);

  private MainLookup() {}

  static Effect find(Class<?> type, String[] arguments) throws ReflectiveOperationException {
    MethodHandle main;
    try {
      main = handle(type, WITH_ARGUMENTS).bindTo(arguments);
    } catch (NoSuchMethodException _) {
      main = handle(type, WITHOUT_ARGUMENTS);
    }
    return MethodHandleProxies.asInterfaceInstance(Effect.class, main);
  }

  /** If the method is not static, each call creates a new instance. */
  private static MethodHandle handle(Class<?> type, MethodType signature)
      throws ReflectiveOperationException {
    var lookup = MethodHandles.privateLookupIn(type, MethodHandles.lookup());
    try {
      return lookup.findStatic(type, "main", signature);
    } catch (IllegalAccessException _) {
      return MethodHandles.foldArguments(
          lookup.findVirtual(type, "main", signature),
          lookup.findConstructor(type, WITHOUT_ARGUMENTS));
    }
  }
}
