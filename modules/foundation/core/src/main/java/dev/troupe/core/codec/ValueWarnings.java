package dev.troupe.core.codec;

import dev.troupe.core.actor.PerSystem;
import dev.troupe.core.monitoring.Monitoring;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/**
 * Reports values that may not come back as they were given, although the node accepts them. It logs
 * each warning once, and keeps it for the status until the node stops, because the first update of
 * a value can remove the evidence. Thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class ValueWarnings {
  private static final PerSystem<ValueWarnings> INSTANCE = new PerSystem<>(ValueWarnings::new);
  private static final int MAX_LISTED = 10;

  /**
   * @param event its name in {@code logs.txt}
   * @param subject a field or class. It does not depend on stored data, so the subjects are few
   * @param text continues the subject
   */
  record Warning(String event, String subject, String text) {
    static final String NOT_READ =
        "is written but not read, so it comes back %s. Remove its READ_ONLY or allowGetters, or store another class. If you do not need it, add @JsonIgnore to the field";

    static Warning fieldNotRead(String field) {
      return new Warning("field-not-read", field, NOT_READ.formatted("as null"));
    }

    static Warning nestedMigration(String part) {
      return new Warning(
          "nested-migration",
          part,
          "is read without its migration, because a migration applies only to a whole value. Register one for the enclosing class that converts this part too. If no stored value has the older form, register one of version 1");
    }

    static Warning numberMissing(String field, String unknown) {
      return new Warning(
          "number-missing",
          field,
          "was missing, and got no stored value, while the unknown field '%s' holds a number. If that was renamed, stop the deploy and migrate it; if it was removed, name it in @JsonIgnoreProperties"
              .formatted(unknown));
    }
  }

  private final ActorSystem<?> system;
  private final Map<String, String> reported = new ConcurrentSkipListMap<>();

  private ValueWarnings(ActorSystem<?> system) {
    this.system = system;
  }

  public static ValueWarnings of(ActorSystem<?> system) {
    return INSTANCE.in(system);
  }

  void report(String type, Warning warning) {
    String text = warning.subject() + " " + warning.text();
    String key = String.join(" ", type, warning.event(), warning.subject());
    if (reported.putIfAbsent(key, "in a stored %s, %s".formatted(type, text)) == null) {
      Monitoring.get(system).emit(warning.event(), "type", type, "warning", text);
    }
  }

  /** Returns the first few warnings. */
  public List<String> list() {
    return reported.values().stream().limit(MAX_LISTED).toList();
  }
}
