package dev.troupe.core.extension;

import dev.troupe.core.actor.PerSystem;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/**
 * What the stored items of each queue, participant and step rely on, apart from the shapes of their
 * types, for the file of {@link Compatibility}. Thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class RecordedUses {

  /** The name of their section in the file. No class has a space in its name. */
  static final String SECTION = "queues and steps";

  /** The value of a use that this build cannot tell. */
  public static final String UNKNOWN = "not known";

  /** A key with the text of a field for which no value could be made up. */
  private static final Pattern INCOMPLETE_KEY = Pattern.compile("the key '.*null[^a-z].*");

  record Use(String value, String remedy) {

    /**
     * Describes an unsafe change.
     *
     * @param hasSection whether the file still has a section for a type. The user renames that
     *     along with the class
     */
    Optional<String> changeFrom(String recorded, Predicate<String> hasSection) {
      boolean isRenamed = isOwnType(recorded) && isOwnType(value) && !hasSection.test(recorded);
      boolean isWidened = recorded.equals("java.lang.Integer") && value.equals("java.lang.Long");
      return recorded.equals(value) || isRenamed || isWidened
          ? Optional.empty()
          : Optional.of("changed from '%s' to '%s': %s".formatted(recorded, value, remedy));
    }

    boolean mayHideAChange() {
      return value.equals(UNKNOWN) || INCOMPLETE_KEY.matcher(value).matches();
    }

    private static boolean isOwnType(String value) {
      return !value.contains(" ") && !value.startsWith("java.");
    }
  }

  /** The prefix of the uses that end with their saga's version, which has a section of its own. */
  public static final String OF_SAGA = "saga ";

  private static final PerSystem<SortedMap<String, Supplier<Use>>> DECLARED =
      new PerSystem<>(system -> new ConcurrentSkipListMap<>());

  /** Beyond this many, the names come from data, and would fill the heap. */
  private static final int MAX_USES = 2_000;

  private RecordedUses() {}

  /**
   * Notes a use, unless this node has noted it before.
   *
   * @param value the name of a class, or a description of several words
   * @param remedy what to do in place of changing it
   */
  public static void declare(ActorSystem<?> system, String use, String value, String remedy) {
    declare(system, use, () -> value, remedy);
  }

  /** Notes a use whose value comes from the application's code, which only the check may call. */
  public static void declare(
      ActorSystem<?> system, String use, Supplier<String> value, String remedy) {
    var declared = DECLARED.in(system);
    if (declared.size() < MAX_USES) {
      declared.putIfAbsent(use, () -> new Use(value.get(), remedy));
    }
  }

  static SortedMap<String, Use> declared(ActorSystem<?> system) {
    var uses = new TreeMap<String, Use>();
    DECLARED.in(system).forEach((name, use) -> uses.put(name, use.get()));
    return uses;
  }
}
