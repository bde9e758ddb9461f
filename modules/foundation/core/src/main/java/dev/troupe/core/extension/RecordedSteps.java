package dev.troupe.core.extension;

import dev.troupe.core.actor.PerSystem;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/**
 * The steps of each version of a saga, as the journal and the file of {@link Compatibility} record
 * them. Thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class RecordedSteps {
  record Version(int number, List<String> steps) {}

  /** Begins the name of a saga's section in the file. No class has a space in its name. */
  static final String PREFIX = "saga ";

  private static final PerSystem<SortedMap<String, Version>> DECLARED =
      new PerSystem<>(system -> new ConcurrentSkipListMap<>());

  private RecordedSteps() {}

  /** Notes a version that this node has. */
  public static void declare(ActorSystem<?> system, String saga, int version, List<String> steps) {
    DECLARED.in(system).put(PREFIX + saga + " " + version, new Version(version, steps));
  }

  /** Returns this node's versions, by the names of their sections. */
  static SortedMap<String, Version> declared(ActorSystem<?> system) {
    return Collections.unmodifiableSortedMap(DECLARED.in(system));
  }

  /** Describes the first step in which a build contradicts the record, with the remedy. */
  public static Optional<String> difference(int version, List<String> recorded, List<String> own) {
    int at = 0;
    while (at < recorded.size() && at < own.size() && recorded.get(at).equals(own.get(at))) {
      at++;
    }
    if (at == recorded.size() && at == own.size()) {
      return Optional.empty();
    }
    String change;
    if (at == own.size()) {
      change = "lacks the recorded step '%s'".formatted(recorded.get(at));
    } else if (at == recorded.size()) {
      change = "has the new step '%s'".formatted(own.get(at));
    } else {
      change = "has the step '%s' in place of '%s'".formatted(own.get(at), recorded.get(at));
    }
    return Optional.of(
        "its version %d %s. Give the change a new version, and keep this one as it was"
            .formatted(version, change));
  }
}
