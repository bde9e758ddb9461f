package dev.troupe.simulation.kernel;

import org.apiguardian.api.API;

/** Class names that are the same in every run. A lambda's real name contains an address. */
@API(status = API.Status.INTERNAL)
public final class Names {

  private static final ClassValue<String> STABLE =
      new ClassValue<>() {
        @Override
        protected String computeValue(Class<?> type) {
          String name = type.getName();
          int lambda = name.indexOf("$$Lambda");
          return lambda < 0 ? name : name.substring(0, lambda + "$$Lambda".length());
        }
      };

  private Names() {}

  /** Returns the stable name of the object's class. */
  public static String of(Object object) {
    return object == null ? "null" : STABLE.get(object.getClass());
  }
}
