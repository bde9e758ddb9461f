package dev.troupe.simulation.guard;

import java.util.Map;

/** The tables of replaced calls and classes, by their internal names. */
final class Replacement {

  static final String AMBIENT = "dev/troupe/simulation/guard/Ambient";
  static final String ORDERED = "dev/troupe/simulation/guard/OrderedCollections";

  /** Static methods that {@link Ambient} has under the same name and signature. */
  private static final MethodSet BY_AMBIENT =
      MethodSet.of(
          "java/lang/System.nanoTime()J",
          "java/lang/System.currentTimeMillis()J",
          "java/lang/Math.random()D",
          "java/util/UUID.randomUUID()Ljava/util/UUID;",
          "java/time/Instant.now()Ljava/time/Instant;",
          "java/time/Clock.systemUTC()Ljava/time/Clock;",
          "java/time/Clock.systemDefaultZone()Ljava/time/Clock;",
          "java/security/SecureRandom.getInstanceStrong()Ljava/security/SecureRandom;",
          "java/security/SecureRandom.getInstance(Ljava/lang/String;)Ljava/security/SecureRandom;");

  /** Static methods that {@link OrderedCollections} has under the same name and signature. */
  private static final MethodSet BY_LINKED =
      MethodSet.of(
          "java/util/Set.copyOf",
          "java/util/Map.copyOf",
          "java/util/Map.ofEntries",
          "java/util/stream/Collectors.toSet",
          "java/util/stream/Collectors.toUnmodifiableSet",
          "java/util/stream/Collectors.toUnmodifiableMap");

  /** The same, but only for overloads that take no map factory. */
  private static final MethodSet BY_LINKED_UNLESS_TOLD =
      MethodSet.of("java/util/stream/Collectors.toMap", "java/util/stream/Collectors.groupingBy");

  private static final Map<String, String> CLASSES_EVERYWHERE =
      Map.of(
          "java/security/SecureRandom",
          "dev/troupe/simulation/guard/NodeSecureRandom",
          "java/util/Random",
          "dev/troupe/simulation/guard/NodeRandom");

  /** Classes whose iteration order would expose identity hash codes, such as those of enums. */
  private static final Map<String, String> CLASSES_OF_USERS =
      Map.of(
          "java/util/HashMap", "java/util/LinkedHashMap",
          "java/util/HashSet", "java/util/LinkedHashSet");

  private Replacement() {}

  static boolean isAmbient(String owner, String name, String descriptor) {
    return BY_AMBIENT.hasOwner(owner) && BY_AMBIENT.contains(owner, name + descriptor);
  }

  static boolean isLinked(String owner, String name, String descriptor) {
    return BY_LINKED.contains(owner, name)
        || BY_LINKED_UNLESS_TOLD.contains(owner, name)
            && !descriptor.contains("Ljava/util/function/Supplier;");
  }

  /** Matches {@code Set.of} and {@code Map.of} with any number of arguments. */
  static boolean isOf(String owner, String name) {
    return name.equals("of") && (owner.equals("java/util/Set") || owner.equals("java/util/Map"));
  }

  /** Returns the class to instantiate instead, or the same class. */
  static String classFor(String made, boolean usersOwn) {
    String everywhere = CLASSES_EVERYWHERE.getOrDefault(made, made);
    return usersOwn ? CLASSES_OF_USERS.getOrDefault(everywhere, everywhere) : everywhere;
  }
}
